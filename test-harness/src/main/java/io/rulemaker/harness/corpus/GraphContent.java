package io.rulemaker.harness.corpus;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A transition graph with its action ids removed, so that equivalent graphs compare equal.
 *
 * @param header the attributes of the root element
 * @param actions the keys of all actions, including duplicates
 * @param edges the direct dependencies between keys, sorted and without duplicates
 * @param contents the full content of each action, with the priority of its synapse
 */
public record GraphContent(
    Map<String, String> header, List<String> actions, List<String> edges, List<String> contents) {
  private static final Set<String> ACTIONS = Set.of("rsc_op", "crm_event", "pseudo_event");
  private static final Pattern IGNORED =
      Pattern.compile("batch-limit=\"[0-9]*\"|crm_feature_set=\"[^\"]*\"");

  /** Returns the graph XML without the attributes that the comparison ignores. */
  static String withoutIgnored(String graph) {
    return IGNORED.matcher(graph).replaceAll("");
  }

  /** Parses the XML of a transition graph. */
  public static GraphContent of(String graph) throws CibException {
    byte[] bytes = withoutIgnored(graph).getBytes(StandardCharsets.UTF_8);
    Element root = CibReader.read(new ByteArrayInputStream(bytes), "graph", "transition_graph");
    Map<String, String> keyById = new HashMap<>();
    List<String> actions = new ArrayList<>();
    List<String> contents = new ArrayList<>();
    for (Element synapse : root.children("synapse")) {
      for (Element action : actionsOf(synapse)) {
        keyById.put(action.id(), key(action));
        actions.add(key(action));
        contents.add("priority " + synapse.get("priority", "0") + ": " + canonical(action));
      }
    }
    return new GraphContent(attributes(root), actions, edges(root, keyById), contents);
  }

  private static List<String> edges(Element root, Map<String, String> keyById) {
    Set<String> edges = new TreeSet<>();
    for (Element synapse : root.children("synapse")) {
      for (Element inputs : synapse.children("inputs")) {
        for (Element trigger : inputs.children()) {
          for (Element input : trigger.children()) {
            String from = keyById.getOrDefault(input.id(), key(input));
            for (Element action : actionsOf(synapse)) {
              edges.add(from + " -> " + key(action));
            }
          }
        }
      }
    }
    return List.copyOf(edges);
  }

  private static List<Element> actionsOf(Element synapse) {
    return synapse.children("action_set").stream()
        .flatMap(set -> set.children().stream())
        .filter(child -> ACTIONS.contains(child.name()))
        .toList();
  }

  private static String key(Element action) {
    String task = action.get("operation", action.get("task", ""));
    String node = action.get("on_node", "");
    String key = action.get("operation_key", task);
    return action.name()
        + ":"
        + (key.contains(task) ? key : task + "[" + key + "]")
        + (node.isEmpty() ? "" : "@" + node);
  }

  private static Map<String, String> attributes(Element element) {
    Map<String, String> attributes = new TreeMap<>();
    element.forEachAttribute(attributes::put);
    return attributes;
  }

  private static String canonical(Element element) {
    Map<String, String> attributes = attributes(element);
    if (ACTIONS.contains(element.name())) {
      attributes.remove("id");
    }
    List<String> children =
        element.children().stream().map(GraphContent::canonical).sorted().toList();
    return element.name() + attributes + (children.isEmpty() ? "" : children.toString());
  }
}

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

  /** Parses a graph, throwing an exception if the text is not a valid graph. */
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
    Map<String, String> edges = new TreeMap<>();
    for (Element synapse : root.children("synapse")) {
      for (Element inputs : synapse.children("inputs")) {
        for (Element trigger : inputs.children()) {
          for (Element input : trigger.children()) {
            String from = keyById.getOrDefault(input.id(), key(input));
            for (Element action : actionsOf(synapse)) {
              edges.put(from + " -> " + key(action), "");
            }
          }
        }
      }
    }
    return new ArrayList<>(edges.keySet());
  }

  private static List<Element> actionsOf(Element synapse) {
    List<Element> actions = new ArrayList<>();
    for (Element set : synapse.children("action_set")) {
      for (Element child : set.children()) {
        if (ACTIONS.contains(child.name())) {
          actions.add(child);
        }
      }
    }
    return actions;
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
    List<String> children = new ArrayList<>();
    element.children().forEach(child -> children.add(canonical(child)));
    children.sort(null);
    return element.name() + attributes + (children.isEmpty() ? "" : children.toString());
  }
}

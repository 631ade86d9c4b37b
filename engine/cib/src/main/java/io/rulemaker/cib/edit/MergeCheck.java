package io.rulemaker.cib.edit;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationMerge.ConflictException;
import io.rulemaker.cib.value.Booleans;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the errors that only the combination of two valid changes has: a duplicate ID, a reference
 * to an object that is deleted or restructured, a cycle of constraints, contradictory names of an
 * option, or fencing without a device.
 */
record MergeCheck(Element base, Element edited, Element current, Element merged) {
  void run() throws ConflictException {
    Map<String, Integer> mine = ids(edited);
    Map<String, Integer> theirs = ids(current);
    for (Map.Entry<String, Integer> id : ids(merged).entrySet()) {
      String name = id.getKey();
      if (id.getValue() > Math.max(mine.getOrDefault(name, 0), theirs.getOrDefault(name, 0))) {
        throw new ConflictException("another client has also used the ID '" + name + "'");
      }
    }
    requireNoNewReferences(edited);
    requireNoNewReferences(current);
    requireNoNew(
        "the two names of an option differ", all -> !OptionAliases.conflicts(all).isEmpty());
    requireNoNew("no fence device remains", MergeCheck::lacksFenceDevice);
    requireNoCycle("rsc_order", "first", "then");
    requireNoCycle("rsc_colocation", "rsc", "with-rsc");
  }

  private static Map<String, Integer> ids(Element configuration) {
    Map<String, Integer> ids = new HashMap<>();
    configuration
        .findAll(element -> element.has("id") && !isReference(element))
        .forEach(element -> ids.merge(element.id(), 1, Integer::sum));
    return ids;
  }

  /** Returns whether the {@code id} of an element names another one. */
  private static boolean isReference(Element element) {
    return element.is("resource_ref") || element.is("obj_ref") || element.is("role");
  }

  private void requireNoNew(String error, Predicate<Element> hasError) throws ConflictException {
    if (hasError.test(merged) && !hasError.test(edited) && !hasError.test(current)) {
      throw new ConflictException("after both changes, " + error);
    }
  }

  /** Ignores watchdogs and rules, which can only cause a repetition of the change. */
  private static boolean lacksFenceDevice(Element configuration) {

    return configuration.findAll(each -> each.get("class", "").equals("stonith")).isEmpty()
        && configuration
            .findAll(
                pair ->
                    OptionAliases.nameOf(pair.get("name", "")).equals("stonith-enabled")
                        && !Booleans.isTrue(pair.get("value")))
            .isEmpty();
  }

  private void requireNoNewReferences(Element side) throws ConflictException {
    Map<String, Shape> changed = shapes(base);
    changed.entrySet().removeAll(shapes(side).entrySet());
    if (references(merged, changed.keySet()) > references(side, changed.keySet())) {
      throw new ConflictException(
          "one change refers to an object that the other deletes or restructures");
    }
  }

  /** What a constraint may assume about the object that it names. */
  private record Shape(String parent, boolean promotable) {}

  private static Map<String, Shape> shapes(Element configuration) {
    Map<String, Shape> shapes = new HashMap<>();
    for (Element object : configuration.findAll(each -> each.has("id") && !isReference(each))) {
      boolean promotable =
          object.childrenOf("meta_attributes", "nvpair").stream()
              .anyMatch(
                  pair ->
                      pair.get("name", "").equals("promotable")
                          && Booleans.isTrue(pair.get("value")));
      shapes.put(object.id(), new Shape(object.parent().get("id", ""), promotable));
    }
    return shapes;
  }

  private static int references(Element element, Set<String> ids) {
    int count = 0;
    for (int i = 0; i < element.attributeCount(); i++) {
      String name = element.attributeName(i);
      String value = element.attributeValue(i);
      boolean refers = name.equals("id") ? isReference(element) : !name.equals("name");
      List<String> targets = name.equals("devices") ? List.of(value.split(",")) : List.of(value);
      count += refers && targets.stream().anyMatch(ids::contains) ? 1 : 0;
    }
    return count + element.children().stream().mapToInt(child -> references(child, ids)).sum();
  }

  /** Treats a group or clone as one resource, which can only add cycles. */
  private void requireNoCycle(String tag, String from, String to) throws ConflictException {
    Map<String, Set<String>> all = edges(merged, tag, from, to);
    if (!all.equals(edges(edited, tag, from, to))
        && !all.equals(edges(current, tag, from, to))
        && hasCycle(all)) {
      throw new ConflictException("the <" + tag + "> constraints of both changes form a cycle");
    }
  }

  private static Map<String, Set<String>> edges(
      Element configuration, String tag, String from, String to) {
    Map<String, String> tops = new HashMap<>();
    for (Element top : configuration.childrenOf("resources")) {
      top.walk(part -> tops.put(part.get("id", ""), top.get("id", "")));
    }
    Map<String, Set<String>> edges = new HashMap<>();
    for (Element constraint : configuration.childrenOf("constraints", tag)) {
      List<String> chain =
          (constraint.has(from)
                  ? Stream.of(constraint.get(from), constraint.get(to, ""))
                  : constraint.descendants("resource_ref").stream().map(ref -> ref.get("id", "")))
              .map(id -> tops.getOrDefault(id, id))
              .distinct()
              .toList();
      for (int i = 1; i < chain.size(); i++) {
        edges.computeIfAbsent(chain.get(i - 1), any -> new HashSet<>()).add(chain.get(i));
      }
    }
    return edges;
  }

  private static boolean hasCycle(Map<String, Set<String>> edges) {
    MutableGraph<String> graph = GraphBuilder.directed().allowsSelfLoops(true).build();
    edges.forEach((from, targets) -> targets.forEach(to -> graph.putEdge(from, to)));
    return Graphs.hasCycle(graph);
  }
}

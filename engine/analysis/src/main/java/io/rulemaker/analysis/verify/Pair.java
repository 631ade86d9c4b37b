package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * Two resources related by a constraint: either the two that it names, or members of its sets that
 * directly follow each other.
 *
 * @param left the resource in {@code first} or {@code rsc}
 * @param leftRole the action or role of {@code left}; empty if there is none
 * @param right the resource in {@code then} or {@code with-rsc}
 * @param rightRole the action or role of {@code right}; empty if there is none
 */
record Pair(Element constraint, Resource left, String leftRole, Resource right, String rightRole) {
  /** A resource, template or tag that a constraint names, with its action or role. */
  private record Reference(String name, String role) {}

  static List<Pair> ordered(ResourceNames names, Element section) {
    List<Pair> pairs = new ArrayList<>();
    for (Element order : section.children("rsc_order")) {
      Reference first = new Reference(order.get("first"), order.get("first-action", "start"));
      Reference then = new Reference(order.get("then"), order.get("then-action", first.role()));
      pairs.addAll(of(names, order, List.of(first, then), "action", "start"));
    }
    return pairs;
  }

  static List<Pair> colocated(ResourceNames names, Element section) {
    List<Pair> pairs = new ArrayList<>();
    for (Element xml : section.children("rsc_colocation")) {
      Reference dependent = new Reference(xml.get("rsc"), xml.get("rsc-role", ""));
      Reference primary = new Reference(xml.get("with-rsc"), xml.get("with-rsc-role", ""));
      pairs.addAll(of(names, xml, List.of(dependent, primary), "role", ""));
    }
    return pairs;
  }

  private static List<Pair> of(
      ResourceNames names,
      Element constraint,
      List<Reference> direct,
      String roleAttribute,
      String defaultRole) {
    // Each stage is related to the next. The members of an unordered set form one stage.
    List<List<Reference>> stages = new ArrayList<>(direct.stream().map(List::of).toList());
    for (Element set : names.sets(constraint)) {
      String role = set.get(roleAttribute, defaultRole);
      List<Reference> members =
          set.children("resource_ref").stream().map(ref -> new Reference(ref.id(), role)).toList();
      if (Booleans.parse(set.get("sequential")).orElse(true)) {
        members.forEach(member -> stages.add(List.of(member)));
      } else {
        stages.add(members);
      }
    }
    List<Pair> pairs = new ArrayList<>();
    for (int i = 1; i < stages.size(); i++) {
      for (Reference left : stages.get(i - 1)) {
        for (Reference right : stages.get(i)) {
          pairs.addAll(between(names, constraint, left, right));
        }
      }
    }
    return pairs;
  }

  private static List<Pair> between(
      ResourceNames names, Element constraint, Reference left, Reference right) {
    List<Pair> pairs = new ArrayList<>();
    for (Resource one : names.resources(left.name())) {
      for (Resource other : names.resources(right.name())) {
        pairs.add(new Pair(constraint, one, left.role(), other, right.role()));
      }
    }
    return pairs;
  }
}

package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * Two resources related by a constraint: either the two that it names, or adjacent members of its
 * sets.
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
      pairs.addAll(of(names, order, List.of(first, then), "action"));
    }
    return pairs;
  }

  static List<Pair> colocated(ResourceNames names, Element section) {
    List<Pair> pairs = new ArrayList<>();
    for (Element xml : section.children("rsc_colocation")) {
      Reference dependent = new Reference(xml.get("rsc"), xml.get("rsc-role", ""));
      Reference primary = new Reference(xml.get("with-rsc"), xml.get("with-rsc-role", ""));
      pairs.addAll(of(names, xml, List.of(dependent, primary), "role"));
    }
    return pairs;
  }

  private static List<Pair> of(
      ResourceNames names, Element constraint, List<Reference> direct, String roleAttribute) {
    List<Reference> chain = new ArrayList<>(direct);
    for (Element set : names.sets(constraint)) {
      String role = set.get(roleAttribute, "");
      set.children("resource_ref").forEach(ref -> chain.add(new Reference(ref.id(), role)));
    }
    List<Pair> pairs = new ArrayList<>();
    for (int i = 1; i < chain.size(); i++) {
      for (Resource left : names.resources(chain.get(i - 1).name())) {
        for (Resource right : names.resources(chain.get(i).name())) {
          pairs.add(
              new Pair(constraint, left, chain.get(i - 1).role(), right, chain.get(i).role()));
        }
      }
    }
    return pairs;
  }
}

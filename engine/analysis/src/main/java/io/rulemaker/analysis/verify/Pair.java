package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;

/**
 * Two resources related by a constraint: either the two that it names, or adjacent members of its
 * sets.
 *
 * @param constraint the constraint
 * @param left the first resource: {@code first} or {@code rsc}
 * @param leftRole its configured action or role; empty if there is none
 * @param right the second resource: {@code then} or {@code with-rsc}
 * @param rightRole its configured action or role; empty if there is none
 */
record Pair(Element constraint, Resource left, String leftRole, Resource right, String rightRole) {

  /** Returns the pairs of all ordering constraints. */
  static List<Pair> ordered(Cluster cluster, ResourceNames names, Element section) {
    List<Pair> pairs = new ArrayList<>();
    for (Element order : section.children("rsc_order")) {
      String first = order.get("first-action", "start");
      Reader reader = new Reader(cluster, names, order, pairs);
      reader.names(order.get("first"), first);
      reader.names(order.get("then"), order.get("then-action", first));
      reader.sets("action");
    }
    return pairs;
  }

  /** Returns the pairs of all colocation constraints. */
  static List<Pair> colocated(Cluster cluster, ResourceNames names, Element section) {
    List<Pair> pairs = new ArrayList<>();
    for (Element colocation : section.children("rsc_colocation")) {
      Reader reader = new Reader(cluster, names, colocation, pairs);
      reader.names(colocation.get("rsc"), colocation.get("rsc-role", ""));
      reader.names(colocation.get("with-rsc"), colocation.get("with-rsc-role", ""));
      reader.sets("role");
    }
    return pairs;
  }

  /** Returns whether the constraint names two resources directly, without sets. */
  boolean isPlain() {
    return constraint.child("resource_set") == null;
  }

  private static final class Reader {
    private final Cluster cluster;
    private final ResourceNames names;
    private final Element constraint;
    private final List<Pair> pairs;
    private List<Resource> before = List.of();
    private String previousRole = "";

    Reader(Cluster cluster, ResourceNames names, Element constraint, List<Pair> pairs) {
      this.cluster = cluster;
      this.names = names;
      this.constraint = constraint;
      this.pairs = pairs;
    }

    void names(String name, String role) {
      List<Resource> resources = name == null ? List.of() : names.resources(name);
      for (Resource left : before) {
        resources.forEach(
            right -> pairs.add(new Pair(constraint, left, previousRole, right, role)));
      }
      before = resources;
      previousRole = role;
    }

    void sets(String attribute) {
      for (Element written : constraint.children("resource_set")) {
        Element set = cluster.document.resolve(written);
        if (set != null) {
          String role = set.get(attribute, "");
          set.children("resource_ref").forEach(reference -> names(reference.id(), role));
        }
      }
    }
  }
}

package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Two resources related by a constraint: either the two that it names, or members of its sets that
 * directly follow each other.
 *
 * @param score the score of a colocation; for an ordering, INFINITY if {@code right} always needs
 *     {@code left}, and 0 otherwise
 * @param symmetrical whether an ordering also applies in reverse when the resources stop (OG-5)
 * @param left the resource that an ordering puts first, or the dependent of a colocation
 * @param leftRole the action or role of {@code left}; empty if there is none
 * @param right the resource that an ordering puts second, or the primary of a colocation
 * @param rightRole the action or role of {@code right}; empty if there is none
 */
record Pair(
    Element constraint,
    int score,
    boolean symmetrical,
    Resource left,
    String leftRole,
    Resource right,
    String rightRole) {
  /**
   * Resources that are all related to those of the next stage: one side of a constraint, one member
   * of a sequential set, or all members of another set.
   *
   * @param set the set that lists them; null if the constraint has no sets
   */
  private record Stage(List<Resource> members, String role, Element set) {}

  /** Returns the pairs of all ordering constraints. */
  static List<Pair> ordered(Cluster cluster) {
    ConstraintReferences names = new ConstraintReferences(cluster);
    List<Pair> pairs = new ArrayList<>();
    for (Element order : cluster.document.configured("constraints", "rsc_order")) {
      String action = order.get("first-action", "start");
      Stage first = new Stage(names.resources(order.get("first")), action, null);
      Stage then =
          new Stage(names.resources(order.get("then")), order.get("then-action", action), null);
      addPairs(cluster, order, List.of(first, then), pairs);
    }
    return pairs;
  }

  /** Returns the pairs of all colocation constraints. */
  static List<Pair> colocated(Cluster cluster) {
    ConstraintReferences names = new ConstraintReferences(cluster);
    List<Pair> pairs = new ArrayList<>();
    for (Element xml : cluster.document.configured("constraints", "rsc_colocation")) {
      Stage dependent = new Stage(names.resources(xml.get("rsc")), xml.get("rsc-role", ""), null);
      Stage primary =
          new Stage(names.resources(xml.get("with-rsc")), xml.get("with-rsc-role", ""), null);
      addPairs(cluster, xml, List.of(dependent, primary), pairs);
    }
    return pairs;
  }

  private static void addPairs(
      Cluster cluster, Element constraint, List<Stage> sides, List<Pair> pairs) {
    List<Stage> stages =
        constraint.child("resource_set") == null ? sides : stagesOfSets(cluster, constraint);
    for (int i = 1; i < stages.size(); i++) {
      Stage left = stages.get(i - 1);
      Stage right = stages.get(i);
      int score = score(cluster, constraint, left.set(), right.set());
      boolean symmetrical = isSymmetrical(constraint, left.set(), right.set());
      for (Resource one : left.members()) {
        for (Resource other : right.members()) {
          pairs.add(
              new Pair(constraint, score, symmetrical, one, left.role(), other, right.role()));
        }
      }
    }
  }

  private static List<Stage> stagesOfSets(Cluster cluster, Element constraint) {
    ConstraintReferences names = new ConstraintReferences(cluster);
    boolean orders = constraint.is("rsc_order");
    List<Stage> stages = new ArrayList<>();
    for (Element set : names.sets(constraint)) {
      String role = orders ? set.get("action", "start") : set.get("role", "");
      List<Resource> members = new ArrayList<>(names.members(set));
      if (Booleans.isFalse(set.get("sequential"))) {
        stages.add(new Stage(members, role, set));
        continue;
      }
      if (!orders) {
        // A set depends on the next set, but a member depends on the previous member (PL-23).
        Collections.reverse(members);
      }
      members.forEach(member -> stages.add(new Stage(List.of(member), role, set)));
    }
    return stages;
  }

  /** Within a set, the set's own setting overrides that of the constraint. */
  private static boolean isSymmetrical(Element constraint, Element left, Element right) {
    Element owner = left != null && left == right && left.has("symmetrical") ? left : constraint;
    return Booleans.isTrue(owner.get("symmetrical", "true"));
  }

  /** Returns the score between two stages. Within a set, the set's own kind or score applies. */
  private static int score(Cluster cluster, Element constraint, Element left, Element right) {
    boolean inSet = left != null && left == right;
    Element scored = inSet && (left.has("score") || left.has("kind")) ? left : constraint;
    if (constraint.is("rsc_colocation")) {
      return cluster.options().score(scored.get("score", "0")).orElse(0);
    }
    boolean anySuffices = !inSet && left != null && Booleans.isFalse(left.get("require-all"));
    boolean mandatory =
        scored.has("kind")
            ? scored.get("kind").equalsIgnoreCase("Mandatory")
            : cluster.options().score(scored.get("score", "INFINITY")).orElse(0) != 0;
    return mandatory && !anySuffices ? Score.INFINITY : 0;
  }
}

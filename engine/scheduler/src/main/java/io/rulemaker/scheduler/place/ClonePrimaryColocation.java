package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Restricts a dependent primitive to the nodes that host a clone's instances (CL-24, CL-25). */
final class ClonePrimaryColocation {
  private final AssignmentRun run;
  private final ColocationEffects effects;
  private final PromotionEffects promotion;

  ClonePrimaryColocation(AssignmentRun run, ColocationEffects effects, PromotionEffects promotion) {
    this.run = run;
    this.effects = effects;
    this.promotion = promotion;
  }

  void apply(Primitive dependent, Clone clone, Colocation by) {
    if (!clone.placement.decided()) {
      return;
    }
    if (clone.config.promotable() && by.primaryRole() != Role.UNKNOWN) {
      if (!dependent.placement.decided()) {
        NodeTable before = TableChanges.before(run, dependent);
        applyRole(dependent, clone, by);
        TableChanges.colocated(run, dependent, by, before, false);
        return;
      }
      if (by.dependentRole() == Role.PROMOTED) {
        promotion.applyClone(dependent, clone, by);
        return;
      }
    }
    if (isInterleaved(clone, by)) {
      effects.applyPaired(dependent, clone, by);
    } else if (by.score() >= Score.INFINITY) {
      NodeTable before = TableChanges.before(run, dependent);
      banElsewhere(dependent.placement.allowed(), nodesInUse(clone));
      TableChanges.colocated(run, dependent, by, before, false);
    } else {
      for (Resource instance : clone.instances) {
        effects.apply(dependent, instance, by);
      }
    }
  }

  /**
   * Applies a colocation with a role of the clone, after roles have been chosen (CL-25). Only
   * instances in that role count. A mandatory colocation requires exactly their nodes, regardless
   * of its node attribute.
   */
  private void applyRole(Primitive dependent, Clone clone, Colocation by) {
    boolean mandatory = by.score() >= Score.INFINITY;
    if (mandatory && by.dependentRole() == Role.PROMOTED && by.primaryRole() == Role.PROMOTED) {
      return;
    }
    NodeTable table = dependent.placement.allowed();
    Set<Node> places = new HashSet<>();
    for (Resource instance : clone.instances) {
      Node place = Places.onlyAssigned(instance);
      if (place == null || Places.nextRole(instance) != by.primaryRole()) {
        continue;
      }
      if (!mandatory) {
        addColocatedScore(instance, place, dependent, by);
      } else if (table.contains(place)) {
        table.add(place, Places.assignedScore(instance));
        places.add(place);
      }
    }
    if (mandatory) {
      banElsewhere(table, places);
    }
  }

  private void addColocatedScore(
      Resource instance, Node place, Primitive dependent, Colocation by) {
    NodeTable table = dependent.placement.allowed();
    Predicate<Node> same = run.values.sameValue(instance, place, dependent, by.attribute());
    for (Node node : table.nodes()) {
      if (table.contains(node) && same.test(node)) {
        table.add(node, by.score());
      }
    }
  }

  /**
   * Returns whether instances are paired: the dependent sets {@code interleave}, and both resources
   * allow the same number of instances per node.
   */
  private boolean isInterleaved(Clone clone, Colocation by) {
    Resource dependent = by.dependent();
    if (!(dependent instanceof Clone || dependent instanceof Bundle)
        || !Booleans.isTrue(dependent.config.meta("interleave"))) {
      return false;
    }
    int perNode =
        dependent instanceof Clone other
            ? other.settings.nodeMax()
            : ((Bundle) dependent).settings().replicasPerHost();
    if (perNode != clone.settings.nodeMax()) {
      reportInstanceLimitMismatch(clone, by, perNode);
      return false;
    }
    return true;
  }

  private void reportInstanceLimitMismatch(Clone clone, Colocation by, int perNode) {
    if (run.isFirstReport("interleave " + by.id())) {
      run.cluster.error(
          null,
          "colocation ["
              + by.id()
              + "] cannot interleave ["
              + by.dependent().id
              + "] with ["
              + clone.id
              + "]: they allow "
              + perNode
              + " and "
              + clone.settings.nodeMax()
              + " instances per node",
          "set the same clone-node-max on both clones");
    }
  }

  /** Returns the nodes that have an assigned instance that is not blocked by a failure. */
  private static Set<Node> nodesInUse(Clone clone) {
    Set<Node> nodes = new HashSet<>();
    for (Resource instance : clone.instances) {
      Node place = Places.onlyAssigned(instance);
      if (place != null && !Places.isBlocked(instance)) {
        nodes.add(place);
      }
    }
    return nodes;
  }

  static void banElsewhere(NodeTable table, Set<Node> except) {
    for (Node node : table.nodes()) {
      if (table.contains(node) && !except.contains(node)) {
        table.add(node, -Score.INFINITY);
      }
    }
  }
}

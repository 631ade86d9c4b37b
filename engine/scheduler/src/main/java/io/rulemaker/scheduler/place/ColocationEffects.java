package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.function.Predicate;

/**
 * Applies the placement of an assigned primary to a dependent primitive (PL-32 to PL-34). It
 * affects the dependent's node scores before the dependent is assigned, and its promotion priority
 * afterwards.
 */
final class ColocationEffects {
  private final AssignmentRun run;
  private final ClonePrimaryColocation clones;
  private final BundlePrimaryColocation bundles;
  private final PromotionEffects promotion;

  ColocationEffects(AssignmentRun run) {
    this.run = run;
    this.promotion = new PromotionEffects(run);
    this.clones = new ClonePrimaryColocation(run, this, promotion);
    this.bundles = new BundlePrimaryColocation(run, this);
  }

  /**
   * Applies a colocation.
   *
   * @param primary the colocation's primary, or the relevant instance of it
   */
  void apply(Primitive dependent, Resource primary, Colocation by) {
    if (primary instanceof Group group) {
      applyGroup(dependent, group, by);
    } else if (primary instanceof Clone clone) {
      clones.apply(dependent, clone, by);
    } else if (primary instanceof Bundle bundle) {
      bundles.apply(dependent, bundle, by);
    } else {
      applyPrimitive(dependent, (Primitive) primary, by);
    }
  }

  /**
   * Applies a colocation with a group (PL-34). A mandatory positive colocation uses the last
   * member, because the group is only fully up when that member is. Any other colocation uses the
   * first member, which all others follow.
   */
  private void applyGroup(Primitive dependent, Group group, Colocation by) {
    if (!group.placement.decided()) {
      return;
    }
    if (group.colocated) {
      int index = by.score() >= Score.INFINITY ? group.members.size() - 1 : 0;
      applyPrimitive(dependent, group.members.get(index), by);
    } else if (by.score() >= Score.INFINITY) {
      reportUnsatisfiable(group, by);
    } else {
      group.members.forEach(member -> applyPrimitive(dependent, member, by));
    }
  }

  private void reportUnsatisfiable(Group group, Colocation by) {
    if (run.isFirstReport("group " + by.id())) {
      run.cluster.error(
          null,
          "colocation ["
              + by.id()
              + "] has no effect: group ["
              + group.id
              + "] can span nodes because it has collocated=false",
          "colocate with a member of the group, or give the colocation a finite score");
    }
  }

  private void applyPrimitive(Primitive dependent, Primitive primary, Colocation by) {
    if (!primary.placement.decided()) {
      return;
    }
    if (by.dependentRole().above(Role.STARTED)
        && dependent.placement.decided()
        && dependent.config.promotable()) {
      promotion.applyPrimitive(dependent, primary, by);
    } else if (!dependent.placement.decided()
        && matches(by.dependentRole(), dependent)
        && matches(by.primaryRole(), primary)) {
      follow(dependent, primary, by);
    }
  }

  /** Applies a colocation using only the instance that is paired with the dependent. */
  void applyPaired(Primitive dependent, Resource collective, Colocation by) {
    Resource pair =
        InstancePairing.instance(
            run.cluster,
            dependent,
            collective,
            Role.UNKNOWN,
            InstancePairing.PairingBasis.ASSIGNED);
    if (pair != null) {
      apply(dependent, pair, by);
    } else if (by.score() >= Score.INFINITY) {
      NodeAssigner.assignToNoNode(dependent, true);
    }
  }

  private static boolean matches(Role wanted, Resource resource) {
    return wanted == Role.UNKNOWN || wanted == Places.nextRole(resource);
  }

  /**
   * Updates the dependent's node scores from the primary's node (PL-33). An optional colocation is
   * skipped if it would leave no usable node.
   */
  private void follow(Primitive dependent, Primitive primary, Colocation by) {
    Node place = primary.placement.assigned();
    if (place == null && by.score() < 0) {
      return;
    }
    NodeTable before = dependent.placement.allowed();
    NodeTable after = before.copy();
    if (place == null) {
      addToAllNodes(after, -by.score());
    } else {
      addToMatchingNodes(after, dependent, primary, place, by);
    }
    if (!by.mandatory() && !after.hasUsableNode()) {
      run.recorder.setAside(dependent, by);
      return;
    }
    dependent.placement.allow(after);
    TableChanges.colocated(run, dependent, by, before, false);
  }

  private static void addToAllNodes(NodeTable table, int score) {
    for (Node node : table.nodes()) {
      if (table.contains(node)) {
        table.add(node, score);
      }
    }
  }

  private void addToMatchingNodes(
      NodeTable table, Primitive dependent, Primitive primary, Node place, Colocation by) {
    boolean together = by.score() >= Score.INFINITY;
    Predicate<Node> same = run.values.sameValue(primary, place, dependent, by.attribute());
    for (Node node : table.nodes()) {
      if (!table.contains(node)) {
        continue;
      }
      boolean equal = same.test(node);
      if (equal && !together) {
        table.add(node, by.score());
      } else if (!equal && together) {
        table.add(node, -Score.INFINITY);
      }
    }
  }
}

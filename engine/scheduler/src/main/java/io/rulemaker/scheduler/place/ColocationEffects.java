package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.function.Predicate;

/**
 * Applies the placement of an assigned primary to a dependent primitive (PL-32 to PL-34). A
 * colocation changes the node scores of an unassigned dependent, and the promotion priority of an
 * assigned dependent.
 */
final class ColocationEffects {
  private final AssignmentRun run;
  private final InstanceColocation instances;
  private final PromotionEffects promotion;

  ColocationEffects(AssignmentRun run) {
    this.run = run;
    this.promotion = new PromotionEffects(run);
    this.instances = new InstanceColocation(run, this, promotion);
  }

  /**
   * Applies a colocation to a dependent, based on the placement of the primary or of its relevant
   * instance.
   */
  void apply(Primitive dependent, Resource primary, Colocation by) {
    if (!primary.placement.decided()) {
      return;
    }
    if (primary instanceof Group group) {
      applyGroup(dependent, group, by);
    } else if (primary instanceof Clone clone) {
      instances.apply(dependent, clone, by);
    } else if (primary instanceof Bundle bundle) {
      instances.apply(dependent, bundle, by);
    } else {
      applyPrimitive(dependent, (Primitive) primary, by);
    }
  }

  /**
   * Applies a colocation with a group (PL-34). A mandatory positive colocation uses the last
   * member, because the group is fully active only when its last member is active. Any other
   * colocation uses the first member, which determines the group's node.
   */
  private void applyGroup(Primitive dependent, Group group, Colocation by) {
    if (group.colocated()) {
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
          Code.NO_EFFECT,
          null,
          "colocation '%s' has no effect: group '%s' can span nodes because it has collocated=false"
              .formatted(by.id(), group.id),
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

  private static boolean matches(Role wanted, Resource resource) {
    return wanted == Role.UNKNOWN || wanted == Instances.nextRole(resource);
  }

  /**
   * Updates the dependent's node scores from the primary's node (PL-33). An optional colocation is
   * skipped if it would leave no usable node.
   */
  private void follow(Primitive dependent, Primitive primary, Colocation by) {
    Node host = primary.placement.assigned();
    if (host == null && by.score() < 0) {
      return;
    }
    NodeTable before = dependent.placement.allowed();
    NodeTable after = before.copy();
    if (host == null) {
      after.forEach(node -> after.add(node, -by.score()));
    } else {
      addToMatchingNodes(after, dependent, primary, host, by);
    }
    if (!by.mandatory() && !after.hasUsableNode()) {
      run.recorder.colocationSkipped(dependent, by);
      return;
    }
    dependent.placement.allow(after);
    run.recordColocation(dependent, by, before, false);
  }

  private void addToMatchingNodes(
      NodeTable table, Primitive dependent, Primitive primary, Node host, Colocation by) {
    boolean together = by.score() >= Score.INFINITY;
    Predicate<Node> same = run.attributes.sameValue(primary, host, dependent, by.attribute());
    for (Node node : table) {
      boolean equal = same.test(node);
      if (equal && !together) {
        table.add(node, by.score());
      } else if (!equal && together) {
        table.add(node, -Score.INFINITY);
      }
    }
  }
}

package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;

/** Applies colocations to the promotion priority of an assigned instance (CL-31, CL-32). */
record PromotionEffects(AssignmentRun run) {

  /** Applies a colocation with a primitive primary (CL-31). */
  void applyPrimitive(Primitive dependent, Primitive primary, Colocation by) {
    Node host = primary.placement.assigned();
    if (host != null
        && by.primaryRole() != Role.UNKNOWN
        && by.primaryRole() != Instances.nextRole(primary)) {
      return;
    }
    boolean promoted = by.dependentRole() == Role.PROMOTED;
    if (host != null && sameValue(dependent, primary, by)) {
      change(dependent, by, promoted ? by.score() : -by.score());
    } else if (promoted && by.score() >= Score.INFINITY) {
      change(dependent, by, -Score.INFINITY);
    }
  }

  /**
   * Applies a colocation between the dependent's Promoted role and a role of a promotable clone
   * (CL-32). An instance inside a bundle counts as running on its bundle node rather than on the
   * host, so it never shares a node with the clone's instances.
   */
  void applyClone(Primitive dependent, Clone clone, Colocation by) {
    if (clone.instances.stream().anyMatch(instance -> satisfies(dependent, instance, by))) {
      change(dependent, by, by.score());
    } else if (by.score() >= Score.INFINITY) {
      change(dependent, by, -Score.INFINITY);
    }
  }

  private static boolean satisfies(Primitive dependent, Resource instance, Colocation by) {
    Node own = dependent.placement.assigned();
    Node other = Instances.onlyAssigned(instance);
    return Instances.nextRole(instance) == by.primaryRole()
        && !Instances.isBlocked(instance)
        && own != null
        && other != null
        && NodeAttributeResolver.same(
            own.attribute(by.attribute()), other.attribute(by.attribute()));
  }

  private static boolean sameValue(Primitive dependent, Resource primary, Colocation by) {
    Node own = dependent.placement.assigned();
    Node other = Instances.onlyAssigned(primary);
    return own != null
        && NodeAttributeResolver.same(
            NodeAttributeResolver.of(dependent, own, by.attribute()),
            NodeAttributeResolver.of(primary, other, by.attribute()));
  }

  /**
   * Adds a score to the dependent's promotion priority. If the dependent is a group member, the
   * score is also added to the group, because the group is the instance that gets promoted.
   */
  private void change(Primitive dependent, Colocation by, int score) {
    dependent.placement.setPriority(Score.add(dependent.placement.priority(), score));
    run.recorder.promotionChanged(dependent, by, score);
    if (dependent.parent instanceof Group group) {
      group.placement.setPriority(Score.add(group.placement.priority(), score));
    }
  }
}

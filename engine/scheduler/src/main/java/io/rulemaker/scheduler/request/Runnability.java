package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.act.QuorumNeed;
import io.rulemaker.rules.act.QuorumVerdict;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionPrerequisite;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Subjects;
import java.util.Locale;

/** Determines whether a resource action is currently runnable on its node (AC-5). */
final class Runnability {
  private Runnability() {}

  /** Re-evaluates whether a requested action is runnable. Pseudo-actions are skipped. */
  static void update(Cluster cluster, Action action) {
    if (action.pseudo()) {
      return;
    }
    Node node = action.node();
    if (node == null) {
      action.forbid();
    } else if (!action.is(Task.LRM_DELETE)
        && !node.online()
        && (!node.isGuest() || node.resetNeeded())) {
      action.forbid();
      if (action.is(Task.STOP) && action.resource.isManaged() && !node.unclean()) {
        FenceRequests.request(cluster, node, "stop is unrunnable", false);
      }
    } else if (!action.is(Task.LRM_DELETE) && node.pending()) {
      action.forbid();
    } else if (action.needs() == ActionPrerequisite.NOTHING) {
      action.explain(null);
      if (!node.isGuest() || FenceRequests.canFence(cluster, node)) {
        action.allow();
      } else {
        action.forbid();
      }
    } else {
      applyQuorumPolicy(cluster, action);
    }
  }

  /** Applies the quorum policy to a start or promotion that has a prerequisite (AC-5, Q-3). */
  private static void applyQuorumPolicy(Cluster cluster, Action action) {
    Resource resource = action.resource;
    Role role = resource.role();
    QuorumVerdict verdict =
        Subjects.about(cluster, resource, action.node())
            .askOne(
                Phase.ACT,
                new QuorumNeed(
                    cluster.quorate,
                    cluster.noQuorumPolicy(resource).name().toLowerCase(Locale.ROOT),
                    resource.primitives().stream().allMatch(primitive -> primitive.seen.active()),
                    resource.nextRole().above(role),
                    role.above(Role.STARTED)),
                QuorumVerdict.class);
    switch (verdict.permission()) {
      case RUN -> action.allow();
      case BLOCK -> action.forbid();
      case UNDECIDED -> {}
    }
    if (verdict.reason() != null) {
      action.explain(verdict.reason());
    }
    if (verdict.atMostUnpromoted()) {
      resource.plan.denyPromotion();
    }
  }
}

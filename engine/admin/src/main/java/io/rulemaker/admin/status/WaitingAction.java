package io.rulemaker.admin.status;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.RunningAction;
import io.rulemaker.controller.WaitReasons;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.policy.PolicyRecord;
import java.util.List;
import java.util.stream.Stream;

/** An action that waits for a running action or for a concurrency limit. */
record WaitingAction(String subject, String message) {
  /**
   * The largest cluster, as nodes times resource instances, for which a status runs the scheduler.
   * The node service also computes the status, outside its worker processes.
   */
  private static final int MAX_CLUSTER_SIZE = 5_000;

  /**
   * Lists the waiting actions. A status never evaluates custom policies, and a decision without
   * them would have other actions. In that case, it lists what the leader's last decision withheld.
   */
  static List<WaitingAction> of(Reply.State state, Cluster cluster) {
    if (state.settled()
        || state.leader() == null
        || state.findings().withheld()
        || (state.fencingTargets().isEmpty() && RunningAction.pendingIn(state.cib()).isEmpty())) {
      return List.of();
    }
    if (!state.policies().isEmpty()
        || PolicyRecord.of(state.cib()).undecided() != null
        || cluster.nodes.size() * cluster.primitives().size() > MAX_CLUSTER_SIZE) {
      return RecentCauses.of(state.findings().causes())
          .latest()
          .flatMap(WaitingAction::of)
          .toList();
    }
    var snapshot = new ClusterSnapshot(Cibs.upgraded(state.cib()), cluster.now);
    return WaitReasons.of(new Planner(PolicySet.builtIn()).decide(snapshot), state.fencingTargets())
        .all()
        .stream()
        .map(each -> new WaitingAction(each.subject(), each.message()))
        .toList();
  }

  private static Stream<WaitingAction> of(Cause cause) {
    String action = cause.what() + " of " + cause.subject();
    return cause
        .waitReason()
        .map(reason -> new WaitingAction(cause.subject(), action + " " + reason))
        .stream();
  }
}

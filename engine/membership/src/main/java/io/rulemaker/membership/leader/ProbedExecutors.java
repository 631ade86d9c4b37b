package io.rulemaker.membership.leader;

import io.rulemaker.controller.Controller;
import io.rulemaker.controller.TransitionPlan.ObservedNode;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.status.StatusPublisher;
import io.rulemaker.scheduler.transition.TransitionRun.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Notifies an executor once it has been probed for every resource that may run on it. From then on,
 * the executor can determine what is running from its own actions, and may shut down without a
 * leader if nothing is running.
 *
 * <p>A transition that is computed while an executor is online includes all of its missing probes,
 * so the executor is fully probed once that transition completes. A restarted executor must be
 * probed again, because its first report makes the leader discard its history.
 */
final class ProbedExecutors {
  private static final String TIMER = "probed executors";

  private final LocalNode self;
  private final Outbox out;
  private final long term;
  private final Controller controller;
  private final RegisteredExecutors registered;
  private final StatusPublisher publisher;

  /** The service instance that was last notified, by executor name. */
  private final Map<String, String> notified = new HashMap<>();

  private boolean complete;

  ProbedExecutors(LeaderContext leader) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.term = leader.term().number();
    this.controller = leader.control().controller();
    this.registered = leader.registered();
    this.publisher = leader.publisher();
  }

  void recordTransitionStart() {
    complete = false;
  }

  /**
   * Records the end of a transition. Notifications are delayed, because another transition may
   * start in the same step.
   */
  void recordTransitionEnd(Outcome outcome) {
    complete = outcome == Outcome.COMPLETE;
    notified.keySet().retainAll(registered.names());
    if (complete && !unnotified().isEmpty()) {
      out.timer(TIMER, self.leaseMs() / 8);
    }
  }

  private List<String> unnotified() {
    return registered.names().stream()
        .filter(node -> !registered.instance(node).equals(notified.get(node)))
        .toList();
  }

  /**
   * Notifies the fully probed executors when the notification timer expires. Ignores all other
   * timers.
   */
  void handleTimer(String name) {
    if (name.equals(TIMER) && complete && controller.idle()) {
      unnotified().stream().filter(this::isProbed).forEach(this::notifyProbed);
    }
  }

  private boolean isProbed(String name) {
    ObservedNode node = controller.decision().node(name);
    boolean historyDiscarded = publisher.lastProcessedReport(name, registered.instance(name)) > 0;
    return historyDiscarded && node != null && node.online() && !node.unclean();
  }

  private void notifyProbed(String node) {
    String instance = registered.instance(node);
    notified.put(node, instance);
    out.send(node, new MemberMessage.ExecutorProbed(term, instance));
  }
}

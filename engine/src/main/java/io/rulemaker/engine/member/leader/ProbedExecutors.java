package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Controller;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.status.StatusPublisher;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.transition.TransitionRun.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Notifies an executor once it has been probed for every resource that may run on it. From then on
 * it can derive what is running from its own actions, and may shut down without a leader if nothing
 * is.
 *
 * <p>This is the case once a transition that was computed while the node was online has completed,
 * since it included all missing probes. A new instance needs another decision, because its first
 * report makes the leader discard the node's history.
 */
final class ProbedExecutors {
  private static final String TIMER = "probed executors";

  private final Core core;
  private final long epoch;
  private final Controller controller;
  private final RegisteredExecutors executors;
  private final StatusPublisher publisher;

  /** The instances that have been notified, by node. */
  private final Map<String, String> told = new HashMap<>();

  private boolean complete;

  ProbedExecutors(
      Core core,
      long epoch,
      Controller controller,
      RegisteredExecutors executors,
      StatusPublisher publisher) {
    this.core = core;
    this.epoch = epoch;
    this.controller = controller;
    this.executors = executors;
    this.publisher = publisher;
  }

  /** Records that a transition has started. */
  void begun() {
    complete = false;
  }

  /**
   * Records that a transition has ended. Executors are notified later, because another transition
   * may start in the same step.
   */
  void ended(Outcome outcome) {
    complete = outcome == Outcome.COMPLETE;
    told.keySet().retainAll(executors.names());
    if (complete && !untold().isEmpty()) {
      core.out.timer(TIMER, core.leaseMs() / 8);
    }
  }

  private List<String> untold() {
    return executors.names().stream()
        .filter(node -> !executors.instance(node).equals(told.get(node)))
        .toList();
  }

  /** Handles a timer; returns false if the timer does not belong to this class. */
  boolean timer(String name) {
    if (!name.equals(TIMER)) {
      return false;
    }
    if (complete && controller.idle()) {
      untold().stream().filter(this::isProbed).forEach(this::tell);
    }
    return true;
  }

  private boolean isProbed(String name) {
    Node node = controller.decision().cluster().nodes.named(name);
    boolean forgotten = publisher.lastProcessedReport(name, executors.instance(name)) > 0;
    return forgotten && node != null && node.online() && !node.unclean();
  }

  private void tell(String node) {
    String instance = executors.instance(node);
    told.put(node, instance);
    core.out.send(node, new MemberMessage.Probed(epoch, instance));
  }
}

package io.rulemaker.membership.leader;

import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.executors.RegisteredExecutors;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Confirms executors' registrations and acknowledges their reports. */
final class Acknowledgements {
  private static final String TIMER = "acknowledgements";

  private final LocalNode self;
  private final Outbox out;
  private final long term;
  private final LeaderController control;
  private final StatusPublisher publisher;
  private final RegisteredExecutors registered;
  private final Set<String> due = new LinkedHashSet<>();

  /** The executors that were asked to probe their resources but may have missed that request. */
  private final Set<String> executorsToReprobe = new HashSet<>();

  Acknowledgements(LeaderContext leader) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.term = leader.term().number();
    this.control = leader.control();
    this.publisher = leader.publisher();
    this.registered = leader.registered();
  }

  /**
   * Schedules an acknowledgement for the next batch. The delay is shorter than half a lease period,
   * so it does not cause the executor to resend its report.
   */
  void scheduleAcknowledgement(String node) {
    // A report proves that the executor received the probe request.
    executorsToReprobe.remove(node);
    if (due.isEmpty()) {
      out.timer(TIMER, self.leaseMs() / 8);
    }
    due.add(node);
  }

  /**
   * Sends an acknowledgement immediately.
   *
   * @param reprobe whether the executor's status was discarded. The executor then probes the
   *     resources it started, because regular probes miss resources that are no longer configured.
   */
  void send(String node, boolean reprobe) {
    due.remove(node);
    if (reprobe) {
      executorsToReprobe.add(node);
    }
    String instance = registered.instance(node);
    long processed = publisher.lastProcessedReport(node, instance);
    out.send(
        node,
        new MemberMessage.RegisterExecutorResponse(
            term,
            instance,
            processed,
            control.noQuorumPolicy(),
            executorsToReprobe.contains(node),
            control.usesStorageFencing()));
  }

  /** Drops the pending acknowledgement of an executor that is no longer registered. */
  void forget(String node) {
    due.remove(node);
  }

  /** Sends the batched acknowledgements when their timer expires. Ignores all other timers. */
  void handleTimer(String name) {
    if (name.equals(TIMER)) {
      List.copyOf(due).forEach(node -> send(node, false));
    }
  }
}

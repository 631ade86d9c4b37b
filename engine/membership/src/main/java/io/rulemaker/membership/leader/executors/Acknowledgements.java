package io.rulemaker.membership.leader.executors;

import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.status.StatusPublisher;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Confirms executors' registrations and acknowledges their reports. */
public final class Acknowledgements {
  private static final String TIMER = "acknowledgements";

  private final LocalNode self;
  private final Outbox out;
  private final long term;
  private final LeaderController control;
  private final StatusPublisher publisher;
  private final RegisteredExecutors registered;
  private final Set<String> due = new LinkedHashSet<>();

  /**
   * The executors that must probe the resources they started, and may not have received that
   * request.
   */
  private final Set<String> executorsToReprobe = new HashSet<>();

  public Acknowledgements(
      LocalNode self,
      Outbox out,
      long term,
      LeaderController control,
      StatusPublisher publisher,
      RegisteredExecutors registered) {
    this.self = self;
    this.out = out;
    this.term = term;
    this.control = control;
    this.publisher = publisher;
    this.registered = registered;
  }

  /**
   * Schedules an acknowledgement. Acknowledgements are batched, since the executor does not resend
   * a report until half a lease has passed.
   */
  public void scheduleAcknowledgement(String node) {
    executorsToReprobe.remove(node); // a report proves that it received the request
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
  public void send(String node, boolean reprobe) {
    due.remove(node);
    if (reprobe) {
      executorsToReprobe.add(node);
    }
    String instance = registered.instance(node);
    long taken = publisher.lastProcessedReport(node, instance);
    out.send(
        node,
        new MemberMessage.RegisterExecutorResponse(
            term,
            instance,
            taken,
            control.noQuorumPolicy(),
            executorsToReprobe.contains(node),
            control.usesStorageFencing()));
  }

  /** Drops the pending acknowledgement of an executor that is no longer registered. */
  public void forget(String node) {
    due.remove(node);
  }

  /** Handles a timer; ignores one that belongs to another class. */
  public void handleTimer(String name) {
    if (name.equals(TIMER)) {
      List.copyOf(due).forEach(node -> send(node, false));
    }
  }
}

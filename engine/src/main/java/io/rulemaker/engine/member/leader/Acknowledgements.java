package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.status.StatusPublisher;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Confirms executors' registrations and acknowledges their reports. */
final class Acknowledgements {
  private static final String TIMER = "reports of executors";

  private final Core core;
  private final long epoch;
  private final ControlLoop control;
  private final StatusPublisher publisher;
  private final RegisteredExecutors executors;
  private final Set<String> due = new LinkedHashSet<>();

  /**
   * The executors that must probe the resources they started, and may not have received that
   * request.
   */
  private final Set<String> executorsToReprobe = new HashSet<>();

  Acknowledgements(
      Core core,
      long epoch,
      ControlLoop control,
      StatusPublisher publisher,
      RegisteredExecutors executors) {
    this.core = core;
    this.epoch = epoch;
    this.control = control;
    this.publisher = publisher;
    this.executors = executors;
  }

  /**
   * Schedules an acknowledgement. Acknowledgements are batched, since the executor does not resend
   * a report until half a lease has passed.
   */
  void scheduleAcknowledgement(String node) {
    executorsToReprobe.remove(node); // a report proves that it received the request
    if (due.isEmpty()) {
      core.out.timer(TIMER, core.leaseMs() / 8);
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
    String instance = executors.instance(node);
    long taken = publisher.lastProcessedReport(node, instance);
    core.out.send(
        node,
        new MemberMessage.Attended(
            epoch,
            instance,
            taken,
            control.noQuorumPolicy(),
            executorsToReprobe.contains(node),
            control.usesStorageFencing()));
  }

  /** Drops the pending acknowledgement of an executor that is no longer registered. */
  void forget(String node) {
    due.remove(node);
  }

  /** Handles a timer; returns false if the timer does not belong to this class. */
  boolean timer(String name) {
    boolean own = name.equals(TIMER);
    if (own) {
      List.copyOf(due).forEach(node -> send(node, false));
    }
    return own;
  }
}

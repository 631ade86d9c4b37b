package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.status.StatusPublisher;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Tells executors that they attend, and which of their reports the leader has taken. */
final class Acknowledgements {
  private static final String TIMER = "reports of executors";

  private final Core core;
  private final long epoch;
  private final ControlLoop control;
  private final StatusPublisher publisher;
  private final AttendingExecutors executors;
  private final Set<String> due = new LinkedHashSet<>();

  /** The executors that have to look for what they started, and may not have got that message. */
  private final Set<String> toLook = new HashSet<>();

  Acknowledgements(
      Core core,
      long epoch,
      ControlLoop control,
      StatusPublisher publisher,
      AttendingExecutors executors) {
    this.core = core;
    this.epoch = epoch;
    this.control = control;
    this.publisher = publisher;
    this.executors = executors;
  }

  /**
   * Takes note of a report. One message answers several reports: the executor does not need it
   * before half a lease is over.
   */
  void sendSoon(String node) {
    toLook.remove(node); // it attends, so it got that message
    if (due.isEmpty()) {
      core.out.timer(TIMER, core.leaseMs() / 8);
    }
    due.add(node);
  }

  /**
   * Sends the message now.
   *
   * @param anew whether the status of the executor was dropped. It then looks for what it started
   *     itself, because no probe finds a resource that is not configured any more.
   */
  void send(String node, boolean anew) {
    due.remove(node);
    if (anew) {
      toLook.add(node);
    }
    String instance = executors.instance(node);
    long taken = publisher.lastTaken(node, instance);
    core.out.send(
        node,
        new MemberMessage.Attended(
            epoch,
            instance,
            taken,
            control.noQuorumPolicy(),
            toLook.contains(node),
            control.usesStorageFencing()));
  }

  /** Forgets an executor that does not attend any more. */
  void forget(String node) {
    due.remove(node);
  }

  /** Handles a timer; returns false if it is another one. */
  boolean timer(String name) {
    boolean own = name.equals(TIMER);
    if (own) {
      List.copyOf(due).forEach(node -> send(node, false));
    }
    return own;
  }
}

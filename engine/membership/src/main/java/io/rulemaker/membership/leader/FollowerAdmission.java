package io.rulemaker.membership.leader;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The steps that {@link MemberAdmission} and {@link ExecutorAdmission} have in common. */
record FollowerAdmission(
    LocalNode self,
    Term term,
    FencingCoordinator fencings,
    NodeRegistry registry,
    Replication replication,
    ControlLoop loop,
    ReportHandler reports) {
  /** Records a new follower, and completes its admission once the controller can take a step. */
  void begin(String node, String instance, LeaderWork completion) {
    fencings.recordInstanceUp(node, instance);
    registry.leaveRequests().forget(node);
    term.whenLeaseValid(completion);
  }

  /** Returns the events of a joining node. It is probed if its history is null. */
  List<Event> eventsOf(String node, @Nullable Element history, boolean leaving, List<Report> open) {
    List<Element> histories = history == null ? List.of() : List.of(history);
    List<Event> events = new ArrayList<>();
    events.add(
        new MembershipChanged(
            self.name(), List.of(node), List.of(), List.of(), term.quorate(), histories));
    if (leaving) {
      events.add(new Event.ShutdownRequested(node));
    }
    events.addAll(reports.unprocessedEvents(node, open));
    return events;
  }

  /**
   * Reports a new follower to the controller, and responds to it before it receives actions. A
   * status sent earlier could describe the node's previous service instance, and a member would use
   * that stale data if it became leader.
   */
  void introduce(String node, List<Event> events, Runnable respond) {
    Effects effects = loop.step(events);
    loop.publish();
    term.followers().markIntroduced(node);
    respond.run();
    loop.execute(effects);
  }

  /** Has the new follower added to the configuration. */
  void finish() {
    replication.requestHousekeeping();
  }
}

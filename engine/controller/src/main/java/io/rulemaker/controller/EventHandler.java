package io.rulemaker.controller;

import io.rulemaker.cib.CibException;
import io.rulemaker.controller.Effect.Note;
import io.rulemaker.controller.Effect.WriteConfiguration;
import java.time.Instant;

/** Applies an event to the working CIB and requests a new decision if needed. */
final class EventHandler {
  /** The feature set of this controller, which members compare (L-3). */
  private static final String FEATURE_SET = "3.19.0";

  private static final String BECAME_LEADER = " became the leader";

  private final Controller controller;
  private final WorkingCib cib;
  private final ResultProcessor results;

  EventHandler(Controller controller, ResultProcessor results) {
    this.controller = controller;
    this.cib = controller.working();
    this.results = results;
  }

  /** Handles any event except a timer event. */
  void take(Event event, Step step) {
    if (event instanceof Event.MembershipChanged e) {
      members(e, step);
    } else if (event instanceof Event.ShutdownRequested e) {
      shutDown(e.node(), step);
    } else if (event instanceof Event.ConfigurationChanged e) {
      configure(e, step);
    } else if (event instanceof Event.AttributeChanged e) {
      setAttribute(e);
    } else if (event instanceof Event.TicketChanged e) {
      cib.setTicket(e.ticket(), e.granted(), e.standby(), step.nowSeconds());
      controller.happened(DecisionCauses.of(e));
    } else if (event instanceof Event.HistoryCleared e) {
      cib.clearHistory(e.resource(), e.node(), e.failuresOnly());
      controller.happened(DecisionCauses.of(e));
    } else if (event instanceof Event.RemoteJoined e) {
      results.abandon(e.node());
      cib.remoteJoined(e.node());
      controller.happened("executor " + e.node() + " joined");
    } else if (event instanceof Event.RemoteLost e) {
      results.abandon(e.node());
      cib.remoteLost(e.node(), e.unknown(), step.nowSeconds());
    } else if (event instanceof Event.RemoteLeft e) {
      results.abandon(e.node());
      controller.happened("executor " + e.node() + " left");
    } else if (event instanceof Event.OperationFinished e) {
      results.operation(e, step);
    } else if (event instanceof Event.FencingFinished e) {
      results.fencing(e, step);
    } else if (event instanceof Event.ClockStepped) {
      controller.happened("the system clock changed");
    } else if (event instanceof Event.PoliciesChanged) {
      controller.happened("the active policies changed");
    }
  }

  private void members(Event.MembershipChanged event, Step step) {
    for (String node : event.lost()) {
      results.abandon(node);
      cib.lose(node);
      controller.happened(node + " was lost");
    }
    for (String node : event.left()) {
      results.abandon(node);
      cib.markNodeDown(cib.nodeState(node));
      controller.happened(node + " left");
    }
    for (String node : event.joined()) {
      results.abandon(node);
      boolean joined = cib.join(node, event.historyOf(node), step.nowSeconds());
      controller.happened(joined ? node + " joined" : event.leader() + BECAME_LEADER);
    }
    cib.stopUnprobed(step.nowSeconds());
    if (cib.setLeader(event.leader(), FEATURE_SET)) {
      controller.happened(event.leader() + BECAME_LEADER);
    }
    if (cib.setQuorate(event.quorate())) {
      controller.happened(event.quorate() ? "quorum was acquired" : "quorum was lost");
    }
  }

  /**
   * Records a node's shutdown request. It is rejected for a lost node, which would otherwise escape
   * fencing.
   */
  private void shutDown(String node, Step step) {
    if (!cib.isMember(node)) {
      step.wants(new Note(node + " cannot leave because it is not a member"));
      return;
    }
    cib.setAttribute(node, "shutdown", Long.toString(step.nowSeconds()));
    controller.happened(node + " requested shutdown");
  }

  private void configure(Event.ConfigurationChanged event, Step step) {
    try {
      cib.replaceConfiguration(
          event.configuration(), event.origin(), Instant.ofEpochMilli(step.nowMs()));
    } catch (CibException e) {
      step.wants(new Note("the new configuration was rejected: " + e.getMessage()));
      return;
    }
    step.wants(new WriteConfiguration(cib.version(), cib.element().copy()));
    controller.happened(event.what());
  }

  private void setAttribute(Event.AttributeChanged event) {
    cib.setAttribute(event);
    // Attributes of a node that has left do not affect the decision.
    if (!event.forAgents() && !cib.expectedDown(event.node())) {
      controller.happened(DecisionCauses.of(event));
    }
  }
}

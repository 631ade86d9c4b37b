package io.rulemaker.controller;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.Note;
import io.rulemaker.controller.status.EventRecorder;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.status.RecordedEvent.Failure;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Applies an event to the working CIB and requests a new decision if needed. */
record EventHandler(
    Controller controller, WorkingCib cib, ResultProcessor results, EventRecorder history) {
  /** The feature set version of this controller, which members compare for compatibility (L-3). */
  private static final String FEATURE_SET = "3.19.0";

  private static final String BECAME_LEADER = " became the leader";

  /** Handles any event except those that control the timing of decisions. */
  void handle(Event event, Step step) {
    if (event instanceof Event.MembershipChanged e) {
      changeMembership(e, step);
    } else if (event instanceof Event.ShutdownRequested e) {
      shutDown(e.node(), step);
    } else if (event instanceof Event.ConfigurationChanged e) {
      configure(e, step);
    } else if (event instanceof Event.AttributeChanged e) {
      setAttribute(e);
    } else if (event instanceof Event.TicketChanged e) {
      cib.setTicket(e, step.nowSeconds());
      controller.abortAndDecide(Trigger.urgent(DecisionCauses.of(e)));
    } else if (event instanceof Event.HistoryCleared e) {
      cib.clearHistory(e, this::mayStopResourcesOn);
      controller.abortAndDecide(Trigger.urgent(DecisionCauses.of(e)));
    } else if (event instanceof Event.FailureReported e) {
      reportFailure(e, step);
    } else if (event instanceof Event.OperationFinished e) {
      results.handleOperation(e, step);
    } else if (event instanceof Event.FencingFinished e) {
      results.handleFencing(e, step);
      stopIfSelfFencingFailed(e);
    } else if (event instanceof Event.HoldersChanged e) {
      Holder.write(cib.element(), Holder.REPORTED, e.holders());
      cib.statusChanged();
      if (e.unblocked()) {
        controller.requestDecision(
            Trigger.routine("a blocked resource is no longer held by another node"));
      }
    } else if (event instanceof Event.DispatchResumed) {
      controller.requestDecision(Trigger.routine("skipped actions can be dispatched now"));
    } else if (event instanceof Event.ClockStepped) {
      controller.abortAndDecide(Trigger.urgent("the system clock changed"));
    } else if (event instanceof Event.PoliciesChanged) {
      controller.abortAndDecide(Trigger.urgent("the active policies changed"));
    }
  }

  /** Makes a partition without quorum stop its resources if it cannot fence its own nodes. */
  private void stopIfSelfFencingFailed(Event.FencingFinished event) {
    TransitionPlan decision = controller.decision();
    if (!event.result().succeeded()
        && decision != null
        && decision.noQuorumPolicy() == QuorumPolicy.FENCE
        && cib.setQuorumPanic(false)) {
      controller.abortAndDecide(
          Trigger.urgent("fencing failed without quorum, so resources are stopped instead"));
    }
  }

  private void reportFailure(Event.FailureReported event, Step step) {
    String what = "failure of " + event.resource() + " on " + event.node();
    if (OperationHistoryWriter.recordReportedFailure(cib, event, step.nowSeconds())) {
      history.operationFailed(
          event.resource(), event.node(), Task.ASYNCMON.toString(), new Failure(ExitCode.ERROR));
      controller.abortAndDecide(Trigger.urgent("a " + what + " was reported"));
    } else {
      step.add(new Note("ignored a reported " + what + ": the resource has no history there"));
    }
  }

  private void changeMembership(Event.MembershipChanged event, Step step) {
    // Update the quorum flag first, because each entry of the event history records it.
    boolean quorumChanged = cib.setQuorate(event.quorate());
    cib.syncExecutors();
    event.executors().forEach(cib::addExecutor);
    for (String node : event.awaited()) {
      cib.markNodeAwaited(node, step.nowSeconds());
    }
    for (String node : event.lost()) {
      results.abandon(node);
      history.nodeLost(node);
      cib.markNodeLost(node);
      controller.abortAndDecide(Trigger.urgent(node + " was lost"));
    }
    for (String node : event.left()) {
      results.abandon(node);
      history.nodeLeft(node);
      cib.markNodeLeft(node);
      controller.abortAndDecide(Trigger.routine(node + " left"));
    }
    for (String node : event.joined()) {
      results.abandon(node);
      cib.nodeState(node).setExecutor(event.executors().contains(node));
      boolean joined = join(node, event.historyOf(node), step);
      boolean voted = !joined && event.joined().contains(event.leader());
      controller.abortAndDecide(
          Trigger.routine(voted ? event.leader() + BECAME_LEADER : node + " joined"));
    }
    if (cib.setLeader(event.leader(), FEATURE_SET)) {
      controller.abortAndDecide(Trigger.routine(event.leader() + BECAME_LEADER));
    }
    if (quorumChanged) {
      controller.interruptMigrations(node -> true);
      // Shutting down a cluster must not fence its last nodes.
      boolean graceful = event.lost().isEmpty() && !event.left().isEmpty();
      cib.setQuorumPanic(!event.quorate() && !graceful);
      controller.abortAndDecide(
          Trigger.urgent(Event.MembershipChanged.quorumText(event.quorate())));
    }
  }

  /** Adds a node. Returns false if it was already up under the previous leader. */
  private boolean join(String node, @Nullable NodeState retained, Step step) {
    if (retained == null) {
      history.countBegunFencing(node);
    }
    if (retained == null && history.isPresent(node)) {
      history.nodeLost(node); // The node restarted before a leader noticed its absence.
    }
    boolean joined = cib.join(node, retained, step.nowSeconds());
    if (joined || history.isAbsent(node)) {
      history.nodeJoined(node);
    }
    return joined;
  }

  /** Records a shutdown request. Ignores requests from lost nodes, which must still be fenced. */
  private void shutDown(String node, Step step) {
    if (!cib.hasJoined(node)) {
      step.add(new Note("ignored shutdown request: " + node + " is not an online member"));
      return;
    }
    cib.setAttribute(node, "shutdown", Long.toString(step.nowSeconds()));
    controller.abortAndDecide(Trigger.urgent(node + " requested shutdown"));
  }

  private void configure(Event.ConfigurationChanged event, Step step) {
    try {
      cib.replaceConfiguration(event, Instant.ofEpochMilli(step.nowMs()));
    } catch (CibException e) {
      step.add(new Note("the new configuration was rejected: " + e.getMessage()));
      return;
    }
    if (controller.decision() != null) {
      controller
          .obligations()
          .configurationChanged(controller.plan().dependencies(), controller.transitions());
    }
    cib.removeEmptyOrphans();
    boolean own = Event.ConfigurationChanged.LEADER.equals(event.origin());
    controller.abortAndDecide(own ? Trigger.routine(event.what()) : Trigger.urgent(event.what()));
  }

  private void setAttribute(Event.AttributeChanged event) {
    if (event.name().equals("shutdown")) {
      if (cib.hasJoined(event.node()) && cib.expectedDown(event.node())) {
        return; // It is too late to cancel: the node would neither leave nor run actions.
      }
      controller.postponeLeave(event.node());
    }
    cib.setAttribute(event);
    // Attributes of a node that has left do not affect the decision.
    if (!event.forAgents() && !event.unread() && !cib.expectedDown(event.node())) {
      controller.abortAndDecide(Trigger.routine(DecisionCauses.of(event)));
    }
  }

  private boolean mayStopResourcesOn(String name) {
    TransitionPlan plan = controller.decision();
    TransitionPlan.ObservedNode node = plan == null ? null : plan.node(name);
    return !controller.idle() && (node == null || !node.maintenance());
  }
}

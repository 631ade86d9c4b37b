package io.rulemaker.controller;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Event.FencingFinished;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.Transition.InFlight;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.status.RecordedEvent.Failure;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.HashMap;
import java.util.Map;

/** Processes the results of operations and fencing actions (L-14, L-15, L-18). */
final class ResultProcessor {
  /** The shortest pause between two attempts to fence a node, in ms. */
  private static final long MIN_FENCING_PAUSE_MS = 2_000;

  private final Controller controller;

  private final WorkingCib cib;
  private final FailCountAttributes failures;
  private final Map<String, Integer> failedFencings = new HashMap<>();

  ResultProcessor(Controller controller, PolicySet policies) {
    this.controller = controller;

    this.cib = controller.working();
    this.failures = new FailCountAttributes(policies);
  }

  /** Returns the number of consecutive failed fencing attempts, by node. */
  Map<String, Integer> failedFencings() {
    return Map.copyOf(failedFencings);
  }

  void restore(Map<String, Integer> fencings) {
    failedFencings.putAll(fencings);
  }

  void handleOperation(OperationFinished event, Step step) {
    InFlight running = controller.actionInFlight(event.key());
    // Keys are predictable, so a node must not be able to complete the action of another node.
    if (running != null
        && running.action().isResourceOperation()
        && event.request().node().equals(running.action().node())) {
      handleResult(running, event, step);
      controller.actionEnded(running);
    } else {
      handleUnsolicitedResult(expectingFinding(event), step);
    }
  }

  /** Adjusts the key of a probe that found its resource healthy, which is not a failure. */
  private static OperationFinished expectingFinding(OperationFinished event) {
    OperationResult result = event.result();
    TransitionKey key = event.key();
    boolean found =
        result.status() == ExecutionStatus.DONE && ExitCode.isHealthy(result.exitCode());
    if (!event.request().probes() || !found || key.transition() != 0) {
      return event;
    }
    TransitionKey expected =
        new TransitionKey(key.action(), 0, result.exitCode(), key.controller());
    return new OperationFinished(expected, event.node(), event.request(), result);
  }

  private void handleResult(InFlight running, OperationFinished event, Step step) {
    GraphAction action = running.action();
    OperationRequest request = event.request();
    OperationResult result = event.result();
    if (wasRejected(result)) {
      OperationHistoryWriter.recordRejected(cib, event);
      if (result.equals(OperationResult.refused()) || result.equals(OperationResult.expired())) {
        running.run().block(action.id());
        return;
      }
      running.run().fail(action.id());
      // Any other rejection means that the node is leaving or follows a newer leader. A retry would
      // be rejected too, so wait for the event that reports the change.
      if (result.equals(OperationResult.missed())) {
        controller.requestDecision(triggerOf(event));
      }
      return;
    }
    running.transition().records().recordResult(action, event, step.nowSeconds());
    recordEvent(event);
    if ((action.is(Task.CANCEL) || (action.is(Task.DELETE) && cib.isConfigured(request.resource())))
        && isUnknown(request)) {
      // The resource may need a probe, or a recorded failure may have kept it stopped.
      controller.requestDecision(
          Trigger.routine(request.resource() + " has no history on " + request.node()));
    }
    TransitionPlan.ObservedNode node = running.transition().plan().node(action.node());
    if (action.is(Task.STOP) && node != null && node.blocked()) {
      controller.requestDecision(triggerOf(event)); // A retried stop may have ended the block.
    }
    if (running.transition().waiting().endsMigration(action)
        || MigrationOrder.probesTarget(cib.status(), request)) {
      // Even the expected result can show that the migration has failed (ST-37).
      controller.requestDecision(triggerOf(event));
    }
    boolean harmless = action.is(Task.NOTIFY) || action.is(Task.CANCEL);
    if (harmless || OperationHistoryWriter.isExpectedResult(action.expectedExitCode(), result)) {
      running.run().confirm(action.id());
      return;
    }
    countFailure(request, /* repeated= */ false, step);
    running.run().fail(action.id());
    controller.requestDecision(triggerOf(event));
  }

  /**
   * Adds an operation's result to the event history, and ends the obligations that it meets. A
   * probe that finds a resource active is not recorded as a failure.
   */
  private void recordEvent(OperationFinished event) {
    OperationRequest request = event.request();
    OperationResult result = event.result();
    boolean succeeded = OperationHistoryWriter.isExpectedResult(event.key().targetRc(), result);
    controller.obligations().finished(request, succeeded, controller.decision());
    if (succeeded) {
      controller
          .history()
          .operationSucceeded(request.resource(), request.node(), request.type(), request.meta());
    } else if (!request.is(Task.NOTIFY)
        && !request.is(Task.CANCEL)
        && (!request.probes() || OperationHistoryWriter.isProbeFailure(result.exitCode()))) {
      boolean timedOut = result.status() == ExecutionStatus.TIMEOUT;
      Failure failure = new Failure(result.exitCode(), timedOut, result.exitReason());
      controller
          .history()
          .operationFailed(request.resource(), request.node(), request.task(), failure);
    }
  }

  /** Returns whether an operation was rejected without being run. */
  private static boolean wasRejected(OperationResult result) {
    return result.status() == ExecutionStatus.INVALID;
  }

  private void countFailure(OperationRequest request, boolean repeated, Step step) {
    if (request.type().activatesLocally()) {
      cib.doubtUnfencing(
          request.node()); // A fencing can take effect without any leader's knowledge.
    }
    boolean fatal = controller.settings().startFailureIsFatal();
    failures.count(cib.nodeState(request.node()), request, repeated, fatal, step.nowSeconds());
  }

  /** Processes a changed result of a recurring operation, or a result that is no longer awaited. */
  private void handleUnsolicitedResult(OperationFinished event, Step step) {
    OperationRequest request = event.request();
    boolean bookkeeping = request.is(Task.CANCEL) || request.is(Task.DELETE);
    boolean cancelled = event.result().status() == ExecutionStatus.CANCELLED;
    if (!cib.hasJoined(event.node()) || bookkeeping || cancelled || wouldReplaceProbe(event)) {
      return;
    }
    if (wasRejected(event.result())) {
      OperationHistoryWriter.recordRejected(cib, event);
    } else {
      OperationHistoryWriter.recordForeign(cib, event, step.nowSeconds());
      recordEvent(event);
      if (!OperationHistoryWriter.isExpectedResult(event.key().targetRc(), event.result())) {
        countFailure(request, request.recurring(), step);
      }
    }
    if (request.probes()) {
      controller.postponeLeave(request.node()); // The resource may have to be stopped first.
    }
    controller.abortAndDecide(triggerOf(event));
  }

  /**
   * Returns whether a recurring operation has succeeded on a node that has yet to be probed. Its
   * entry has no start parameters, and is removed when the operation is canceled.
   */
  private boolean wouldReplaceProbe(OperationFinished event) {
    return event.request().recurring()
        && OperationHistoryWriter.isExpectedResult(event.key().targetRc(), event.result())
        && isUnknown(event.request());
  }

  private boolean isUnknown(OperationRequest request) {
    return cib.nodeState(request.node()).observations(request.resource()).isEmpty();
  }

  /** A probe that finds its resource active has not failed. */
  private static Trigger triggerOf(OperationFinished event) {
    OperationResult result = event.result();
    boolean failed =
        event.request().probes()
            ? OperationHistoryWriter.isProbeFailure(result.exitCode())
            : !OperationHistoryWriter.isExpectedResult(event.key().targetRc(), result);
    String text = DecisionCauses.of(event.request(), result);
    return failed && !wasRejected(result) ? Trigger.urgent(text) : Trigger.routine(text);
  }

  /** Handles an action whose result did not arrive in time. */
  void handleTimeout(ControllerTimer timer, Step step) {
    InFlight running = controller.transitions().find(timer.number(), timer.action());
    if (running == null) {
      return;
    }
    GraphAction action = running.action();
    if (action.isFencing()) {
      // The devices may have longer timeouts. The next request shares the pending fencing.
      running.run().fail(action.id());
      controller.requestDecision(
          Trigger.urgent("fencing of " + action.node() + " is still pending"));
    } else {
      OperationResult timedOut =
          OperationResult.failed(
              ExitCode.ERROR, ExecutionStatus.TIMEOUT, "no response from " + action.receiver());
      TransitionKey key =
          controller.key(running.transition(), action.id(), action.expectedExitCode());
      OperationRequest request = ActionRequestFactory.operation(action);
      handleResult(running, new OperationFinished(key, action.receiver(), request, timedOut), step);
      controller.actionEnded(running);
    }
  }

  /** Fails all in-flight actions on a node, because their results will never arrive. */
  void abandon(String node) {
    failedFencings.remove(node);
    controller.interruptMigrations(node::equals);
    for (Transition transition : controller.transitions().all()) {
      for (GraphAction action : transition.run().underWay()) {
        if (action.isResourceOperation()
            && (node.equals(action.node()) || node.equals(action.receiver()))) {
          transition.run().fail(action.id());
          controller.actionEnded(new InFlight(transition, action));
        }
      }
    }
  }

  void handleFencing(FencingFinished event, Step step) {
    String target = event.request().target();
    if (event.result().mayHaveActed()
        && !event.request().unfences()
        && cib.doubtUnfencing(target)) {
      // The starts that have waited for this fencing must now wait for an unfencing.
      controller.requestDecision(Trigger.urgent("a failed fencing may have cut off " + target));
    }
    InFlight running = controller.actionInFlight(event.key());
    if (running == null) {
      handleExternalFencing(event);
      return;
    }
    if (event.result().succeeded()) {
      failedFencings.remove(running.action().node());
      recordFencing(running.action(), step);
      running.run().confirm(running.action().id());
      controller.actionEnded(running);
    } else if (event.result().equals(FencingResult.withdrawn())) {
      running.run().fail(running.action().id());
      controller.actionEnded(running);
    } else {
      fencingFailed(running, event.result(), step);
    }
  }

  private void handleExternalFencing(FencingFinished event) {
    if (event.confirmsTargetDown()) {
      String target = event.request().target();
      abandon(target);
      controller.history().nodeFenced(target);
      markFenced(cib.nodeState(target));
      controller.abortAndDecide(Trigger.urgent(target + " was fenced"));
    }
  }

  private void recordFencing(GraphAction action, Step step) {
    if (unfences(action)) {
      String node = action.node();
      if (cib.hasJoined(node)) { // Any other node is unfenced when it joins.
        if (cib.hasUnfencingFailed(node)) {
          controller.requestDecision(Trigger.routine(node + " was unfenced"));
        }
        cib.markUnfenced(node, step.nowSeconds());
        cib.setAttribute(node, "#digests-all", action.meta().get("digests_all"));
        cib.setAttribute(node, "#digests-secure", action.meta().get("digests_secure"));
      }
      return;
    }
    if (controller.transitions().awaitsInherited()) {
      controller.requestDecision(Trigger.urgent(action.node() + " was fenced"));
    }
    abandon(action.node());
    controller.history().nodeFenced(action.node());

    markFenced(cib.status().nodeState(action.node(), action.nodeId()));
    action.downed().forEach(id -> cib.stateWithId(id).ifPresent(this::markFenced));
  }

  private void markFenced(NodeState node) {
    controller.obligations().fenced(node, controller.decision());
    cib.markNodeDown(node);
  }

  private static boolean unfences(GraphAction fencing) {
    return "on".equals(fencing.meta().get("stonith_action"));
  }

  private void fencingFailed(InFlight running, FencingResult result, Step step) {
    GraphAction action = running.action();
    int attempts = failedFencings.merge(action.node(), 1, Integer::sum);

    String ended = result.wasCanceled() ? " canceled: " : " failed: ";
    String text = "fencing of " + action.node() + ended + result.reason();
    if (unfences(action)
        && result.outcome() != FencingResult.Outcome.HELD
        && cib.hasJoined(action.node())
        && !cib.hasUnfencingFailed(action.node())) {
      cib.markUnfencingFailed(action.node());
      controller.requestDecision(Trigger.urgent(text));
    }
    if (result.wasCanceled()) {
      running.run().fail(action.id());
      controller.requestDecision(Trigger.urgent(text));
      return;
    }
    // The next decision comes later, so aborting would leave unrelated work, such as a stop,
    // unfinished.
    running.run().giveUp(action.id());
    boolean current = controller.isCurrent(running.transition());
    if (result.outcome() == FencingResult.Outcome.HELD) {
      if (!current) {
        controller.requestDecision(Trigger.FENCING_ABANDONED);
      }
      step.add(new Effect.Note(text + "; it is not retried until the next decision"));
      return;
    }
    if (attempts == 1) {
      step.add(new Effect.Note(text + "; it is retried until it succeeds"));
    }
    if (!current) {
      // A later decision has held actions back for this fencing, so they do not wait for the
      // back-off.
      controller.scheduleFencingRetry(MIN_FENCING_PAUSE_MS, Trigger.FENCING_ABANDONED, step);
      return;
    }
    long tookMs =
        step.nowMs() - running.transition().dispatchedMs().getOrDefault(action.id(), step.nowMs());
    long delayMs = controller.settings().fencingRetryMs(attempts) - Math.max(0, tookMs);
    controller.scheduleFencingRetry(
        Math.max(MIN_FENCING_PAUSE_MS, delayMs), Trigger.FENCING_RETRY, step);
  }
}

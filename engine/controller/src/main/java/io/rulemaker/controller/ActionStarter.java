package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.ControllerTimer.Kind;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Effect.SetTimer;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.scheduler.status.FencingLimit;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;

/** Starts the actions of a transition (L-13) by dispatching them or by updating the CIB. */
final class ActionStarter {
  private final Controller controller;
  private final WorkingCib cib;
  private final long term;
  private final Transition transition;

  ActionStarter(Controller controller, Transition transition) {
    this.transition = transition;
    this.controller = controller;
    this.cib = controller.working();
    this.term = controller.identity().term();
  }

  /** Starts all actions that are ready. */
  void startReady(Step step) {
    for (List<GraphAction> ready = transition.run().begin();
        !ready.isEmpty();
        ready = transition.run().begin()) {
      ready.forEach(action -> start(action, step));
    }
  }

  /** Starts an action, and confirms it immediately if it needs no response. */
  private void start(GraphAction action, Step step) {
    if (action.isPseudo()) {
      if (action.is(Task.MAINTENANCE_NODES)) {
        recordMaintenance(action);
      }
      return;
    }
    if (action.isResourceOperation()) {
      if (action.is(Task.NOTIFY) && !cib.hasJoined(action.receiver())) {
        // Fail the notification at once, because a lost node would never respond. This case arises
        // because an aborted transition still sends its notifications.
        transition.run().fail(action.id());
      } else {
        perform(action, step);
      }
      return;
    }
    if (action.isFencing()) {
      fence(action, step);
      return;
    }
    switch (action.type()) {
      case DO_SHUTDOWN -> {
        if (cib.hasJoined(action.node())) { // An awaited executor may be running unknown resources.
          controller.allowToLeave(action.node());
        }
      }
      case CLEAR_FAILCOUNT -> clearFailures(action);
      case LRM_DELETE -> cib.status().removeResourceHistory(state(action), action.primitive().id());
      default -> step.add(new Effect.Note("skipped unknown action '" + action.key() + "'"));
    }
    transition.run().confirm(action.id());
  }

  private void perform(GraphAction action, Step step) {
    TransitionKey key = controller.key(transition, action.id(), action.expectedExitCode());
    OperationRequest request = ActionRequestFactory.operation(action);
    long longestMs = controller.longestTimeoutMs(request.resource());
    if (cib.isExecutor(action.node()) && longestMs > request.timeoutMs()) {
      request = request.withLongestTimeout(longestMs);
    }
    boolean deactivates = action.is(Task.STOP) || action.is(Task.DEMOTE);
    if (deactivates && !cib.isConfigured(request.resource())) {
      request = request.withoutDefinition();
    }
    transition.records().recordPending(action, key, step.nowSeconds());
    controller.obligations().dispatched(action, transition);
    step.add(new PerformOperation(key, term, action.receiver(), request));
    if ("true".equals(action.meta().get("op_no_wait"))) {
      transition.run().confirm(action.id());
    } else {
      // A node confirms a delayed recurring operation at once.
      long delayMs = request.recurring() ? 0 : request.startDelayMs();
      // The action may wait for a running operation of its resource, and a stop that timed out
      // would get a healthy node fenced. The default timeout is covered by cluster-delay (L-14).
      long queueMs = longestMs - OperationRequest.DEFAULT_TIMEOUT_MS;
      expectResponse(action, delayMs + queueMs + request.timeoutMs(), step);
    }
  }

  private void fence(GraphAction action, Step step) {
    // The controller does not know the voters, so it allows for the longer wait.
    long watchdogMs =
        controller.watchdogMs(controller.watchdogPromise(action.node()).orElse(null), false);
    FencingRequest request =
        ActionRequestFactory.fencing(action, controller.fencingTimeoutMs(), watchdogMs);
    if (!request.unfences()) {
      controller
          .history()
          .fencingBegan(action.node(), action.meta().containsKey(FencingLimit.DEMANDED));
    }
    step.add(new FenceNode(controller.key(transition, action.id(), 0), term, request));
    expectResponse(action, request.timeoutMs(), step);
  }

  private void expectResponse(GraphAction action, long timeoutMs, Step step) {
    transition.dispatchedMs().put(action.id(), step.nowMs());
    ControllerTimer timer =
        new ControllerTimer(Kind.ACTION, term, transition.number(), action.id());
    step.add(new SetTimer(timer, timeoutMs + controller.settings().clusterDelayMs()));
  }

  /**
   * Clears the failures of a resource on a node. If there were any, requests a new decision,
   * because the current decision was based on those failures.
   */
  private void clearFailures(GraphAction action) {
    String resource = action.primitive().id();
    cib.status()
        .histories(state(action), resource)
        .forEach(OperationHistory::markEntriesBeforeFailure);
    boolean failed = FailCountAttributes.forget(cib.status(), state(action), resource);
    cib.statusChanged();
    if (failed) {
      controller.abortAndDecide(
          Trigger.routine(resource + ": failure on " + action.node() + " was cleared"));
    }
  }

  private void recordMaintenance(GraphAction action) {
    action.maintenance().forEach((id, on) -> cib.status().nodeState(id, id).setMaintenance(on));
    cib.statusChanged();
  }

  private NodeState state(GraphAction action) {
    return cib.status().nodeState(action.node(), action.nodeId());
  }
}

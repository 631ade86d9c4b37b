package io.rulemaker.engine.control;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.ControllerTimer.Kind;
import io.rulemaker.engine.control.Effect.FenceNode;
import io.rulemaker.engine.control.Effect.PerformOperation;
import io.rulemaker.engine.control.Effect.SetTimer;
import io.rulemaker.engine.port.FencingRequest;
import io.rulemaker.engine.port.OperationRequest;
import io.rulemaker.engine.port.TransitionKey;
import io.rulemaker.engine.transition.GraphAction;
import io.rulemaker.engine.value.Task;
import java.util.Objects;

/** Begins the actions of a transition (L-13), by orders to executors and fencers, or in the CIB. */
final class ActionStarter {
  private final Controller controller;

  ActionStarter(Controller controller) {
    this.controller = controller;
  }

  /** Begins an action, and confirms it at once if it needs no answer. */
  void start(GraphAction action, Step step) {
    if (action.isPseudo()) {
      if (action.is(Task.MAINTENANCE_NODES)) {
        recordMaintenance(action);
      }
      return;
    }
    if (action.isResourceOperation()) {
      if (isTooLate(action)) {
        controller.transition().confirm(action.id());
      } else if (action.is(Task.NOTIFY) && !cib().isMember(action.executor())) {
        // An aborted transition still sends its notifications; a lost node would never answer.
        controller.transition().fail(action.id());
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
      case DO_SHUTDOWN -> controller.mayLeave(action.node());
      case CLEAR_FAILCOUNT -> clearFailures(action);
      case LRM_DELETE -> cib().status().forgetResource(state(action), action.primitive().id());
      default ->
          step.wants(new Effect.Note("action [" + action.key() + "] is unknown and was skipped"));
    }
    controller.transition().confirm(action.id());
  }

  /**
   * Whether an order to forget a history comes too late, because the resource has run under the
   * present agent since. Instances of a clone share a name: after their agent changed, each of them
   * has the histories on all nodes forgotten, where another one may have started since.
   */
  private boolean isTooLate(GraphAction action) {
    GraphAction.Instance now = action.primitive();
    return action.is(Task.DELETE)
        && cib().isConfigured(now.id())
        && cib().status().histories(state(action), now.id()).stream()
            .anyMatch(
                history ->
                    Objects.equals(now.agentClass(), history.get("class"))
                        && Objects.equals(now.provider(), history.get("provider"))
                        && Objects.equals(now.type(), history.get("type")));
  }

  private void perform(GraphAction action, Step step) {
    TransitionKey key = controller.key(action.id(), action.expectedExitCode());
    OperationRequest request = Requests.operation(action);
    controller.records().begun(action, key, step.nowSeconds());
    step.wants(
        new PerformOperation(key, controller.identity().epoch(), action.executor(), request));
    if (waitsForNoAnswer(action)) {
      controller.transition().confirm(action.id());
      return;
    }
    expectAnswer(action, request.timeoutMs() + request.startDelayMs(), step);
  }

  private static boolean waitsForNoAnswer(GraphAction action) {
    return "true".equals(action.meta().get("op_no_wait"));
  }

  private void fence(GraphAction action, Step step) {
    FencingRequest request =
        Requests.fencing(
            action, controller.settings().fencingTimeoutMs(), controller.watchdogMs(action.node()));
    step.wants(
        new FenceNode(controller.key(action.id(), 0), controller.identity().epoch(), request));
    expectAnswer(action, request.timeoutMs(), step);
  }

  private void expectAnswer(GraphAction action, long timeoutMs, Step step) {
    long number = controller.transitions();
    step.wants(
        new SetTimer(
            new ControllerTimer(Kind.ACTION, controller.identity().epoch(), number, action.id()),
            timeoutMs + controller.settings().clusterDelayMs()));
  }

  /**
   * Forgets the failures of a resource on a node. The present decision still counted them, so that
   * a new one is needed if any were recorded.
   */
  private void clearFailures(GraphAction action) {
    String resource = action.primitive().id();
    boolean failed = FailCountAttributes.forget(cib().status(), state(action), resource);
    cib().statusChanged();
    if (failed) {
      controller.happened(resource + ": its failure on " + action.node() + " is cleared");
    }
  }

  private void recordMaintenance(GraphAction action) {
    action
        .maintenance()
        .forEach(
            (id, on) ->
                cib().status().nodeState(id, id).set("node_in_maintenance", on ? "1" : "0"));
    cib().statusChanged();
  }

  private Element state(GraphAction action) {
    return cib().status().nodeState(action.node(), action.nodeId());
  }

  private WorkingCib cib() {
    return controller.working();
  }
}

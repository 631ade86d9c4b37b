package io.rulemaker.controller;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.scheduler.transition.GraphAction;

/** Converts transition graph actions to requests for executors and fencers. */
final class ActionRequestFactory {
  private ActionRequestFactory() {}

  /** Returns the request for a resource operation of a graph. */
  static OperationRequest operation(GraphAction action) {
    GraphAction.Instance primitive = action.primitive();
    return new OperationRequest(
        primitive.id(),
        new AgentId(primitive.agentClass(), primitive.provider(), primitive.type()),
        action.task(),
        action.intervalMs(),
        action.node(),
        action.parameters(),
        action.meta(),
        timeoutMs(action),
        action.metaNumber("start_delay", 0));
  }

  /** Returns the timeout of an action, in ms. */
  static long timeoutMs(GraphAction action) {
    return action.metaNumber("timeout", OperationRequest.DEFAULT_TIMEOUT_MS);
  }

  /**
   * Returns the request for a fencing action of a graph (L-18).
   *
   * @param fencingTimeoutMs the {@code fencing-timeout} option, in ms
   */
  static FencingRequest fencing(GraphAction action, long fencingTimeoutMs, long watchdogMs) {
    long delayMs = 1000 * action.metaNumber("priority_fencing_delay", 0);
    return new FencingRequest(
        action.node(),
        action.meta().get("stonith_action"),
        fencingTimeoutMs + delayMs + watchdogMs,
        delayMs,
        watchdogMs);
  }
}

package io.rulemaker.controller;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.scheduler.transition.GraphAction;

/** Converts transition graph actions to operation and fencing requests. */
final class ActionRequestFactory {
  private ActionRequestFactory() {}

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
        action.metaNumber("timeout", OperationRequest.DEFAULT_TIMEOUT_MS),
        action.metaNumber("start_delay", 0));
  }

  /**
   * Returns the request for a fencing action. Its timeout is the sum of the {@code stonith-timeout}
   * option, the priority delay and the watchdog wait (L-18).
   */
  static FencingRequest fencing(GraphAction action, long fencingTimeoutMs, long watchdogMs) {
    long delayMs = 1000 * action.metaNumber("priority_fencing_delay", 0);
    return new FencingRequest(
        action.node(),
        requireNonNull(action.meta().get("stonith_action")),
        fencingTimeoutMs + delayMs + watchdogMs,
        delayMs,
        watchdogMs);
  }
}

package io.rulemaker.simulator;

import io.rulemaker.controller.port.OperationRequest;

/**
 * A fault injected into a resource agent.
 *
 * @param resource the affected resource; instances of a clone share its name
 * @param node the affected node, or null for all nodes
 * @param task the operation; {@code monitor} means recurring monitors, {@code probe} non-recurring
 *     ones
 * @param reason the exit reason; may be empty
 * @param times the number of occurrences; negative for unlimited
 */
public record AgentFault(
    String resource,
    String node,
    String task,
    int exitCode,
    boolean hangs,
    String reason,
    int times) {

  boolean matches(OperationRequest request) {
    return ActualState.isInstanceOfResource(resource, request.resource())
        && (node == null || node.equals(request.node()))
        && task.equals(request.probes() ? "probe" : request.task());
  }

  AgentFault withOneFewer() {
    return new AgentFault(resource, node, task, exitCode, hangs, reason, times - 1);
  }
}

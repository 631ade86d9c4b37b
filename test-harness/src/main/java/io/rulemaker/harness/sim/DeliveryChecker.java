package io.rulemaker.harness.sim;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a node runs an action at most once, one at a time for each resource, and not too
 * late.
 */
final class DeliveryChecker implements Watcher {
  private final VirtualCluster cluster;

  /** Until when each dispatched action may end the idle time of a member with a watchdog, in ms. */
  private final IdentityHashMap<Effect.PerformOperation, Long> deadlinesMs =
      new IdentityHashMap<>();

  private final IdentityHashMap<Effect.PerformOperation, SimulatedService> receivers =
      new IdentityHashMap<>();

  /** The services that have promised a reset, which they postpone while they run no resource. */
  private final Set<SimulatedService> promised = new HashSet<>();

  /** The service whose agent is running, by node and resource. */
  private final Map<List<String>, SimulatedService> callers = new HashMap<>();

  DeliveryChecker(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    if (message instanceof Effect.PerformOperation action) {
      // Two leases, plus 1% for the drift of the receiver's clock.
      deadlinesMs.put(
          action, cluster.time().nowMs() + service.lossDetection().leaseMs() * 202 / 100);
    } else if (message instanceof MemberMessage.HeartbeatResponse response) {
      if (response.watchdogMs() > 0 && !response.migrationTarget()) {
        promised.add(service);
      } else {
        promised.remove(service);
      }
    }
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    SimulatedService service = cluster.machine(action.node()).service();
    if (receivers.put(action, service) == service) {
      throw violation(service, action.request(), "twice");
    }
    if (action.request().type().isActivating()
        && promised.contains(service)
        && cluster.time().nowMs() > deadlinesMs.getOrDefault(action, Long.MAX_VALUE)) {
      throw violation(service, action.request(), "later than the watchdog wait allows for");
    }
  }

  @Override
  public void called(String node, OperationRequest request) {
    SimulatedService service = cluster.machine(node).service();
    if (callers.put(List.of(node, request.resource()), service) == service) {
      throw violation(service, request, "during another operation on that resource");
    }
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    callers.remove(List.of(node, request.resource()));
  }

  private static InvariantViolation violation(
      SimulatedService service, OperationRequest request, String how) {
    return new InvariantViolation(service.instance() + " accepted " + request.key() + " " + how);
  }
}

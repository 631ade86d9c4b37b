package io.rulemaker.harness.sim;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.fencing.watchdog.WatchdogState;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.status.StatusReplica;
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

  /** The latest time until which a leader can have given each member standing, in ms. */
  private final Map<String, Long> standingUntilMs = new HashMap<>();

  /** The targets of live migrations that have stored a reservation, each with its resource. */
  private final Set<List<String>> reservations = new HashSet<>();

  private final IdentityHashMap<Effect.PerformOperation, SimulatedService> receivers =
      new IdentityHashMap<>();

  /** The services that have promised a reset, which they postpone while they run no resource. */
  private final Set<SimulatedService> promised = new HashSet<>();

  /** The instances whose stop a leader has published, so that no later leader fences them. */
  private final Set<String> stopped = new HashSet<>();

  /** The service whose agent is running, by node and resource. */
  private final Map<List<String>, SimulatedService> callers = new HashMap<>();

  DeliveryChecker(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    if (message instanceof Effect.PerformOperation action) {
      checkReserved(service, action.request());
    } else if (message instanceof MemberMessage.Heartbeat heartbeat && heartbeat.quorate()) {
      // Two leases, plus 1% for the drift of the receiver's clock.
      long untilMs = cluster.time().nowMs() + heartbeat.lossDetection().leaseMs() * 202 / 100;
      heartbeat.followers().forEach(node -> standingUntilMs.merge(node, untilMs, Math::max));
    } else if (message instanceof MemberMessage.StatusUpdate update && update.root() != null) {
      stopped.addAll(List.of(update.root().get(StatusReplica.STOPS, "").split(" ")));
    } else if (message instanceof MemberMessage.HeartbeatResponse response) {
      if (response.watchdogMs() > 0) {
        promised.add(service);
      } else {
        promised.remove(service);
      }
    }
  }

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.LocalEvent local
        && local.event() instanceof Event.OperationFinished end
        && end.request().reserves()) {
      cluster
          .machine(node)
          .started()
          .load()
          .forEach(held -> reservations.add(List.of(node, held.hold().resource())));
    }
  }

  private void checkReserved(SimulatedService leader, OperationRequest request) {
    String target = request.migrationTarget();
    if (target != null && !reservations.remove(List.of(target, request.resource()))) {
      throw new InvariantViolation(
          "%s dispatched %s before %s had reserved the resource"
              .formatted(leader.instance(), request.key(), target));
    }
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    SimulatedService service = cluster.machine(action.node()).service();
    if (receivers.put(action, service) == service) {
      throw violation(service, action.request(), "twice");
    }
    if (action.request().activates() && stopped.contains(service.instance())) {
      throw violation(service, action.request(), "after a leader had published its stop");
    }
    if (action.request().activates()
        && promised.contains(service)
        && !(service.leads() && RunQueries.claimsQuorum(service))
        && service
            .machine()
            .watchdog()
            .load()
            .filter(state -> state.feedUntilMs() != WatchdogState.NO_DEADLINE)
            .isPresent()
        && cluster.time().nowMs() > standingUntilMs.getOrDefault(service.node(), 0L)) {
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

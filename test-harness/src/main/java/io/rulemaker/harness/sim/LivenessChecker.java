package io.rulemaker.harness.sim;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedNetwork;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks liveness by observing the actual resources, without querying any member: no outage may
 * exceed a time limit, and no healthy member may be fenced, reset or have a resource stopped.
 */
final class LivenessChecker implements Watcher {
  private static final long SAMPLE_INTERVAL_MS = 1_000;

  private final VirtualCluster cluster;
  private final List<SimulatedMachine> core;
  private final List<String> resources;
  private final long maxOutageMs;

  /** The limit of each outage, which begins when the resource was last available. */
  private final Map<String, Deadline> deadlines = new HashMap<>();

  private final List<HostFault> faults = new ArrayList<>();
  private boolean forbidsDisruption;

  /**
   * Creates a checker.
   *
   * @param core the healthy nodes, whose members form a quorum
   * @param resources the primitives that must run
   * @param maxOutageMs the longest acceptable outage of a resource
   */
  LivenessChecker(
      VirtualCluster cluster,
      List<SimulatedMachine> core,
      List<String> resources,
      long maxOutageMs) {
    this.cluster = cluster;
    this.core = core;
    this.resources = resources;
    this.maxOutageMs = maxOutageMs;
    resources.forEach(resource -> deadlines.put(resource, new Deadline(cluster, maxOutageMs)));
  }

  /** From now on, treats a power-off or resource stop on a healthy member as a violation. */
  void forbidDisruption() {
    forbidsDisruption = true;
  }

  void recordInjectedFault(HostFault fault) {
    faults.add(fault);
  }

  /**
   * Runs the cluster for a time in ms, plus the time that a slow fence device takes.
   *
   * @throws InvariantViolation if a guarantee is violated
   */
  void observe(long ms) {
    Deadline end = new Deadline(cluster, ms);
    for (long passedMs = 0; passedMs < end.limitMs(); passedMs += SAMPLE_INTERVAL_MS) {
      cluster.pass(SAMPLE_INTERVAL_MS);
      resources.forEach(this::checkAvailable);
    }
  }

  private void checkAvailable(String resource) {
    if (cluster.actualState().nodesOf(resource).stream().anyMatch(this::isReachable)) {
      deadlines.put(resource, new Deadline(cluster, maxOutageMs));
    } else if (deadlines.get(resource).hasPassed()) {
      throw new InvariantViolation(
          "%s has been unavailable for more than %d s although a quorum is healthy"
              .formatted(resource, deadlines.get(resource).limitMs() / 1000));
    }
  }

  /** Returns whether a host is not frozen and is connected to at least one healthy member. */
  private boolean isReachable(String host) {
    return !cluster.machine(host).isFrozen()
        && core.stream().anyMatch(healthy -> areConnected(healthy.name(), host));
  }

  /**
   * Lifts {@link #forbidDisruption} once a network fault gives the leader a valid reason to drop or
   * fence a healthy member, because the remaining healthy members may then lack quorum.
   */
  @Override
  public void sent(SimulatedService leader, Message message) {
    if (message instanceof MemberMessage.Heartbeat beat && beat.quorate()) {
      forbidsDisruption &=
          core.stream()
              .map(SimulatedMachine::name)
              .filter(member -> !beat.followers().contains(member))
              .noneMatch(
                  member ->
                      faults.stream().anyMatch(fault -> fault.breaksPath(leader.node(), member)));
    } else if (message instanceof Effect.FenceNode action) {
      String target = action.request().target();
      if (core.contains(cluster.machine(target))
          && faults.stream().anyMatch(fault -> fault.justifiesFencing(target, leader.node()))) {
        forbidsDisruption = false;
      }
    }
  }

  @Override
  public void poweredOff(String node) {
    handleDisruption(node, "was fenced or reset");
  }

  @Override
  public void called(String node, OperationRequest request) {
    if (!cluster.fences()
        && !request.meta().containsKey("clone_max")
        && request.task().equals("start")
        && cluster.actualState().nodesOf(request.resource()).stream()
            .anyMatch(other -> !other.equals(node))) {
      // This start creates a second active instance. Recovery stops both instances, so a stop on a
      // healthy member is no longer a violation.
      forbidsDisruption = false;
    }
    if (request.task().equals("stop") && resources.contains(request.resource())) {
      handleDisruption(node, "stopped " + request.resource());
    }
  }

  private void handleDisruption(String node, String what) {
    if (forbidsDisruption && core.contains(cluster.machine(node))) {
      throw new InvariantViolation(
          node + " " + what + " although it is a healthy member of a healthy quorum");
    }
  }

  /** Returns whether two machines can exchange messages in both directions. */
  private boolean areConnected(String one, String other) {
    SimulatedNetwork network = cluster.network();
    return one.equals(other) || !(network.isCut(one, other) || network.isCut(other, one));
  }
}

package io.rulemaker.scenarios.invariant;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Invariant.MaxDowntime;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Measures the outages of a resource. A resource is up while each of its primitives runs on some
 * node, in the promoted role if it is promotable. Measurement begins when the cluster has started,
 * and is suspended while the resource is disabled or unmanaged.
 */
final class DowntimeMeter implements Watcher {
  private static final long UP = -1;

  private record Instance(String node, String primitive) {}

  private final MaxDowntime invariant;
  private final VirtualCluster cluster;

  /** The instances that are being started or promoted, and so do not serve clients yet. */
  private final Set<Instance> starting = new HashSet<>();

  private List<String> primitives = List.of();
  private Set<String> wanted = Set.of();
  private long downSinceMs = UP;
  private long longestMs;

  DowntimeMeter(MaxDowntime invariant, VirtualCluster cluster) {
    this.invariant = invariant;
    this.cluster = cluster;
  }

  @Override
  public void called(String node, OperationRequest request) {
    if (request.is(Task.START) || request.is(Task.PROMOTE)) {
      starting.add(instance(node, request));
    }
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    starting.remove(instance(node, request));
    sample();
  }

  @Override
  public void poweredOff(String node) {
    starting.removeIf(instance -> instance.node().equals(node));
    sample();
  }

  private static Instance instance(String node, OperationRequest request) {
    return new Instance(node, InstanceIds.stripInstanceNumber(request.resource()));
  }

  /** Records whether the resource is up now. */
  void sample() {
    long nowMs = cluster.time().nowMs();
    if (downSinceMs != UP) {
      longestMs = Math.max(longestMs, nowMs - downSinceMs);
    }
    if (primitives.stream().allMatch(this::isUp)) {
      downSinceMs = UP;
    } else if (downSinceMs == UP) {
      downSinceMs = nowMs;
    }
  }

  private boolean isUp(String primitive) {
    Set<String> nodes =
        wanted.contains(ServiceLocations.promoted(primitive))
            ? cluster.actualState().promotedNodesOf(primitive)
            : cluster.actualState().nodesOf(primitive);
    return nodes.stream().anyMatch(node -> !starting.contains(new Instance(node, primitive)));
  }

  /** Checks the outages since the previous call, including one that has not ended. */
  Optional<Check> check(ConvergedState state) {
    wanted = ServiceLocations.wanted(state.observed());
    primitives = CibQueries.primitives(state.observed().cib, invariant.resource());
    boolean suspended = !wanted.containsAll(primitives);
    primitives = suspended ? List.of() : primitives;
    sample();
    long downMs = longestMs;
    longestMs = 0;
    if (suspended || downMs <= invariant.limitMs()) {
      return Optional.empty();
    }
    String resource = invariant.resource();
    return Optional.of(
        Check.failed(
            invariant.source().line(),
            resource + " is never down for more than " + seconds(invariant.limitMs()),
            resource
                + (downSinceMs == UP ? " was down for " : " is still down after ")
                + seconds(downMs)));
  }

  private static String seconds(long ms) {
    return BigDecimal.valueOf(ms, 3).stripTrailingZeros().toPlainString() + " s";
  }
}

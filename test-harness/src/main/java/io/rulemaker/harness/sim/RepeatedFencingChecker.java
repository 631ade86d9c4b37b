package io.rulemaker.harness.sim;

import io.rulemaker.controller.Effect;
import io.rulemaker.simulator.FenceCall;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that one failure causes one fencing: after a device has confirmed a fencing, it receives
 * no further command for that node until there is a new failure.
 *
 * <p>A command that failed, timed out or lost its fencer is not confirmed, so it may be retried. A
 * leader that did not receive the confirmation itself may repeat the fencing once for each failure
 * in the cluster.
 */
final class RepeatedFencingChecker implements Watcher {
  private final VirtualCluster cluster;
  private final NodeFailures failures;

  /** The last request that each fencer has received for each target. */
  private final Map<Route, Request> requests = new HashMap<>();

  /** The commands that have not been confirmed, with the request that caused them. */
  private final Map<FenceCall, Request> unconfirmed = new HashMap<>();

  private final Map<String, Confirmation> lastConfirmations = new HashMap<>();

  /** When each node's fencing was last repeated by a leader without its result, in ms. */
  private final Map<String, Long> repeatedMs = new HashMap<>();

  private record Route(String fencer, String target) {}

  private record Request(String fencer, long term, long atMs) {}

  /**
   * A confirmed fencing. {@code reachedLeader} is false if the fencer has to forward the result.
   */
  private record Confirmation(Request request, long atMs, boolean reachedLeader) {}

  RepeatedFencingChecker(VirtualCluster cluster, NodeFailures failures) {
    this.cluster = cluster;
    this.failures = failures;
  }

  /** Begins to check a cluster. */
  static void watch(VirtualCluster cluster) {
    NodeFailures failures = new NodeFailures(cluster);
    cluster.watch(failures);
    cluster.watch(new RepeatedFencingChecker(cluster, failures));
  }

  @Override
  public void fencing(SimulatedService fencer, Effect.FenceNode action) {
    if (!action.request().unfences()) {
      requests.put(
          new Route(fencer.node(), action.request().target()),
          new Request(fencer.node(), action.term(), cluster.time().nowMs()));
    }
  }

  @Override
  public void deviceCalled(FenceCall call) {
    Request request = requests.get(new Route(call.fencer().node(), call.target()));
    unconfirmed.put(call, request);
    Confirmation earlier = lastConfirmations.get(call.target());
    if (earlier != null && request.atMs() >= earlier.atMs()) {
      checkRepetition(call.target(), earlier, request);
    }
  }

  @Override
  public void deviceConfirmed(FenceCall call) {
    Request request = unconfirmed.remove(call);
    if (request != null) {
      lastConfirmations.put(
          call.target(), new Confirmation(request, cluster.time().nowMs(), call.fencer().leads()));
    }
  }

  private void checkRepetition(String target, Confirmation earlier, Request request) {
    long sinceMs = earlier.request().atMs();
    if (failures.hasFailedSince(target, sinceMs)
        || failures.hasFailedSince(earlier.request().fencer(), sinceMs)
        || failures.hasFailedSince(request.fencer(), sinceMs)) {
      repeatedMs.remove(target);
      lastConfirmations.remove(target);
      return;
    }
    boolean knowsResult = earlier.reachedLeader() && earlier.request().term() == request.term();
    Long lastRepeatedMs = repeatedMs.put(target, request.atMs());
    if (knowsResult || (lastRepeatedMs != null && !failures.anyHasFailedSince(lastRepeatedMs))) {
      String problem =
          "%s fenced %s again without a new failure, %d s after the device had confirmed its fencing"
              .formatted(request.fencer(), target, (request.atMs() - earlier.atMs()) / 1000);
      // The fencer would report an exception in its agent call as a failed fencing.
      cluster
          .time()
          .after(
              0,
              () -> {
                throw new InvariantViolation(problem);
              });
    }
    lastConfirmations.remove(target);
  }
}

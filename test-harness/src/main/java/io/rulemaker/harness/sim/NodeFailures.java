package io.rulemaker.harness.sim;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.simulator.FenceCall;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Records when each node last had a failure that a fence device did not cause: a fault of its host,
 * service, disk, links or agents. An operator's change counts for all nodes, because it can request
 * a fencing.
 */
final class NodeFailures implements Watcher {
  /** No injected fault is shorter than this, in ms. */
  private static final long SAMPLE_INTERVAL_MS = 50;

  private final VirtualCluster cluster;
  private final Map<String, Long> lastFailureMs = new HashMap<>();
  private Optional<String> beingSwitched = Optional.empty();
  private long nextSampleMs;

  NodeFailures(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns whether a node has had a failure at or after a time in ms. */
  boolean hasFailedSince(String node, long sinceMs) {
    return lastFailureMs.getOrDefault(node, Long.MIN_VALUE) >= sinceMs;
  }

  /** Returns whether any node has had a failure at or after a time in ms. */
  boolean anyHasFailedSince(long sinceMs) {
    return lastFailureMs.values().stream().anyMatch(atMs -> atMs >= sinceMs);
  }

  @Override
  public void deviceActing(FenceCall call) {
    beingSwitched = Optional.of(call.target());
  }

  @Override
  public void poweredOff(String node) {
    if (!beingSwitched.equals(Optional.of(node))) {
      record(node);
    }
  }

  @Override
  public void killed(String node) {
    record(node);
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    boolean expected =
        request.probes()
            ? ExitCode.isConclusive(result.exitCode())
            : request.is(Task.MONITOR)
                ? ExitCode.isHealthy(result.exitCode())
                : result.exitCode() == ExitCode.OK;
    if (!expected) {
      record(node);
    }
  }

  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.DecisionFailed) {
      record(node);
    } else if (mayRequestFencing(RunQueries.commandIn(input))) {
      cluster.all().forEach(machine -> record(machine.name()));
    }
  }

  /** A cleanup does not count, so that the operator's regular cleanups do not hide a loop. */
  private static boolean mayRequestFencing(Command command) {
    return command != null
        && !(command instanceof Command.Query || command instanceof Command.GetRecording)
        && !(command instanceof Command.SubmitEvent submit
            && submit.event() instanceof Event.HistoryCleared);
  }

  @Override
  public void check() {
    beingSwitched = Optional.empty();
    if (cluster.time().nowMs() >= nextSampleMs) {
      nextSampleMs = cluster.time().nowMs() + SAMPLE_INTERVAL_MS;
      for (SimulatedMachine machine : cluster.all()) {
        if (machine.isImpaired()) {
          record(machine.name());
        }
      }
    }
  }

  private void record(String node) {
    lastFailureMs.put(node, cluster.time().nowMs());
  }
}

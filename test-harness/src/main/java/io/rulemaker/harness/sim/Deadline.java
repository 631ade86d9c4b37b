package io.rulemaker.harness.sim;

import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.VirtualCluster;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A time limit in virtual time. It is extended by the time that a slow fence device has spent on
 * commands since the limit was set, and by nothing else.
 */
final class Deadline {
  /**
   * The commands for each node that extend a limit: one that times out, its retry, and a repetition
   * by a new leader. An endless series of fencings thus still exceeds the limit.
   */
  private static final int MAX_CALLS_PER_NODE = 3;

  private final VirtualCluster cluster;
  private final long timeoutMs;
  private final long beganMs;
  private final long earlierDelayMs;

  /** Sets a limit that begins now. */
  Deadline(VirtualCluster cluster, long timeoutMs) {
    this.cluster = cluster;
    this.timeoutMs = timeoutMs;
    this.beganMs = cluster.time().nowMs();
    this.earlierDelayMs = cluster.fencer().accumulatedDelayMs();
  }

  /**
   * Runs a cluster until a condition holds, and throws {@link InvariantViolation} after a timeout.
   */
  static void await(
      VirtualCluster cluster,
      long timeoutMs,
      BooleanSupplier condition,
      Supplier<String> violation) {
    if (!new Deadline(cluster, timeoutMs).runUntil(condition)) {
      throw new InvariantViolation(violation.get());
    }
  }

  /** Runs the cluster until a condition holds. Returns false if the limit passes first. */
  boolean runUntil(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      if (hasPassed()) {
        return false;
      }
      cluster.pass(1_000);
    }
    return true;
  }

  boolean hasPassed() {
    return cluster.time().nowMs() > beganMs + limitMs();
  }

  /** Returns the timeout with its extension so far, in ms. */
  long limitMs() {
    long maxExtensionMs =
        cluster.fencer().normalLatency().totalMs() * MAX_CALLS_PER_NODE * cluster.all().size();
    return timeoutMs
        + Math.min(maxExtensionMs, cluster.fencer().accumulatedDelayMs() - earlierDelayMs);
  }
}

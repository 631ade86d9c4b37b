package io.rulemaker.harness.sim;

import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.VirtualCluster;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits in virtual time. */
final class Deadlines {
  private Deadlines() {}

  /**
   * Runs a cluster until a condition holds, and throws {@link InvariantViolation} after a timeout.
   */
  static void await(
      VirtualCluster cluster,
      long timeoutMs,
      BooleanSupplier condition,
      Supplier<String> violation) {
    long deadlineMs = cluster.time().nowMs() + timeoutMs;
    while (!condition.getAsBoolean()) {
      if (cluster.time().nowMs() > deadlineMs) {
        throw new InvariantViolation(violation.get());
      }
      cluster.pass(1_000);
    }
  }
}

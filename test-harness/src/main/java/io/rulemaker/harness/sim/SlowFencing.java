package io.rulemaker.harness.sim;

import io.rulemaker.simulator.FenceLatency;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.VirtualCluster;

/** Draws slow fence devices, and hosts that boot faster than those devices confirm a fencing. */
final class SlowFencing {
  private static final int MIN_LATENCY_MS = 1_000;
  private static final int MAX_LATENCY_MS = 90_000;

  private SlowFencing() {}

  /**
   * Returns the latency of a run's device.
   *
   * @param slowPercent the chance of a slow device, unless the shape determines the speed
   */
  static FenceLatency draw(ClusterShape shape, int slowPercent, RandomChoices random) {
    if (!shape.hasSlowFenceDevice(slowPercent, random)) {
      return FenceLatency.NONE;
    }
    int totalMs = random.between(MIN_LATENCY_MS, MAX_LATENCY_MS);
    int confirmMs = random.percent(50) ? 0 : random.between(0, totalMs);
    return new FenceLatency(totalMs - confirmMs, confirmMs);
  }

  /** Returns whether a device without faults always confirms a fencing within a timeout in ms. */
  static boolean confirmsWithin(FenceLatency latency, long timeoutMs) {
    return RandomChoices.MAX_FENCING_MS + latency.totalMs() <= timeoutMs;
  }

  /** Gives the devices of a cluster a latency, and lets its hosts boot in at most half of it. */
  static void install(VirtualCluster cluster, FenceLatency latency) {
    if (latency.isSlow()) {
      cluster.fencer().setNormalLatency(latency);
      cluster.limitBootTime(latency.totalMs() / 2);
    }
  }
}

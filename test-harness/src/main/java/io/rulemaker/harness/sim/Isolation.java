package io.rulemaker.harness.sim;

import io.rulemaker.scenarios.virtual.SimulatedMachine;
import io.rulemaker.scenarios.virtual.VirtualCluster;

/** Disconnects one machine from all others. */
final class Isolation {
  private Isolation() {}

  /** Drops all messages from and to a machine for a period, in ms. */
  static void isolate(VirtualCluster cluster, SimulatedMachine machine, long forMs) {
    cluster.trace().tell("network", () -> machine.name() + " is isolated for " + forMs + " ms");
    for (SimulatedMachine other : cluster.all()) {
      if (other != machine) {
        cut(cluster, machine.name(), other.name(), forMs);
        cut(cluster, other.name(), machine.name(), forMs);
      }
    }
  }

  private static void cut(VirtualCluster cluster, String from, String to, long forMs) {
    cluster.network().cut(from, to);
    cluster.time().after(forMs, () -> cluster.network().heal(from, to));
  }
}

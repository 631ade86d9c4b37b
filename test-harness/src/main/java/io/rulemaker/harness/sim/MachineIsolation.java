package io.rulemaker.harness.sim;

import io.rulemaker.scenarios.virtual.SimulatedMachine;
import io.rulemaker.scenarios.virtual.VirtualCluster;

/** Disconnects one machine from all others. */
final class MachineIsolation {
  private MachineIsolation() {}

  /** Drops all messages from and to a machine for a period, in ms. */
  static void isolate(VirtualCluster cluster, SimulatedMachine machine, long forMs) {
    cluster.trace().log("network", () -> machine.name() + " is isolated for " + forMs + " ms");
    cluster.network().isolate(machine.name());
    cluster.time().after(forMs, () -> cluster.network().reconnect(machine.name()));
  }
}

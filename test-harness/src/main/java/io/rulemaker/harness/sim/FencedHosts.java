package io.rulemaker.harness.sim;

import io.rulemaker.membership.MemberOutput;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;

/** Reboots a host whose service has exited because it was fenced, as its log message requests. */
record FencedHosts(VirtualCluster cluster, RandomChoices random) implements Watcher {
  @Override
  public void left(String node, MemberOutput.Leave leave) {
    SimulatedMachine machine = cluster.machine(node);
    if (leave.fenced()) {
      machine.requireReboot();
      machine
          .power()
          .after(
              random.between(1_000, 20_000),
              () -> {
                machine.powerOff("rebooted by the operator");
                cluster.boot(machine);
              });
    }
  }
}

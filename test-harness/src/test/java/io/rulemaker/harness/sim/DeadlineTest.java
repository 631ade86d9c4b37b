package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.FenceLatency;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeadlineTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  @Test
  void growsOnlyByTimeThatSlowDeviceHasTaken() {
    VirtualCluster cluster =
        new VirtualCluster(
            QuorumCounter.Settings.majorityOf(Set.copyOf(MEMBERS)),
            PolicySet.builtIn(),
            SmallClusters.cib(1, MEMBERS, true),
            SimulationRun.START_MS,
            new RandomChoices.None(Timing.USUAL),
            null);
    cluster.fencer().setNormalLatency(new FenceLatency(20_000, 5_000));
    Deadline deadline = new Deadline(cluster, 100_000);
    cluster.all().forEach(cluster::boot);
    cluster.pass(60_000);
    assertEquals(100_000, deadline.limitMs());

    cluster.machine("n3").powerOff("power loss");
    cluster.pass(60_000);

    assertEquals(125_000, deadline.limitMs());
    assertEquals(100_000, new Deadline(cluster, 100_000).limitMs());
  }
}

package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that a self-fencing is attributed to the broker outage that caused it. */
class BrokerOutagesTest {
  private static final Timing TIMING = new Timing(100, 20, 500, 1_000, 2_000);
  private static final String CONFIGURATION =
      """
      node 1: n1
      primitive power stonith:fence_sim
      property no-quorum-policy=suicide
      """;

  @Test
  void waitsForSelfFencingThatTakesEffectAfterTheClusterHasConverged() throws CibException {
    Element cib = ClusterReader.parse(CONFIGURATION, "the test", ClusterReader.Status.NONE);
    RandomChoices fixed = new RandomChoices.None(TIMING);
    VirtualCluster cluster =
        new VirtualCluster(
            QuorumCounter.Settings.majorityOf(Set.of("n1")),
            PolicySet.builtIn(),
            cib,
            SimulationRun.START_MS,
            fixed,
            null);
    cluster.network().useBrokers();
    cluster.all().forEach(cluster::boot);
    cluster.pass(30_000);
    cluster.fencer().setExtraLatency(30_000);
    SimulatedOperator operator = new SimulatedOperator(cluster, fixed);

    new BrokerOutages(cluster, new OneOutage())
        .runOnHealthyCluster(
            cib,
            restart -> ConvergenceChecker.await(cluster, operator, "after the outage", restart));

    assertEquals(Set.of("n1"), cluster.fencer().drainFencedNodes());
    assertTrue(cluster.machine("n1").serves());
  }

  /** Chooses a single outage of 25 s. */
  private static final class OneOutage extends RandomChoices.None {
    private static final int OUTAGE_MS = 25_000;

    OneOutage() {
      super(TIMING);
    }

    @Override
    public boolean percent(int of100) {
      return false;
    }

    @Override
    public int between(int low, int high) {
      return high >= OUTAGE_MS ? OUTAGE_MS : low;
    }
  }
}

package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.membership.Command;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a change of leader while a demote operation is in progress. */
class PendingDemoteTest {
  private static final String CONFIGURATION =
      """
      node 1: n1
      node 2: n2
      node 3: n3
      primitive power stonith:fence_sim
      primitive db ocf:sim:Stateful op monitor interval=5s op demote interval=0 timeout=120s
      clone dbs db meta promotable=true
      location by-rank dbs rule $role=Promoted rank: defined rank
      """;

  private VirtualCluster cluster;

  @Test
  void newLeaderPromotesNoOtherInstanceUntilDemoteCompletes() throws CibException {
    cluster =
        new VirtualCluster(
            QuorumCounter.Settings.majorityOf(Set.of("n1", "n2", "n3")),
            PolicySet.builtIn(),
            ClusterReader.parse(CONFIGURATION, "the test", ClusterReader.Status.NONE),
            1_767_225_600_000L,
            new RandomChoices.None(new Timing(100, 20, 500, 1_000, 2_000)),
            null);
    cluster.all().forEach(cluster::boot);
    cluster.pass(30_000);
    assertEquals("n1", cluster.leader().name());
    // Restart db on n2, so that its history contains the result of an unpromoted monitor.
    setAttribute("n2", "standby", "on");

    setAttribute("n2", "rank", "100");
    setAttribute("n2", "standby", null);
    assertEquals(Set.of("n2"), cluster.actualState().promotedNodesOf("db"));
    cluster.actualState().arm(new AgentFault("db", "n2", "demote", 0, true, "", 1));
    setAttribute("n3", "rank", "1000");

    cluster.machine("n1").setBroken(true);
    cluster.pass(30_000);

    assertEquals(Set.of("n2"), cluster.actualState().promotedNodesOf("db"));
  }

  private void setAttribute(String node, String name, String value) {
    Command command = new Command.SubmitEvent(new Event.AttributeChanged(node, name, value));
    cluster.leader().service().ask(command, reply -> {});
    cluster.pass(10_000);
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests fencing that an operator requests. */
class ManualFencingTest {
  @Test
  void historyNamesTheDevice() {
    ScriptedCluster cluster = ScriptedCluster.three(true);

    cluster.machine("a").answer(new Command.FenceNow("c", "off"));
    cluster.settle();

    assertEquals(
        "performed by device 'power'", cluster.machine("b").state().fencings().get(0).detail());
  }

  @Test
  void leaderIsResetWithOneWatchdogWait() {
    ScriptedCluster cluster = WatchdogClusters.twoWithWitness("a");
    cluster.startAll();
    cluster.run(20_000);

    cluster.machine("b").answer(new Command.FenceNow("a", "reboot"));
    cluster.run(60_000);

    List<Reply.Fencing> history = cluster.machine("b").state().fencings();
    assertEquals(List.of("a client"), history.stream().map(Reply.Fencing::origin).toList());
  }

  @Test
  void usesTheConfiguredFencingTimeout() {
    String timeout = "<nvpair id='t' name='stonith-timeout' value='120s'/>";
    String cib =
        ScriptedCluster.cib(true)
            .replace("</cluster_property_set>", timeout + "</cluster_property_set>");
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.startAll();
    cluster.settle();

    cluster.machine("a").answer(new Command.FenceNow("c", "off"));

    assertEquals(120_000, cluster.fenced.get(0).request().timeoutMs());
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
  void usesTheConfiguredFencingTimeout() {
    String timeout = "<nvpair id='t' name='stonith-timeout' value='120s'/>";
    String cib =
        ScriptedCluster.cib(true)
            .replace("</cluster_property_set>", timeout + "</cluster_property_set>");
    ScriptedCluster cluster = new ScriptedCluster(false, false, cib, "a", "b", "c");
    cluster.startAll();
    cluster.settle();

    cluster.machine("a").answer(new Command.FenceNow("c", "off"));

    assertEquals(120_000, cluster.fenced.get(0).request().timeoutMs());
  }
}

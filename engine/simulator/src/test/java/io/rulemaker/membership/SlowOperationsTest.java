package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests operations whose timeouts or delays are much longer than {@code cluster-delay}. */
class SlowOperationsTest {
  private static ScriptedCluster start(String operations) {
    String cib =
        ScriptedCluster.cib(true, "c")
            .replace("<op id=\"m\" name=\"monitor\" interval=\"10s\"/>", operations);
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.startAll();
    return cluster;
  }

  @Test
  void fencesLostNodeWhileMonitorWaitsForItsStartDelay() {
    ScriptedCluster cluster = start("<op id='m' name='monitor' interval='10s' start-delay='1h'/>");
    cluster.run(30_000);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));

    assertFalse(cluster.machine("c").alerts.toString().contains("monitor"), "it has not run yet");

    cluster.machine("b").powerOff();
    cluster.run(10_000);

    assertEquals(List.of("b"), fencedNodes(cluster));
  }

  /** A new leader does not know how long the start of its predecessor still takes. */
  @Test
  void doesNotFenceNodeWhoseStopWaitsForSlowStart() {
    ScriptedCluster cluster = start("<op id='s' name='start' interval='0' timeout='15min'/>");
    cluster.settle();
    setTargetRole(cluster, "Stopped");
    cluster.settle();
    cluster.startMs = 600_000;
    setTargetRole(cluster, "Started");
    cluster.run(1_000);
    cluster.startMs = 10;
    setTargetRole(cluster, "Stopped");

    cluster.machine("a").powerOff();
    cluster.run(610_000);

    assertEquals(List.of("a"), fencedNodes(cluster));
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  private static void setTargetRole(ScriptedCluster cluster, String role) {
    ScriptedCluster.Machine leader = cluster.machine("a");
    Element configuration = leader.state().cib().child("configuration").copy();
    Element db = configuration.child("resources").child("primitive");
    db.removeChildren(child -> child.is("meta_attributes"));
    db.add("meta_attributes", "meta").addPair("role", "target-role", role);
    leader.answer(new Command.ChangeConfiguration(null, configuration, role, "the test"));
  }

  private static List<String> fencedNodes(ScriptedCluster cluster) {
    return cluster.fenced.stream().map(action -> action.request().target()).toList();
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node with a full disk still votes, leads and stores changes. */
class FullDiskTest {
  private ScriptedCluster cluster;

  private void start(String preferred) {
    cluster =
        new ScriptedCluster(false, false, ScriptedCluster.cib(true, preferred), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of(preferred), cluster.nodesOf("db"));
  }

  private void fill(String node) {
    cluster.virtual.machine(node).disk().setFull(true);
  }

  private List<String> fencedNodes() {
    return cluster.fenced.stream().map(action -> action.request().target()).toList();
  }

  /** The start needs a commit in the new term, and the commit needs both remaining disks. */
  @ParameterizedTest
  @ValueSource(strings = {"b", "c", "b c"})
  void recoversResourceOfLostLeader(String full) {
    start("a");
    List.of(full.split(" ")).forEach(this::fill);

    cluster.machine("a").powerOff();
    cluster.run(30_000);

    assertEquals(List.of("a"), fencedNodes());
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
  }

  @Test
  void keepsVoteAndChangesAfterPowerLoss() {
    start("c");
    Machine b = cluster.machine("b");
    fill("b");
    cluster.machine("a").powerOff();
    cluster.settle();
    long term = b.state().term();

    b.powerOff();
    cluster.partition(List.of("b"), List.of("c"));
    b.start();
    cluster.settle();

    assertTrue(b.state().term() > term, cluster::describe);
    assertEquals(term, b.disk().writtenIn());
    assertFalse(b.disk().recovering());
  }

  @Test
  void votesAfterChangeThatExceedsReservedSpace() {
    start("c");
    fill("b");
    cluster.setProperty("large", "x".repeat(100_000));
    cluster.run(1_000);
    assertFalse(ScriptedCluster.text(cluster.machine("b").disk().cib()).contains("large"));

    cluster.machine("a").powerOff();
    cluster.run(60_000);

    assertEquals(List.of("a"), fencedNodes());
    assertEquals(Set.of("c"), cluster.nodesOf("db"), cluster::describe);
  }

  @Test
  void executorAcceptsNewLeader() {
    String cib = ScriptedCluster.cib(true, "x").replaceFirst("<nodes>.*</nodes>", "<nodes/>");
    cluster = new ScriptedCluster(false, false, cib, "a", "b", "c");
    Machine x = cluster.addExecutor("x");
    cluster.startAll();
    cluster.until(() -> x.running().contains("db"));
    cluster.settle();
    fill("x");

    cluster.machine("a").powerOff();
    cluster.run(2 * ScriptedCluster.ISOLATION_TIMEOUT_MS);

    assertEquals(cluster.machine("b").state().term(), x.disk().promised());
    assertEquals(List.of("a"), fencedNodes());
    assertEquals(Set.of("x"), cluster.nodesOf("db"));
  }
}

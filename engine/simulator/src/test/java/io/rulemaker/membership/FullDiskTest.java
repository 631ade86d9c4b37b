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
    cluster = new ScriptedCluster(ScriptedCluster.cib(true, preferred), "a", "b", "c");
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
    cluster.setProperty("large", "x".repeat(50_000));
    cluster.run(1_000);
    assertFalse(ScriptedCluster.text(cluster.machine("b").disk().cib()).contains("large"));

    cluster.machine("a").powerOff();
    cluster.run(300_000); // Long enough for a start and a stop to time out.

    assertEquals(List.of("a"), fencedNodes());
    assertEquals(Set.of("c"), cluster.nodesOf("db"), cluster::describe);
  }

  @Test
  void executorAcceptsNewLeader() {
    String cib = ScriptedCluster.cib(true, "x").replaceFirst("<nodes>.*</nodes>", "<nodes/>");
    cluster = new ScriptedCluster(cib, "a", "b", "c");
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

  /** Loses the leader, which runs db, while the other two members cannot commit a change. */
  private void loseLeaderWithoutWriteQuorum() {
    start("a");
    fill("b");
    cluster.setProperty("large", "x".repeat(50_000));
    cluster.run(1_000);
    cluster.performed.clear();
    cluster.machine("a").powerOff();
  }

  @Test
  void actionThatCannotBeDispatchedDoesNotFailAndRunsAfterRepair() {
    loseLeaderWithoutWriteQuorum();
    cluster.run(300_000);

    assertEquals(List.of("a"), fencedNodes());
    assertEquals(List.of(), cluster.performed);
    Reply.State state = cluster.machine("c").state();
    assertTrue(state.settled());
    assertFalse(ScriptedCluster.text(state.cib()).contains("fail-count"));
    assertTrue(state.notes().toString().contains("cannot dispatch"), state.notes()::toString);

    cluster.virtual.machine("b").disk().setFull(false);
    cluster.run(15_000);

    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertFalse(cluster.machine("c").state().notes().toString().contains("cannot dispatch"));
  }

  /** A start may take 80 s: its own timeout plus {@code cluster-delay}. */
  @Test
  void timeoutOfDeferredActionBeginsAtDispatch() {
    loseLeaderWithoutWriteQuorum();
    cluster.startMs = 19_000;
    cluster.run(70_000);

    cluster.virtual.machine("b").disk().setFull(false);
    cluster.run(60_000);

    assertEquals(
        List.of("start", "monitor"),
        cluster.performed.stream()
            .filter(action -> action.request().resource().equals("db"))
            .map(action -> action.request().task())
            .toList());
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
  }
}

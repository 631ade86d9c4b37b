package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that the leader batches its work for executors. */
class ManyExecutorsTest {
  private static final List<String> EXECUTORS =
      IntStream.range(0, 40).mapToObj(number -> "x" + number).toList();

  private final ScriptedCluster cluster = ScriptedCluster.three(true);

  private void join(List<String> executors) {
    for (String name : executors) {
      cluster.addExecutor(name).start();
      cluster.run(400);
    }
  }

  private boolean isProbed(String node) {
    return cluster.performed.stream().anyMatch(action -> action.node().equals(node));
  }

  private void joinAll() {
    join(EXECUTORS);
    cluster.until(() -> EXECUTORS.stream().allMatch(this::isProbed));
  }

  private int epoch() {
    return Integer.parseInt(cluster.machine("a").disk().cib().get("epoch"));
  }

  @Test
  void newExecutorsShareConfigurationChanges() {
    int before = epoch();
    joinAll();
    assertTrue(epoch() - before <= 25, "changes: " + (epoch() - before));
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void executorThatFailsWhileItWaitsIsNeitherAdmittedNorFenced() {
    joinAll();
    join(List.of("late"));
    cluster.machine("late").powerOff();
    cluster.run(10_000);
    assertFalse(isProbed("late"));
    assertFalse(cluster.machine("a").nodesUp().contains("late"));
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void newLeaderAdmitsKnownExecutorsImmediately() {
    joinAll();
    cluster.settle();
    cluster.machine("a").powerOff();
    cluster.until(() -> "b".equals(cluster.machine("b").state().leader()));
    cluster.run(ScriptedCluster.LEASE_MS / 2);
    for (String name : EXECUTORS) {
      Reply reply = cluster.machine(name).answer(new Command.Query());
      assertTrue(reply instanceof Reply.State, name + ": " + reply);
    }
  }

  @Test
  void registeredExecutorReceivesOneHeartbeatPerLease() {
    join(List.of("x"));
    cluster.settle();
    cluster.heartbeats.clear();
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    assertEquals(10, cluster.heartbeats.get("x"), 1);
    assertEquals(30, cluster.heartbeats.get("b"), 1);
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests how a new leader handles unreachable executors that were online when the previous leader
 * failed.
 */
class AwaitedExecutorsTest {
  private static final String PLACES =
      """
      <constraints><rsc_location id="l" rsc="db" score="100" node="x"/>
      </constraints>
      """;

  /**
   * Returns a cluster with members a, b and c, and executors x and y. The resource db runs on x.
   */
  private static ScriptedCluster cluster(boolean startupFencing) {

    String options =
        "<nvpair id=\"o-9\" name=\"startup-fencing\" value=\"" + startupFencing + "\"/>";
    String cib =
        ScriptedCluster.cib(true)
            .replace("<constraints/>", PLACES)
            .replace("</cluster_property_set>", options + "</cluster_property_set>");
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    cluster.addExecutor("y");
    cluster.startAll();
    cluster.settle();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("x")));
    cluster.settle();
    assertEquals("a b c x y", cluster.machine("b").nodesUp());
    assertEquals(List.of(), cluster.fenced);
    return cluster;
  }

  private static boolean isFenced(ScriptedCluster cluster, String node) {
    return cluster.fenced.stream().anyMatch(action -> action.request().target().equals(node));
  }

  private static long performed(ScriptedCluster cluster, String task, String resource) {
    return cluster.performed.stream()
        .filter(action -> action.request().resource().equals(resource))
        .filter(action -> action.request().task().equals(task))
        .count();
  }

  /** Fails over from leader a to b, after partitioning the given executors from b. */
  private static void failOver(ScriptedCluster cluster, String... unseen) {
    for (String executor : unseen) {
      cluster.partition(List.of(executor), List.of("b"));
    }
    cluster.machine("a").powerOff();
    cluster.until(() -> "b".equals(cluster.machine("b").state().leader()));
  }

  @Test
  void doesNotFenceExecutorThatReconnectsWithinGracePeriod() {
    ScriptedCluster cluster = cluster(true);
    failOver(cluster, "x", "y");
    long starts = performed(cluster, "start", "db");
    cluster.run(ScriptedCluster.LEASE_MS / 2);
    cluster.heal();
    cluster.settle();
    cluster.run(5_000);
    assertTrue(isFenced(cluster, "a"));
    assertFalse(isFenced(cluster, "x") || isFenced(cluster, "y"), cluster.fenced.toString());
    assertEquals(Set.of("x"), cluster.nodesOf("db"), cluster.describe());
    assertEquals(starts, performed(cluster, "start", "db"));
    assertEquals(0, performed(cluster, "stop", "db"));
  }

  @Test
  void fencesUnreachableExecutorBeforeRecoveringItsResources() {
    for (boolean startupFencing : List.of(true, false)) {
      ScriptedCluster cluster = cluster(startupFencing);
      cluster.fencingWorks(false);
      cluster.partition(List.of("x"), List.of("c"));
      failOver(cluster, "x");
      cluster.run(10_000);
      assertTrue(isFenced(cluster, "x"));
      assertFalse(isFenced(cluster, "y"));
      assertEquals(Set.of("x"), cluster.nodesOf("db"), cluster.describe());
      cluster.fencingWorks(true);
      cluster.machine("b").answer(new Command.FenceNow("x", "off"));
      cluster.machine("b").answer(new Command.FenceNow("a", "off"));
      cluster.until(() -> cluster.nodesOf("db").size() == 1);
      cluster.settle();
      assertFalse(cluster.nodesOf("db").contains("x"), cluster.describe());
    }
  }

  @Test
  void executorThatSurvivesFencingExitsAsFenced() {
    ScriptedCluster cluster = cluster(true);
    cluster.virtual.fencer().disablePowerSwitching();
    cluster.partition(List.of("x"), List.of("a", "b", "c"));
    cluster.until(() -> isFenced(cluster, "x"));
    cluster.run(ScriptedCluster.LEASE_MS);
    cluster.heal();
    cluster.until(() -> cluster.machine("x").left != null);
    assertEquals("unclean: " + MemberOutput.Leave.FENCED.reason(), cluster.machine("x").left);
  }

  /** The new leader may detect an executor's failure later than the previous leader did. */
  @Test
  void fencesConnectedExecutorImmediatelyIfLostBeforeRegistering() {
    ScriptedCluster cluster = cluster(true);
    Machine x = cluster.machine("x");
    x.stall(true);
    cluster.machine("a").powerOff();
    cluster.until(() -> "b".equals(cluster.machine("b").state().leader()));
    cluster.run(3 * ScriptedCluster.LEASE_MS);
    assertFalse(isFenced(cluster, "x"), "a connected executor is not fenced yet");
    x.powerOff();
    cluster.run(200);
    assertTrue(isFenced(cluster, "x"), cluster.fenced.toString());
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  /** Like a member with a failing disk, it must not keep the cluster from providing service. */
  @Test
  void executorThatCannotRegisterIsLostAndStopsItsResourcesWithoutFencing() {
    String cib = ScriptedCluster.cib(false).replace("<constraints/>", PLACES);
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    Machine x = cluster.addExecutor("x");
    cluster.startAll();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("x")));
    cluster.settle();

    x.diskWorks(false);
    cluster.machine("a").powerOff();
    cluster.until(() -> cluster.nodesOf("db").contains("b"));
    assertEquals(Set.of("b"), cluster.nodesOf("db"), cluster.describe());

    x.diskWorks(true);
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("x")));
  }

  @Test
  void stopsWaitingForExecutorOnceItIsFenced() {
    ScriptedCluster cluster = cluster(true);
    failOver(cluster, "x");
    long endMs = cluster.nowMs() + ScriptedCluster.LEASE_MS;
    cluster.machine("b").answer(new Command.FenceNow("x", "off"));
    cluster.until(() -> cluster.nodesOf("db").size() == 1);
    assertTrue(cluster.nowMs() < endMs, "after " + (cluster.nowMs() - endMs) + " ms");
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  /** The leader keeps making decisions while it waits for an executor. */
  @Test
  void fencesLostMemberImmediatelyWhileWaitingForExecutor() {
    ScriptedCluster cluster = cluster(true);
    cluster.partition(List.of("x"), List.of("a", "b", "c", "y"));
    restartAllMembers(cluster);
    cluster.until(() -> cluster.machine("a").state().leader() != null);
    cluster.run(3_000);
    assertFalse(cluster.machine("a").state().settled());
    cluster.machine("c").powerOff();
    cluster.run(500);
    assertTrue(isFenced(cluster, "c"), cluster.fenced.toString());
    assertFalse(isFenced(cluster, "x"), cluster.fenced.toString());
  }

  @Test
  void fencesFormerLeaderWhileWaitingForExecutor() {
    ScriptedCluster cluster = cluster(true);
    failOver(cluster, "x");
    cluster.run(100);
    assertTrue(isFenced(cluster, "a"));
    assertFalse(isFenced(cluster, "x"));
  }

  private static void restartAllMembers(ScriptedCluster cluster) {
    for (String name : List.of("a", "b", "c")) {
      cluster.machine(name).powerOff();
      cluster.machine(name).start();
    }
  }

  /** After the restart, only the persisted CIBs record that the executor was online. */
  @Test
  void fencesIsolatedExecutorBeforeRecoveryAfterAllMembersRestart() {
    ScriptedCluster cluster = cluster(true);
    cluster.partition(List.of("x"), List.of("a", "b", "c", "y"));
    cluster.fencingWorks(false);
    restartAllMembers(cluster);
    cluster.run(18_000);
    assertFalse(isFenced(cluster, "x"));
    cluster.run(8_000);
    assertTrue(isFenced(cluster, "x"));
    assertEquals(Set.of("x"), cluster.nodesOf("db"), cluster.describe());
    cluster.fencingWorks(true);
    cluster.machine("b").answer(new Command.FenceNow("x", "off"));
    cluster.until(() -> cluster.nodesOf("db").size() == 1);
    cluster.settle();
    assertFalse(cluster.nodesOf("db").contains("x"), cluster.describe());
  }

  @Test
  void keepsConnectedExecutorRunningAfterAllMembersRestart() {
    ScriptedCluster cluster = cluster(true);
    long starts = performed(cluster, "start", "db");
    restartAllMembers(cluster);
    cluster.settle();
    cluster.run(5_000);
    assertFalse(isFenced(cluster, "x"), cluster.fenced.toString());
    assertEquals(Set.of("x"), cluster.nodesOf("db"), cluster.describe());
    assertEquals(starts, performed(cluster, "start", "db"));
    assertEquals(0, performed(cluster, "stop", "db"));
  }

  @Test
  void neverRunsResourceOnTwoNodesWhenExecutorLeavesBeforeBeingProbed() {
    ScriptedCluster cluster = cluster(true);
    Machine x = cluster.machine("x");
    restartAllMembers(cluster);
    while (!(x.answer(new Command.Query()) instanceof Reply.State)) {
      cluster.run(1);
    }
    x.ask(new Command.SubmitEvent(new Event.ShutdownRequested("x")));
    for (int i = 0; i < 40_000 && x.left == null; i++) {
      cluster.run(1);
      assertTrue(cluster.nodesOf("db").size() < 2, cluster.describe());
    }
    assertEquals("clean: all local resources have stopped", x.left);
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
    assertEquals(List.of(), cluster.fenced);
  }

  /** After a power failure of all nodes, executors may take longer to start than members. */
  @Test
  void doesNotFenceExecutorThatStartsLaterThanMembers() {
    ScriptedCluster cluster = cluster(true);
    cluster.machines.values().forEach(Machine::powerOff);
    cluster.run(1_000);
    List.of("a", "b", "c").forEach(name -> cluster.machine(name).start());
    cluster.run(3_000);
    cluster.machine("x").start();
    cluster.machine("y").start();
    cluster.settle();
    cluster.run(5_000);
    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of("x"), cluster.nodesOf("db"), cluster.describe());
  }
}

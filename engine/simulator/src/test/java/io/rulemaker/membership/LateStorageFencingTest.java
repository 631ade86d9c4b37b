package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.simulator.FenceLatency;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a node keeps its storage if it rejoins while a device is fencing it, and that device
 * acts after nobody waits for it any more.
 */
class LateStorageFencingTest {
  private static final String CLUSTER =
      """
      node 1: a
      node 2: b
      node 3: c
      primitive fabric stonith:fence_fabric meta provides=unfencing
      primitive db Dummy op monitor interval=10s
      location home db 100: c
      property stonith-timeout=60s
      """;

  private ScriptedCluster cluster;

  @BeforeEach
  void startWithSlowDevice() throws CibException {
    Element cib = ClusterReader.parse(CLUSTER, "the test", ClusterReader.Status.NONE);
    cib.getOrCreateChild("status");
    cluster = new ScriptedCluster(CibWriter.write(cib), "a", "b", "c");
    cluster.virtual.fencer().disablePowerSwitching();
    cluster.startAll();
    cluster.settle();
    assertEquals("a", cluster.machine("c").state().leader());

    cluster.virtual.fencer().setNormalLatency(new FenceLatency(85_000, 0));
  }

  /** The isolated node leads a term of its own, so the others elect a leader when it is back. */
  private void reconnectDuringFencing() {
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.until(cluster.virtual.fencer()::isSlowCommandPending);
    cluster.run(5_000);
    cluster.heal();
    cluster.run(5_000);
  }

  @Test
  void afterCallsHaveTimedOutWithinOneTerm() {
    long term = cluster.machine("a").state().term();
    startDatabaseAfter(this::pauseUntilFencingHasBegun);
    awaitSecondFencer();

    assertRunsWithStorage();
    assertEquals(term, cluster.machine("c").state().term());
  }

  @Test
  void afterTheCallsOfAnOperatorHaveTimedOut() {
    startDatabaseAfter(() -> cluster.machine("a").ask(new Command.FenceNow("c", "off")));
    awaitSecondFencer();

    assertRunsWithStorage();
  }

  @Test
  void afterStartHasWaitedForTheCallOfAnEarlierLeader() {
    startDatabaseAfter(this::pauseUntilFencingHasBegun);
    changeLeader();

    assertRunsWithStorage();
  }

  /** The node stays unfenced throughout, so the start waits only for the fencing. */
  private void startDatabaseAfter(Runnable fencing) {
    Element original = cluster.machine("a").state().cib().child("configuration").copy();
    cluster.setProperty("stop-all-resources", "true");
    cluster.settle();
    cluster.fenced.clear();
    fencing.run();
    cluster.run(5_000);
    cluster.machine("a").answer(new Command.ChangeConfiguration(null, original, "start", "test"));
  }

  private void pauseUntilFencingHasBegun() {
    cluster.machine("c").pause(true);
    cluster.until(cluster.virtual.fencer()::isSlowCommandPending);
    cluster.run(5_000);
    cluster.machine("c").pause(false);
  }

  private void awaitSecondFencer() {
    cluster.until(() -> cluster.fenced.size() == 2);
    cluster.run(1_000);
    cluster.virtual.fencer().setNormalLatency(FenceLatency.NONE);
  }

  @Test
  void afterTheCallsOfAllFencersHaveTimedOut() {
    reconnectDuringFencing();
    assertRunsWithStorage();
  }

  @Test
  void afterTheCallOfAnEarlierLeaderHasTimedOut() {
    reconnectDuringFencing();
    changeLeader();

    assertRunsWithStorage();
  }

  @Test
  void afterAnEarlierLeaderWasLostDuringItsCall() {
    reconnectDuringFencing();
    changeLeader();
    cluster.machine("a").powerOff();
    cluster.run(15_000);
    cluster.machine("a").start();

    assertRunsWithStorage();
  }

  @Test
  void afterTheLeaderThatSawTheTimeoutHasResigned() {
    reconnectDuringFencing();
    cluster.until(
        () -> cluster.machine("a").state().fencings().stream().anyMatch(it -> it.overdue()));
    changeLeader();

    assertRunsWithStorage();
  }

  /** Later calls are fast, so that only the one that has begun can be late. */
  private void changeLeader() {
    cluster.virtual.fencer().setNormalLatency(FenceLatency.NONE);
    cluster.machine("a").step(new MemberInput.DeciderUnavailable("the test"));
    cluster.run(5_000);
    assertEquals("b", cluster.machine("c").state().leader());
  }

  private void assertRunsWithStorage() {
    cluster.run(300_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"), cluster::describe);
    assertTrue(cluster.virtual.actualState().canWrite("c"), "c has lost its storage");
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }
}

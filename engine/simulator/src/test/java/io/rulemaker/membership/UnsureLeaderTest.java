package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that a leader whose quorum is lost or unconfirmed dispatches no action that requires quorum
 * (L-33, F-10).
 */
class UnsureLeaderTest {

  /**
   * Regression test: after resuming from a pause, the leader made a decision as if its followers
   * were still present.
   */
  @Test
  void doesNotFenceAfterLosingAllFollowersWhilePaused() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.performed.clear();
    ScriptedCluster.Machine leader = cluster.machine("a");
    leader.pause(true);
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(30);
    cluster.machine("c").kill();
    cluster.machine("b").kill();
    cluster.run(2 * ScriptedCluster.LEASE_MS);
    leader.pause(false);
    cluster.run(500);
    assertFalse(leader.state().quorate());
    assertEquals(List.of(), cluster.fenced);
    assertTrue(
        cluster.performed.stream().noneMatch(action -> action.request().task().equals("start")),
        cluster.performed.toString());
  }

  /** Regression test: a second node was told to retry a failed fencing although quorum was lost. */
  @Test
  void doesNotRetryFailedFencingWithoutQuorum() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(true), "a", "b", "c", "d");
    cluster.startAll();
    cluster.settle();
    cluster.fencingWorks(false);
    cluster.machine("d").powerOff();
    cluster.until(() -> !cluster.fenced.isEmpty());
    cluster.machine("c").powerOff();
    cluster.run(300);
    assertFalse(cluster.machine("a").state().quorate());
    assertEquals(1, cluster.fenced.size(), cluster.fenced.toString());
  }

  /**
   * Regression test: a leader dispatched actions during its re-election, and executors that had
   * adopted the new term rejected them.
   */
  @Test
  void dispatchesNoActionsWhileLeaderIsCandidateForNewTerm() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine leader = cluster.machine("a");
    long term = leader.state().term();
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(3_000); // During the partition, c becomes leader in a higher term.
    cluster.heal();
    for (int i = 0; i < 10_000 && leader.disk().promised() == term; i++) {
      cluster.run(1);
    }
    cluster.machine("c").stall(true); // Stalling c prolongs the election.
    cluster.performed.clear();
    leader.step(
        new MemberInput.MessageReceived(
            "b",
            new MemberMessage.HeartbeatResponse(
                term,
                cluster.nowMs(),
                "b#2",
                0,
                null,
                /* recovering= */ false,
                /* received= */ 0,
                0)));
    leader.step(
        new MemberInput.LocalEvent(
            // Putting a in standby would move db.
            new Event.AttributeChanged("a", "standby", "on")));
    cluster.run(100);
    assertEquals(term, leader.state().term());
    assertEquals(List.of(), cluster.performed);
    cluster.machine("c").stall(false);
    cluster.settle();
    assertTrue(leader.state().term() > term);
    assertEquals(1, cluster.nodesOf("db").size());
    assertFalse(cluster.nodesOf("db").contains("a"), "the deferred work is complete");
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Members;
import io.rulemaker.membership.ScriptedCluster.Machine;
import io.rulemaker.membership.core.MemberContext;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Corrupts the state of a node as a defect would, and tests that the node stops relying on it. */
class InvariantTest {
  private static final String EXITED = "unclean: " + Invariant.EXIT_REASON;

  private ScriptedCluster cluster;

  @Test
  void leaderThatKeepsLeadingAfterALaterVoteResigns() throws ReflectiveOperationException {
    cluster = ScriptedCluster.three(true);
    Machine leader = cluster.machine("a");
    long term = leader.state().term();

    voteWithoutChangingState("a");

    assertViolates("its term is that of its last vote");
    assertConverges();
    assertNull(leader.left);
    assertTrue(leader.state().term() > term);
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void followerThatKeepsFollowingAfterALaterVoteExits() throws ReflectiveOperationException {
    cluster = ScriptedCluster.three(true);
    Machine follower = cluster.machine("b");
    long stored = follower.disk().promised();

    voteWithoutChangingState("b");

    assertViolates("its last vote and the vote on disk are equal");
    assertEquals(EXITED, follower.left);
    cluster.run(ScriptedCluster.LEASE_MS);
    assertEquals(stored, follower.disk().promised(), "the failed step has no effect");
    follower.start();
    assertConverges();
  }

  @Test
  void executorThatStaysRegisteredWithoutALeaderExits() throws ReflectiveOperationException {
    cluster = ExecutorNodeTest.cluster(true);
    Object executor = participant("x");

    field(executor, "leader").set(executor, null);
    cluster.toleratesFailures = true;
    cluster.machine("x").step(new MemberInput.TimerFired("unused"));

    assertViolates("a registered executor has a leader");
    assertEquals(EXITED, cluster.machine("x").left);
    cluster.machine("x").start();
    assertConverges();
  }

  /** The leader's heartbeats still list the earlier instance, whose vote was on the lost disk. */
  @Test
  void wipedMemberDoesNotFollowBeforeItsVoteIsStored() {
    cluster = ScriptedCluster.three(true);
    Machine wiped = cluster.machine("b");
    long term = wiped.state().term();
    ConfigurationVersion version = ConfigurationVersion.of(wiped.disk());
    wiped.kill();
    wiped.disk(null);
    wiped.diskWorks(false);
    wiped.start();
    cluster.run(ScriptedCluster.LEASE_MS);

    wiped.step(
        new MemberInput.MessageReceived("a", new MemberMessage.VoteRequest(term, version, null)));
    wiped.step(
        new MemberInput.MessageReceived(
            "a",
            new MemberMessage.Heartbeat(
                term,
                0,
                List.of("a", "b", "c"),
                /* quorate= */ true,
                /* allMembersSeen= */ true,
                version,
                0,
                List.of(),
                ScriptedCluster.LEASE_MS,
                /* watchdogsReleased= */ false,
                Map.of(),
                null,
                false)));
    cluster.run(ScriptedCluster.LEASE_MS / 10);

    assertEquals(List.of(), cluster.failures);
  }

  private void voteWithoutChangingState(String node) throws ReflectiveOperationException {
    Object member = participant(node);
    MemberContext context = (MemberContext) field(member, "member").get(member);
    long term = context.disk().promised() + Members.RANK_LIMIT;
    context.view().observeTerm(term);
    context.disk().vote(term, problem -> {});
    cluster.toleratesFailures = true;
    cluster.machine(node).step(new MemberInput.TimerFired(Timers.LEADER_SILENT));
  }

  private Object participant(String node) {
    return cluster.virtual.machine(node).service().productionObjects().get(0);
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private void assertViolates(String rule) {
    Throwable cause = cluster.failures.get(0).cause();
    assertInstanceOf(Invariant.ViolationException.class, cause);
    assertTrue(cause.getMessage().contains(rule), cause::getMessage);
  }

  private void assertConverges() {
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
    assertEquals(1, cluster.failures.size());
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.MemberInput.MessageReceived;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests recovery from lost messages, since the bus does not guarantee delivery. */
class MissedMessagesTest {
  private static final String ONLY_ON_B =
      "<rsc_location id=\"l-c\" rsc=\"db\" score=\"-INFINITY\" node=\"c\"/>";

  /** Regression test: a stop that was never delivered stayed pending forever. */
  @Test
  void doesNotWaitForUndeliveredActionAfterNodeRejoins() {
    String onlyOnB =
        ScriptedCluster.cib(false, "b")
            .replace("score=\"100\" node=\"b\"", "score=\"-INFINITY\" node=\"a\"")
            .replace("</constraints>", ONLY_ON_B + "</constraints>");
    ScriptedCluster cluster = new ScriptedCluster(onlyOnB, "a", "b", "c");
    cluster.startAll();
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("b")));
    cluster.settle();
    ScriptedCluster.Machine leader = cluster.machine("a");
    long term = leader.state().term();
    cluster.machine("b").freezeView(true);
    cluster.partition(List.of("a"), List.of("b"));
    leader.ask(new Command.SubmitEvent(new Event.AttributeChanged("b", "standby", "on")));
    cluster.until(() -> !leader.state().members().contains("b"));
    leader.ask(new Command.SubmitEvent(new Event.AttributeChanged("b", "standby", null)));
    cluster.heal();
    cluster.machine("b").freezeView(false);
    cluster.settle();
    cluster.run(5_000);
    assertEquals(term, leader.state().term());
    assertEquals(Set.of("b"), cluster.nodesOf("db"), cluster.describe());
    String known = ScriptedCluster.text(leader.state().cib());
    assertFalse(known.contains("op-status=\"-1\""), known);
  }

  /**
   * Regression test: a follower that missed the last status update stayed out of date, because no
   * later update revealed the gap.
   */
  @Test
  void resynchronizesFollowerThatMissedLastStatusUpdate() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine leader = cluster.machine("a");
    ScriptedCluster.Machine other = cluster.machine("c");
    long term = leader.state().term();
    drop(cluster, leader, other);
    leader.step(new MemberInput.LocalEvent(new Event.AttributeChanged("a", "rack", "5")));
    cluster.run(20);
    assertTrue(knowsRack(leader));
    assertFalse(knowsRack(other));
    cluster.run(3 * ScriptedCluster.LEASE_MS);
    assertEquals("a", other.state().leader());
    assertEquals(term, other.state().term());
    assertTrue(knowsRack(other), cluster.describe());
  }

  /** The bus may repeat a heartbeat that was sent before the follower was admitted. */
  @Test
  void repeatedOldHeartbeatDoesNotDropFollower() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine leader = cluster.machine("a");
    ScriptedCluster.Machine other = cluster.machine("c");
    ConfigurationVersion version = ConfigurationVersion.of(leader.disk());
    MemberMessage.Heartbeat old = heartbeat(cluster, leader.state().term(), version, "a", "b");
    cluster.run(ScriptedCluster.LEASE_MS);

    other.step(new MessageReceived("a", old));

    assertEquals("a", other.state().leader());
  }

  /**
   * Makes the follower briefly assume that it was dropped from the partition, so that it ignores
   * the leader's messages.
   */
  private static void drop(
      ScriptedCluster cluster, ScriptedCluster.Machine leader, ScriptedCluster.Machine other) {
    ConfigurationVersion version = ConfigurationVersion.of(leader.disk());
    long term = leader.state().term();
    other.step(new MessageReceived("a", heartbeat(cluster, term, version, "a", "b")));
    assertNull(other.state().leader());
  }

  private static MemberMessage.Heartbeat heartbeat(
      ScriptedCluster cluster, long term, ConfigurationVersion version, String... followers) {
    return new MemberMessage.Heartbeat(
        term,
        cluster.nowMs(),
        List.of(followers),
        /* quorate= */ true,
        /* allMembersSeen= */ true,
        version,
        0,
        List.of(),
        1_000,
        /* watchdogsReleased= */ false,
        Map.of(),
        null,
        false);
  }

  /** Without the rejection, the leader would wait for the result until the operation times out. */
  @Test
  void rejectsActionReceivedWhileNotFollowingLeader() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine leader = cluster.machine("a");
    ScriptedCluster.Machine other = cluster.machine("c");
    drop(cluster, leader, other);
    cluster.performed.clear();
    leader.step(new MemberInput.LocalEvent(new Event.HistoryCleared("db", "c", false)));
    cluster.run(20);
    assertFalse(leader.state().settled(), "a probe is in progress");
    cluster.run(4 * ScriptedCluster.LEASE_MS);
    assertTrue(leader.state().settled(), cluster.describe());
    assertTrue(other.state().settled(), cluster.describe());
    assertEquals(List.of("c"), cluster.performed.stream().map(PerformOperation::node).toList());
  }

  /**
   * The next leader would take this node's history from the earlier term, in which the action is
   * not recorded as pending.
   */
  @Test
  void performsNoActionWithoutStatusOfCurrentTerm() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine other = cluster.machine("c");
    PerformOperation earlier = cluster.performed.get(0);
    ConfigurationVersion version = ConfigurationVersion.of(other.disk());
    long term = other.state().term() + 64;
    cluster.partition(List.of("a"), List.of("c"));
    other.step(new MessageReceived("a", new MemberMessage.VoteRequest(term, version, null)));
    cluster.run(5);
    other.step(new MessageReceived("a", heartbeat(cluster, term, version, "a", "b", "c")));
    cluster.performed.clear();

    other.step(
        new MessageReceived(
            "a",
            new MemberMessage.Dispatch(
                new PerformOperation(earlier.key(), term, "c", earlier.request()),
                cluster.virtual.machine("c").service().instance())));

    assertEquals(List.of(), cluster.performed);
  }

  @Test
  void requestsStatusOnceForManyUpdatesAfterGap() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    ScriptedCluster.Machine leader = cluster.machine("a");
    ScriptedCluster.Machine other = cluster.machine("c");
    drop(cluster, leader, other);
    leader.step(new MemberInput.LocalEvent(new Event.AttributeChanged("a", "rack", "5")));
    cluster.run(5);
    ConfigurationVersion version = ConfigurationVersion.of(leader.disk());
    long term = leader.state().term();
    other.step(new MessageReceived("a", heartbeat(cluster, term, version, "a", "b", "c")));
    cluster.statuses.clear();

    for (String name : List.of("row", "room", "site")) {
      leader.step(new MemberInput.LocalEvent(new Event.AttributeChanged("a", name, "5")));
    }
    cluster.settle();

    assertEquals(1, cluster.statuses.size());
    assertTrue(knowsRack(other));
  }

  @Test
  void doesNotResendStatusToUpToDateFollowers() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    cluster.statuses.clear();
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    assertEquals(List.of(), cluster.statuses);
  }

  private static boolean knowsRack(ScriptedCluster.Machine machine) {
    return ScriptedCluster.text(machine.state().cib().child("status")).contains("\"rack\"");
  }

  @Test
  void repeatsActionWhoseDispatchWasLost() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.virtual.network().delivery().losesAll(MemberMessage.Dispatch.class);
    moveToC(cluster);
    cluster.run(12_000); // The first recall is lost too.
    assertFalse(cluster.nodesOf("db").contains("c"));
    cluster.virtual.network().delivery().delivers(MemberMessage.Dispatch.class);
    cluster.run(13_000);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertEquals(List.of(), cluster.fenced);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void endsFencingWhoseRequestWasLost(boolean byOperator) {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.virtual.network().delivery().losesAll(Effect.FenceNode.class);
    cluster.fencingWorks(false); // The leader passes the request on.
    if (byOperator) {
      cluster.machine("a").ask(new Command.FenceNow("c", "off"));
    } else {
      cluster.machine("c").powerOff();
    }
    cluster.run(2_000);
    assertEquals(List.of("pending"), fencingOutcomes(cluster));
    cluster.virtual.network().delivery().delivers(Effect.FenceNode.class);
    cluster.fencingWorks(true);

    cluster.run(12_000);

    assertEquals(
        byOperator ? List.of("failed") : List.of("failed", "done"), fencingOutcomes(cluster));
  }

  @Test
  void doesNotRecallRunningFencing() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.fencingMs = 25_000;
    cluster.machine("a").ask(new Command.FenceNow("a", "off")); // Another member performs it.
    cluster.run(24_000);
    assertEquals(List.of("pending"), fencingOutcomes(cluster));
    assertEquals(1, cluster.fenced.size());
  }

  private static List<String> fencingOutcomes(ScriptedCluster cluster) {
    return cluster.machine("a").state().fencings().stream().map(Reply.Fencing::outcome).toList();
  }

  @Test
  void doesNotRecallRunningAction() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    cluster.startMs = 15_000;
    moveToC(cluster);
    cluster.run(20_000);
    assertEquals(
        List.of("db_start_0", "db_monitor_10000"),
        cluster.performed.stream()
            .filter(each -> each.node().equals("c"))
            .map(each -> each.request().key())
            .toList());
  }

  @Test
  void doesNotPerformRecalledActionThatArrivesLater() {
    ScriptedCluster cluster = ScriptedCluster.three(false);
    PerformOperation earlier =
        cluster.performed.stream()
            .filter(each -> each.node().equals("a"))
            .findFirst()
            .orElseThrow();
    var action = new PerformOperation(earlier.key(), earlier.term(), "c", earlier.request());
    String instance = cluster.virtual.machine("c").service().instance();
    ScriptedCluster.Machine other = cluster.machine("c");
    cluster.performed.clear();
    other.step(new MessageReceived("a", new MemberMessage.Dispatch(action, null)));
    other.step(new MessageReceived("a", new MemberMessage.Dispatch(action, instance)));
    assertEquals(List.of(), cluster.performed);
  }

  private static void moveToC(ScriptedCluster cluster) {
    cluster.performed.clear();
    for (String node : List.of("b", "a")) {
      cluster
          .machine("a")
          .ask(new Command.SubmitEvent(new Event.AttributeChanged(node, "standby", "on")));
    }
  }
}

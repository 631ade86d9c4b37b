package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.SelfFencing.Standing;
import io.rulemaker.membership.MemberInput.MessageReceived;
import io.rulemaker.membership.voter.Member;
import io.rulemaker.rules.PolicySet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how long a heartbeat lets a follower feed its watchdog. */
class StandingTest {
  private static final List<String> NODES = List.of("a", "b");
  private static final ConfigurationVersion VERSION = ConfigurationVersion.OLDEST;

  @Test
  void countsHeartbeatFromTheResponseThatItEchoes() {
    Member b = follower(Map.of("b-1", 100L), 1_900);

    assertEquals(Standing.COUNTED_ON, b.selfFencing(2_100).standing());
    assertEquals(Standing.ALONE, b.selfFencing(2_101).standing());
  }

  @Test
  void ignoresTheResponseOfAnEarlierInstance() {
    assertEquals(Standing.ALONE, follower(Map.of("b-0", 100L), 100).selfFencing(100).standing());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void acceptsDelayedStartOnlyWithStanding(boolean standing) {
    ScriptedCluster cluster = WatchdogClusters.three("c");
    cluster.startAll();
    cluster.settle();
    cluster.setProperty("loss-detection", "7s");
    ScriptedCluster.Machine leader = cluster.machine("a");
    leader.ask(new Command.SubmitEvent(new Event.AttributeChanged("c", "standby", "on")));
    cluster.settle();

    cluster.decodingMs = 5 * ScriptedCluster.LEASE_MS;
    leader.step(new MessageReceived("c", new MemberMessage.Resync(leader.state().term())));
    leader.ask(new Command.SubmitEvent(new Event.AttributeChanged("c", "standby", null)));
    cluster.run(ScriptedCluster.LEASE_MS);
    var delayed =
        (Effect.PerformOperation)
            cluster.virtual.network().delivery().lastOperation().orElseThrow();
    assertEquals("db_start_0", delayed.request().key());
    if (!standing) {
      cluster.cut("c", "a"); // Heartbeats still arrive, but echo no new response.
    }
    cluster.run(60_000);

    assertEquals(standing, cluster.performed.contains(delayed));
    assertEquals(1, cluster.nodesOf("db").size());
  }

  /** The member still follows its leader, so only the activation rule rejects the start. */
  @Test
  void fencingTargetRejectsStartThatWasAlreadyOnItsWay() {
    ScriptedCluster cluster = WatchdogClusters.three("c");
    cluster.startAll();
    cluster.settle();
    Effect.PerformOperation start =
        cluster.performed.stream().filter(it -> it.request().activates()).findFirst().orElseThrow();
    cluster.performed.clear();
    Effect.PerformOperation accepted = dispatchAgain(cluster, start, 1_000);
    cluster.machine("a").ask(new Command.FenceNow("c", "reboot"));
    cluster.run(ScriptedCluster.LEASE_MS / 2);
    Effect.PerformOperation rejected = dispatchAgain(cluster, start, 1_001);

    assertTrue(cluster.performed.contains(accepted));
    assertFalse(cluster.performed.contains(rejected));
  }

  private static Effect.PerformOperation dispatchAgain(
      ScriptedCluster cluster, Effect.PerformOperation start, int transition) {
    var key = new TransitionKey(1, transition, 0, start.key().controller());
    var action = new Effect.PerformOperation(key, start.term(), "c", start.request());
    String instance = cluster.virtual.machine("c").service().instance();
    cluster
        .machine("c")
        .step(new MessageReceived("a", new MemberMessage.Dispatch(action, instance)));
    return action;
  }

  /** A fencing target has no standing, so each start would be rejected, probed and repeated. */
  @ParameterizedTest
  @CsvSource({"b, false", "c, false", "c, true"})
  void leaderDefersActivationsOfNodeThatAnOperatorIsFencing(String target, boolean migrates) {
    ScriptedCluster cluster = WatchdogClusters.three(target);
    cluster.startAll();
    cluster.settle();
    cluster.setProperty("loss-detection", "7s");
    ScriptedCluster.Machine leader = cluster.machine("a");
    Element configuration = leader.state().cib().child("configuration").copy();
    configuration
        .descendants("primitive")
        .get(0)
        .add("meta_attributes", "meta")
        .addPair("meta-migrate", "allow-migrate", Boolean.toString(migrates));
    leader.answer(new Command.ChangeConfiguration(null, configuration, "", "test"));
    leader.ask(new Command.SubmitEvent(new Event.AttributeChanged(target, "standby", "on")));
    cluster.settle();
    leader.ask(new Command.FenceNow(target, "reboot"));
    cluster.run(2_000);
    cluster.performed.clear();

    leader.ask(new Command.SubmitEvent(new Event.AttributeChanged(target, "standby", null)));
    cluster.run(4_000);

    assertEquals(
        List.of(),
        cluster.performed.stream()
            .filter(it -> it.node().equals(target) || it.request().probes())
            .toList());
    assertEquals(migrates ? 1 : 0, cluster.nodesOf("db").size());
    cluster.run(60_000);
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @ParameterizedTest
  @CsvSource({"a, a", "a, b", "c, c", "c, b"})
  void maintenanceDoesNotReleaseTheWatchdogOfFencingTarget(String target, String home) {
    ScriptedCluster cluster = WatchdogClusters.three(home);
    cluster.startAll();
    cluster.settle();
    cluster.machine("b").ask(new Command.FenceNow(target, "reboot"));
    cluster.until(() -> !cluster.fenced.isEmpty());
    cluster.run(500);
    cluster.setProperty("maintenance-mode", "true");
    cluster.run(20_000);

    assertFalse(cluster.virtual.machine(target).isOn());
  }

  @Test
  void fencingHistorySurvivesTheReturnOfIsolatedTarget() {
    ScriptedCluster cluster = WatchdogClusters.three("b");
    cluster.startAll();
    cluster.settle();
    cluster.machine("b").ask(new Command.FenceNow("c", "reboot"));
    cluster.run(10);
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(60_000);
    cluster.heal();
    cluster.run(60_000);

    assertEquals(
        List.of("done"),
        cluster.machine("b").state().fencings().stream().map(Reply.Fencing::outcome).toList());
  }

  @Test
  void fencingsOfBothPartitionsAreListedOldestFirst() {
    ScriptedCluster cluster = WatchdogClusters.three("b");
    cluster.startAll();
    cluster.settle();
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(3_000);
    cluster.machine("c").ask(new Command.ConfirmDown("b"));
    cluster.run(60_000);
    cluster.heal();
    cluster.run(60_000);

    List<Long> timesMs =
        cluster.machine("b").state().fencings().stream().map(Reply.Fencing::atMs).toList();
    assertEquals(2, timesMs.size(), cluster::describe);
    assertEquals(timesMs.stream().sorted().toList(), timesMs);
  }

  /** Returns a member that has received its first heartbeat at the given time. */
  private static Member follower(Map<String, Long> respondedMs, long arrivalMs) {
    QuorumCounter.Settings quorum = QuorumCounter.Settings.majorityOf(Set.copyOf(NODES));
    Member b =
        new Member(
            new MemberSettings("b", "demo", quorum, 1_000, "b-1"), PolicySet.builtIn(), null);
    b.step(new MemberInput.ViewChanged(new ClusterView(1, NODES)), 0);
    b.step(new MessageReceived("a", new MemberMessage.VoteRequest(64, VERSION, null)), 0);
    b.step(new MemberInput.Stored(1), 0); // The end of its recovery.
    b.step(new MemberInput.Stored(2), 0); // Its vote.
    MemberMessage heartbeat =
        new MemberMessage.Heartbeat(
            64,
            0,
            NODES,
            /* quorate= */ true,
            /* allMembersSeen= */ true,
            VERSION,
            0,
            List.of(),
            1_000,
            /* watchdogsReleased= */ false,
            respondedMs,
            null,
            false);

    b.step(new MessageReceived("a", heartbeat), arrivalMs);
    return b;
  }
}

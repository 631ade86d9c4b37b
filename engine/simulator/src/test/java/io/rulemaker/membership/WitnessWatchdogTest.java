package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.fencing.watchdog.WatchdogState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the timing of two members with a witness and 2 s watchdogs. The leader is a. */
class WitnessWatchdogTest {
  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void resetsIsolatedMemberAndFailsOverWithinElevenSeconds(String active, String survivor) {
    ScriptedCluster cluster = started(WatchdogClusters.twoWithWitness(active));

    cluster.partition(List.of(active), List.of(survivor));
    cluster.virtual.witness().cut(active, /* receives= */ false, /* answers= */ false);
    cluster.run(11_000);

    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertFalse(cluster.virtual.machine(active).isOn());
    assertEquals(Set.of("db"), Set.copyOf(cluster.machine(survivor).running()));
  }

  @Test
  void doesNotResetSurvivorIfElectionTakesThreeWitnessLeases() {
    ScriptedCluster cluster = started(WatchdogClusters.twoWithWitness("b"));

    // The restarted witness withholds its vote for one lease, until 5.2 s after the failure.
    cluster.machine("a").powerOff();
    cluster.virtual.witness().stop();
    cluster.run(1_900);
    cluster.virtual.witness().start();
    cluster.run(1_300);
    cluster.virtual.witness().stop();
    cluster.virtual.witness().start();
    cluster.run(1_900);
    assertFalse(cluster.virtual.witness().isHeldBy("witness:w1", "b"));
    cluster.run(30_000);

    assertTrue(cluster.virtual.machine("b").isOn());
    assertEquals(Set.of("db"), Set.copyOf(cluster.machine("b").running()));
  }

  @Test
  void waitsNoLongerIfThereIsAThirdMember() {
    ScriptedCluster three = WatchdogClusters.three("b");
    three.virtual.machine("b").watchdog().forceTimeout(2_000);
    // The last contact is within one heartbeat interval of the loss.
    assertEquals(8_500, waitForB(WatchdogClusters.twoWithWitness("b")), 200);
    assertEquals(8_500, waitForB(three), 200);
  }

  @Test
  void keepsWitnessAsVoterUntilShorterWaitHasEnded() {
    ScriptedCluster cluster = WatchdogClusters.twoWithWitness("b");
    cluster.virtual.machine("b").watchdog().forceTimeout(20_000);
    waitForB(cluster);

    ScriptedCluster.Machine leader = cluster.machine("a");
    leader.answer(new Command.AddMembers(List.of(new Command.MemberAddress("c", List.of()))));
    cluster.add(cluster.virtual.addMachine("c")).start();
    cluster.run(30_000);
    assertEquals("a b witness:w1", leader.disk().cib().get("expected-voters-before"));

    cluster.run(30_000);
    assertEquals("a b c", leader.disk().cib().get("expected-voters"));
    assertNull(leader.disk().cib().get("expected-voters-before"));
  }

  @Test
  void memberWithoutQuorumCannotFenceByWatchdog() {
    ScriptedCluster cluster = started(WatchdogClusters.three("b"));
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(5_000);

    long request = cluster.machine("a").ask(new Command.FenceNow("b", "reboot"));
    cluster.run(60_000);

    assertEquals(Set.of("db"), Set.copyOf(cluster.machine("b").running()));
    assertInstanceOf(Reply.Refused.class, cluster.machine("a").reply(request));
  }

  @Test
  void watchdogWaitFailsIfLeaderHasLostQuorum() {
    ScriptedCluster cluster = started(WatchdogClusters.three("b"));

    long request = cluster.machine("a").ask(new Command.FenceNow("b", "reboot"));
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(60_000);

    assertEquals(Set.of("db"), Set.copyOf(cluster.machine("b").running()));
    assertInstanceOf(Reply.Refused.class, cluster.machine("a").reply(request));
  }

  @Test
  void idleSurvivorOfAFencingIsFencedAgainWhenItIsIsolated() {
    failAfterPeersShutdown(/* losesPower= */ false);
  }

  @Test
  void idleSurvivorOfAFencingIsFencedAgainWhenItLosesPower() {
    failAfterPeersShutdown(/* losesPower= */ true);
  }

  /** The witness confirms that no member is up, but b was only idle when a fenced it. */
  private static void failAfterPeersShutdown(boolean losesPower) {
    ScriptedCluster cluster = started(WatchdogClusters.twoWithWitness("a"));
    cluster.partition(List.of("a"), List.of("b"));
    cluster.machine("b").diskWorks(false); // Its term begins only after the shutdown of a.
    cluster.run(20_000);
    cluster.machine("a").answer(new Command.SubmitEvent(new Event.ShutdownRequested("a")));
    cluster.until(() -> cluster.machine("a").left != null);
    cluster.heal();
    cluster.run(5_000);
    cluster.machine("b").diskWorks(true);
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("b")));
    cluster.machine("a").start();
    cluster.settle();
    Event standby = new Event.AttributeChanged("a", "standby", "on");
    cluster.machine("a").answer(new Command.SubmitEvent(standby));
    cluster.settle();
    cluster.fenced.clear();

    if (losesPower) {
      cluster.machine("b").powerOff();
    } else {
      cluster.partition(List.of("a"), List.of("b"));
      cluster.virtual.witness().cut("b", /* receives= */ false, /* answers= */ false);
    }
    cluster.until(() -> "a".equals(cluster.machine("a").state().leader()));
    Event online = new Event.AttributeChanged("a", "standby", null);
    cluster.machine("a").answer(new Command.SubmitEvent(online));
    cluster.run(30_000);

    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertEquals(List.of("b"), cluster.fenced.stream().map(it -> it.request().target()).toList());
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
  }

  /** Only b stores the removal, so a still has the witness and relies on the promise of b. */
  @Test
  void uncommittedRemovalOfTheWitnessDoesNotEndAPromise() {
    ScriptedCluster cluster = started(WatchdogClusters.twoWithWitness("b"));
    cluster.machine("a").diskWorks(false);
    cluster.cut("b", "a");
    removeWitness(cluster);
    cluster.run(500);
    cluster.cut("a", "b");
    cluster.machine("a").powerOff();
    cluster.machine("a").diskWorks(true);
    cluster.machine("a").start();
    cluster.run(60_000);

    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
  }

  @Test
  void committedRemovalOfTheWitnessEndsThePromises() {
    ScriptedCluster cluster = started(WatchdogClusters.twoWithWitness("b"));
    removeWitness(cluster);
    cluster.settle();

    for (var machine : cluster.virtual.machines()) {
      assertEquals(
          WatchdogState.NO_DEADLINE, machine.watchdog().load().orElseThrow().feedUntilMs());
    }
  }

  private static void removeWitness(ScriptedCluster cluster) {
    Element configuration = cluster.machine("a").disk().cib().child("configuration").copy();
    configuration.findAll(each -> "witness".equals(each.get("name"))).forEach(Element::detach);
    cluster.machine("a").ask(new Command.ChangeConfiguration(null, configuration, "t", "test"));
  }

  private static long waitForB(ScriptedCluster cluster) {
    started(cluster).machine("b").powerOff();
    cluster.until(() -> !cluster.fenced.isEmpty());
    return cluster.fenced.get(0).request().watchdogMs();
  }

  private static ScriptedCluster started(ScriptedCluster cluster) {
    cluster.startAll();
    cluster.settle();
    cluster.run(5_000);
    return cluster;
  }
}

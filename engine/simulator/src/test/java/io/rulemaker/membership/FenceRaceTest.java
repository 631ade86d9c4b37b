package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.rulemaker.controller.Event;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that two members without a configured delay do not power each other off. */
class FenceRaceTest {
  private static ScriptedCluster start(String home, long fencingMs) {
    ScriptedCluster cluster =
        new ScriptedCluster(
            Set.of(ScriptedCluster.QuorumOption.TWO_NODE),
            ScriptedCluster.cib(true, home),
            "a",
            "b");
    cluster.fencingMs = fencingMs;
    cluster.startAll();
    cluster.settle();
    return cluster;
  }

  private static List<String> survivors(ScriptedCluster cluster) {
    return cluster.machines.values().stream()
        .filter(ScriptedCluster.Machine::up)
        .map(each -> each.name)
        .toList();
  }

  private static void partition(ScriptedCluster cluster) {
    cluster.partition(List.of("a"), List.of("b"));
  }

  @ParameterizedTest
  @CsvSource({"a, 50", "b, 50", "a, 55000", "b, 55000"})
  void memberWithServiceSurvives(String home, long fencingMs) {
    ScriptedCluster cluster = start(home, fencingMs);

    partition(cluster);
    cluster.run(300_000);

    assertEquals(List.of(home), survivors(cluster));
    assertEquals(Set.of(home), cluster.nodesOf("db"));
  }

  /** The two may disagree about who has more to lose. */
  @Test
  void oneMemberSurvivesAtEveryMomentOfAMove() {
    List.of("a", "b").forEach(FenceRaceTest::partitionDuringMoves);
  }

  private static void partitionDuringMoves(String home) {
    for (long delayMs = 0; delayMs < 800; delayMs += 50) {
      ScriptedCluster cluster = start(home, 5_000);
      cluster
          .machine("a")
          .ask(new Command.SubmitEvent(new Event.AttributeChanged(home, "standby", "on")));
      cluster.run(delayMs);

      cluster.cut("a", "b");
      cluster.run(150);
      partition(cluster);
      cluster.run(200_000);

      assertEquals(1, survivors(cluster).size(), "after " + delayMs + " ms");
    }
  }

  @Test
  void waitIsShortAfterFencingTest() {
    ScriptedCluster cluster = start("a", 2_000);
    assertInstanceOf(
        Reply.Done.class, cluster.machine("a").answer(new Command.FenceNow("b", "reboot")));
    cluster.machine("b").start();
    cluster.settle();

    cluster.machine("a").kill();
    cluster.run(6_000);
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
    cluster.run(6_000);

    assertEquals(Set.of("b"), cluster.nodesOf("db"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void waitingMemberFencesNobodyAfterPartitionHasHealed(String home) {
    ScriptedCluster cluster = start(home, 50);
    cluster.virtual.fencer().setBroken(home.equals("a") ? "b" : "a", true);
    partition(cluster);
    cluster.run(20_000);

    cluster.heal();
    cluster.run(300_000);

    assertEquals(List.of("a", "b"), survivors(cluster));
    assertEquals(Set.of(home), cluster.nodesOf("db"));
  }

  @Test
  void confirmationEndsWait() {
    ScriptedCluster cluster = start("a", 50);
    cluster.machine("a").kill();
    cluster.run(10_000);
    cluster.machine("a").powerOff();

    cluster.machine("b").answer(new Command.ConfirmDown("a"));
    cluster.run(2_000);
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    cluster.machine("a").start();
    cluster.run(300_000);

    assertEquals(List.of("a", "b"), survivors(cluster));
  }
}

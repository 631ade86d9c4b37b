package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code no-quorum-policy=fence}: a partition that loses quorum fences its own members. */
class NoQuorumFencingTest {
  private ScriptedCluster cluster;

  private void start(String preferred, String... members) {
    cluster = new ScriptedCluster(ScriptedCluster.cib(true, preferred), members);
    cluster.startAll();
    cluster.settle();
    cluster.setProperty("no-quorum-policy", "fence");
    cluster.settle();
  }

  private void powerOff(String... members) {
    List.of(members).forEach(name -> cluster.machine(name).powerOff());
    cluster.run(20_000);
  }

  private Set<String> fencedNodes() {
    return cluster.virtual.fencer().drainFencedNodes();
  }

  @ParameterizedTest
  @CsvSource({"a, b, c", "c, a, b"})
  void lastMemberFencesItself(String survivor, String first, String second) {
    start(survivor, "a", "b", "c");

    powerOff(first, second);

    assertEquals(Set.of(survivor), fencedNodes());
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  @Test
  void minorityFencesAllItsMembersAndNoOthers() {
    start("e", "a", "b", "c", "d", "e");

    powerOff("a", "b", "c");

    assertEquals(Set.of("d", "e"), fencedNodes());
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  @Test
  void memberThatStartsWithoutQuorumIsNotFenced() {
    start("a", "a", "b", "c");
    powerOff("b", "c");
    assertEquals(Set.of("a"), fencedNodes());

    cluster.machine("a").start();
    cluster.run(60_000);

    assertEquals(Set.of(), fencedNodes());
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
  }

  @Test
  void stopsResourcesIfFencingFails() {
    start("a", "a", "b", "c");
    cluster.fencingWorks(false);

    powerOff("b", "c");

    assertEquals(List.of("a"), cluster.fenced.stream().map(f -> f.request().target()).toList());
    assertTrue(cluster.machine("a").up());
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  /** Each needless fencing would take effect late, and cause the next loss of quorum. */
  @ParameterizedTest
  @CsvSource({"d, c", "d, b", "b, c"})
  void minorityDoesNotFenceItselfWhileMemberWaitsForDevice(String rebooted, String lost) {
    start("a", "a", "b", "c", "d");
    cluster.fencingMs = 50_000;
    cluster.machine(rebooted).powerOff();
    cluster.until(() -> !cluster.fenced.isEmpty());
    cluster.machine(rebooted).start();
    cluster.run(2_000);

    powerOff(lost);

    assertEquals(
        List.of(rebooted, lost), cluster.fenced.stream().map(f -> f.request().target()).toList());
  }

  @Test
  void memberThatSurvivesItsOwnFencingExits() {
    start("a", "a", "b", "c");
    cluster.virtual.fencer().disablePowerSwitching();

    powerOff("b", "c");

    assertEquals("unclean: " + MemberOutput.Leave.FENCED.reason(), cluster.machine("a").left);
  }

  @ParameterizedTest
  @ValueSource(strings = {"c b", "b a", "a b"})
  void gracefulShutdownsOnlyStopResources(String leaving) {
    start("c", "a", "b", "c");

    for (String name : leaving.split(" ")) {
      Machine machine = cluster.machine(name);
      machine.answer(new Command.SubmitEvent(new Event.ShutdownRequested(name)));
      cluster.until(() -> machine.left != null);
      cluster.settle();
    }

    assertEquals(Set.of(), fencedNodes());
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  /** The executor is not fenced with the members, so the scheduler could place db there. */
  @Test
  void leaderThatFencesItselfStartsNothingOnExecutor() {
    String cib =
        ScriptedCluster.cib(true, "c")
            .replaceFirst("<nodes>.*</nodes>", "<nodes/>")
            .replace(
                "<operations>",
                "<meta_attributes id='meta'><nvpair id='r' name='requires' value='quorum'/>"
                    + "</meta_attributes><operations>");
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    cluster.setProperty("no-quorum-policy", "fence");
    cluster.settle();
    cluster.performed.clear();
    cluster.fencingMs = 5_000;

    cluster.machine("b").powerOff();
    cluster.machine("c").powerOff();
    cluster.until(() -> cluster.fenced.stream().anyMatch(f -> f.request().target().equals("a")));
    cluster.machine("a").answer(new Command.ConfirmDown("c"));
    cluster.run(60_000);

    assertEquals(
        List.of(), cluster.performed.stream().filter(each -> each.request().activates()).toList());
  }

  @Test
  void isolatedLeaderDoesNotFenceExecutorOfMajority() {
    String cib = ScriptedCluster.cib(true, "x").replaceFirst("<nodes>.*</nodes>", "<nodes/>");
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    Machine x = cluster.addExecutor("x");
    cluster.startAll();
    cluster.until(() -> x.running().contains("db"));
    cluster.setProperty("no-quorum-policy", "fence");
    cluster.settle();

    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(60_000);

    assertEquals(Set.of("a"), fencedNodes());
    assertFalse(cluster.machine("a").up());
    assertEquals(Set.of("x"), cluster.nodesOf("db"));
  }
}

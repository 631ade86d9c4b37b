package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the default loss detection time, which is several leases long. The leader is a. */
class DefaultTimingTest {
  private static final LossDetection TIMEOUT = LossDetection.DEFAULT;

  @ParameterizedTest
  @CsvSource({"a, false", "b, false", "a, true", "b, true"})
  void failsOverWithinThirtySecondsWithDefaultWatchdogs(String active, boolean witness) {
    ScriptedCluster cluster =
        started(witness ? WatchdogClusters.twoWithWitness(active) : WatchdogClusters.three(active));

    cluster.machine(active).powerOff();
    cluster.run(30_000);

    assertEquals(1, cluster.nodesOf("db").size());
    assertOnlyOff(cluster, active);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void fencesMemberWhoseServiceHangsAlthoughItStaysConnected(String hung) {
    ScriptedCluster cluster = withFenceDevice(hung);

    cluster.machine(hung).stall(true);
    cluster.run(TIMEOUT.ms());
    assertEquals(List.of(), cluster.fenced);
    cluster.run(5 * TIMEOUT.leaseMs());

    assertOnlyOff(cluster, hung);
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void keepsLeaderThroughLongestToleratedPause() {
    ScriptedCluster cluster = withFenceDevice("a");
    long term = cluster.machine("a").state().term();

    cluster.machine("a").pause(true);
    cluster.run(TIMEOUT.toleratedMs());
    cluster.machine("a").pause(false);
    cluster.run(TIMEOUT.ms());

    assertEquals(term, cluster.machine("b").state().term());
  }

  @Test
  void waitsForMemberThatMissesAnElection() {
    ScriptedCluster cluster = withFenceDevice("a");

    cluster.machine("c").pause(true);
    cluster.machine("a").step(new MemberInput.DeciderUnavailable("the test"));
    cluster.run(TIMEOUT.toleratedMs());
    assertTrue(cluster.machine("b").state().quorate());
    cluster.machine("c").pause(false);
    cluster.settle();

    assertEquals(List.of(), cluster.fenced);
  }

  /** An idle member keeps feeding its watchdog, so a late start would outlive the wait for it. */
  @Test
  void rejectsStartThatWasDelayedForMoreThanTwoLeases() {
    ScriptedCluster cluster = started(WatchdogClusters.three("a"));
    cluster.machine("a").ask(standby("c"));
    cluster.settle();

    cluster.cut("a", "b");
    cluster.machine("a").ask(standby("a"));
    cluster.run(3 * TIMEOUT.leaseMs());
    cluster.cut("b", "a");
    cluster.virtual.network().heal("a", "b");
    cluster.run(100);
    assertEquals(Set.of(), cluster.nodesOf("db"));

    cluster.heal();
    cluster.settle();
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    assertEquals(List.of(), cluster.fenced);
  }

  private static Command standby(String node) {
    return new Command.SubmitEvent(new Event.AttributeChanged(node, "standby", "on"));
  }

  private static void assertOnlyOff(ScriptedCluster cluster, String node) {
    assertFalse(cluster.virtual.machine(node).isOn());
    assertEquals(1, cluster.virtual.machines().stream().filter(each -> !each.isOn()).count());
  }

  private static ScriptedCluster withFenceDevice(String home) {
    return started(new ScriptedCluster(ScriptedCluster.cib(true, home), "a", "b", "c"));
  }

  private static ScriptedCluster started(ScriptedCluster cluster) {
    cluster.virtual.machines().forEach(machine -> machine.setLocalLossDetection(TIMEOUT.ms()));
    cluster.virtual.machines().forEach(machine -> machine.watchdog().forceTimeout(5_000));
    cluster.startAll();
    cluster.settle();
    cluster.run(TIMEOUT.ms());
    return cluster;
  }
}

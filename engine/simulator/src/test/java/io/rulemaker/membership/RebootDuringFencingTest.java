package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.status.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests hosts that are back before a slow device has acted on them, or has confirmed that. */
class RebootDuringFencingTest {
  private final ScriptedCluster cluster =
      new ScriptedCluster(ScriptedCluster.cib(true, "c"), "a", "b", "c");

  private void start() {
    cluster.startAll();
    cluster.settle();
    cluster.fenced.clear();
  }

  /**
   * Runs the cluster for ten minutes, in which a host boots whenever it has been off for a time.
   */
  private void runWithReboots(String node, int bootSeconds) {
    runWithReboots(List.of(node), bootSeconds);
  }

  private void runWithReboots(List<String> nodes, int bootSeconds) {
    Map<String, Integer> offSeconds = new HashMap<>();
    for (int second = 0; second < 600; second++) {
      cluster.run(1_000);
      for (String node : nodes) {
        ScriptedCluster.Machine host = cluster.machine(node);
        if (host.up()) {
          offSeconds.remove(node);
        } else if (offSeconds.merge(node, 1, Integer::sum) >= bootSeconds) {
          host.start();
        }
      }
    }
  }

  private void setDelays(int actSeconds, int confirmSeconds) {
    cluster.virtual.fencer().setExtraLatency(actSeconds * 1_000L);
    cluster.virtual.fencer().setConfirmDelay(confirmSeconds * 1_000L);
  }

  @ParameterizedTest
  @CsvSource({"30, 0, 2", "30, 0, 20", "1, 40, 5", "20, 30, 10", "90, 0, 20", "5, 80, 10"})
  void crashedMemberIsFencedOnce(int actSeconds, int confirmSeconds, int bootSeconds) {
    start();
    setDelays(actSeconds, confirmSeconds);

    cluster.machine("c").powerOff();
    runWithReboots("c", bootSeconds);

    assertEquals(1, cluster.fenced.size(), cluster.fenced.toString());
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  /** The agent is killed after 60 s, but the device still acts. */
  @Test
  void rebootedMemberRunsNothingUntilTimedOutCallHasActed() {
    start();
    setDelays(110, 0);
    cluster.machine("c").powerOff();
    cluster.run(20_000);
    setDelays(0, 0);

    cluster.machine("c").start();
    cluster.until(() -> !cluster.machine("c").up() || cluster.nodesOf("db").contains("c"));

    assertFalse(cluster.nodesOf("db").contains("c"), "db started before the device had acted");
    runWithReboots("c", 5);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @Test
  void fencedMemberStaysOutUntilNoOtherNodeIsBeingFenced() {
    cluster.addExecutor("x");
    start();
    setDelays(30, 0);
    cluster.machine("c").powerOff();
    cluster.run(20_000);
    cluster.machine("x").powerOff();
    cluster.run(20_000);

    cluster.machine("c").start();
    cluster.run(5_000);
    assertFalse(NodeState.of(cluster.machine("a").state().cib(), "c").hasJoined());

    cluster.run(60_000);
    assertTrue(NodeState.of(cluster.machine("a").state().cib(), "c").hasJoined());
  }

  @Test
  void crashedExecutorIsFencedOnce() {
    cluster.addExecutor("x");
    start();
    setDelays(30, 5);

    cluster.machine("x").powerOff();
    runWithReboots("x", 10);

    assertEquals(1, cluster.fenced.size(), cluster.fenced.toString());
    assertTrue(NodeState.of(cluster.machine("a").state().cib(), "x").hasJoined());
  }

  @Test
  void fencingTestIsNotRepeatedIfHostBootsBeforeItIsConfirmed() {
    start();
    setDelays(2, 40);

    cluster.machine("a").ask(new Command.FenceNow("c", "reboot"));
    runWithReboots("c", 3);

    assertEquals(1, cluster.fenced.size(), cluster.fenced.toString());
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @ParameterizedTest
  @CsvSource({"30, 3", "50, 10", "85, 10"})
  void twoRebootedMembersDoNotTakeTurnsAtBeingFenced(int actSeconds, int bootSeconds) {
    start();
    setDelays(actSeconds, 0);
    cluster.machine("c").powerOff();
    cluster.run(5_000);
    cluster.machine("c").start();
    cluster.run(5_000);
    assertFalse(NodeState.of(cluster.machine("a").state().cib(), "c").hasJoined());
    assertTrue(cluster.machine("b").state().notes().toString().contains("'c' has restarted"));

    cluster.machine("b").powerOff();
    runWithReboots(List.of("b", "c"), bootSeconds);

    assertTrue(cluster.fenced.size() <= 2, cluster.fenced.toString());
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }
}

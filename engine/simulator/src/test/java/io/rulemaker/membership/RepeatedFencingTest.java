package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.simulator.AgentFault;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the limit on repeated fencing with a resource whose start and stop fail on every node, even
 * after a reboot.
 */
class RepeatedFencingTest {
  private final ScriptedCluster cluster = ScriptedCluster.three(true);

  /** Runs the cluster for the given time, booting each host as soon as it has been fenced. */
  private void runWithReboots(int minutes) {
    for (int second = 0; second < minutes * 60; second++) {
      cluster.run(1_000);
      cluster.machines.values().stream().filter(host -> !host.up()).forEach(host -> host.start());
    }
  }

  private Map<String, Integer> fencings() {
    Map<String, Integer> fencings = new TreeMap<>();
    cluster.fenced.forEach(action -> fencings.merge(action.request().target(), 1, Integer::sum));
    return fencings;
  }

  @BeforeEach
  void reachLimit() {
    for (String task : List.of("start", "stop")) {
      cluster.virtual.actualState().arm(new AgentFault("db", null, task, 1, false, "", -1));
    }
    cluster.machine(cluster.nodesOf("db").iterator().next()).powerOff();
    runWithReboots(5);
    assertTrue(fencings().values().stream().allMatch(each -> each <= 5), fencings().toString());
    cluster.fenced.clear();
  }

  @Test
  void stopsFencingWhenFailureRecursAfterEveryReboot() {
    runWithReboots(5);

    assertEquals(Map.of(), fencings(), "an ineffective action is not repeated");
    assertTrue(cluster.machines.values().stream().allMatch(ScriptedCluster.Machine::up));
    String notes = cluster.machine("a").state().notes().toString();
    assertTrue(notes.contains("its stop still fails after 3 fencings"), notes);
    assertInstanceOf(
        Reply.Done.class, cluster.machine("a").answer(new Command.FenceNow("b", "reboot")));
    runWithReboots(1);
    assertTrue(fencings().containsKey("b"), "an operator command is executed");
  }

  @Test
  void nextLeaderKeepsLimit() {
    Reply.State state = cluster.machine("a").state();
    String leader = state.leader();

    cluster.machine(leader).powerOff();
    runWithReboots(3);

    assertTrue(cluster.machine("a").state().term() > state.term());
    assertEquals(Map.of(leader, 1), fencings(), "only the loss of the leader causes a fencing");
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.ScriptedCluster.Machine;
import io.rulemaker.simulator.RandomChoices;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Lets a fenced member of a {@code two_node} cluster rejoin under random faults, and partitions the
 * cluster as soon as that member has quorum. The general simulation rarely hits this moment. From
 * then on, neither member may accept a change without fencing the other. {@code
 * -Drulemaker.rejoin.runs=N} changes the number of runs.
 */
@Tag("long")
class TwoNodeRejoinTest {
  private static final int RUNS = Integer.getInteger("rulemaker.rejoin.runs", 1_000);
  private static final int FAULT_PERIOD_MS = 4_000;

  private ScriptedCluster cluster;
  private RandomChoices random;

  @Test
  void survivorAcceptsNoChangeWhileRejoinedPeerHasQuorumAlone() {
    List<Integer> failedSeeds = new ArrayList<>();
    int checked = 0;
    for (int seed = 0; seed < RUNS; seed++) {
      random = new RandomChoices(seed);
      cluster = TwoNodesTest.two(true);
      Machine survivor = cluster.machine(seed % 2 == 0 ? "a" : "b");
      Machine rejoining = cluster.machine(seed % 2 == 0 ? "b" : "a");
      rejoinAndPartition(survivor, rejoining);
      long request = survivor.ask(TwoNodesTest.change(survivor, "alone"));
      cluster.run(3_000);
      if (rejoining.state().quorate()) {
        checked++;
        if (survivor.reply(request) instanceof Reply.Done) {
          failedSeeds.add(seed);
        }
      }
    }
    assertEquals(List.of(), failedSeeds);
    assertTrue(checked > RUNS / 4, "the rejoining member had quorum in only " + checked + " runs");
  }

  private void rejoinAndPartition(Machine survivor, Machine rejoining) {
    rejoining.powerOff();
    cluster.settle();
    cluster.fencingWorks(false);
    partition();
    rejoining.start();
    cluster.run(random.percent(70) ? 30_000 : 0); // After dc-deadtime, it leads without quorum.
    for (int faults = random.between(1, 4); faults > 0; faults--) {
      scheduleFault(survivor, rejoining);
    }
    cluster.after(FAULT_PERIOD_MS / 4, cluster::heal);
    long endMs = cluster.nowMs() + 3 * FAULT_PERIOD_MS;
    cluster.run(FAULT_PERIOD_MS / 4);
    while (cluster.nowMs() < endMs && !rejoining.state().quorate()) {
      cluster.virtual.next(endMs + FAULT_PERIOD_MS);
    }
    // A follower can continue alone only after a later heartbeat.
    cluster.run(rejoining.name.equals(rejoining.state().leader()) ? 0 : random.between(0, 600));
    partition();
    cluster.run(3 * FAULT_PERIOD_MS);
  }

  private void scheduleFault(Machine survivor, Machine rejoining) {
    long delayMs = random.skewedLow(5, 2_000);
    Consumer<Boolean> fault =
        random.pick(
            List.of(
                survivor::pause,
                survivor::stall,
                survivor::freezeView,
                rejoining::freezeView,
                on -> survivor.diskWorks(!on),
                on -> rejoining.diskWorks(!on),
                on -> cluster.setDiskLatency(on ? delayMs : 1),
                on -> cluster.virtual.setDecisionDuration(on ? delayMs : 0),
                on -> cluster.virtual.network().delivery().slowestMs(on ? delayMs : 1)));
    int fromMs = random.between(0, FAULT_PERIOD_MS / 3);
    cluster.after(fromMs, () -> fault.accept(true));
    cluster.after(fromMs + random.between(1, FAULT_PERIOD_MS), () -> fault.accept(false));
  }

  private void partition() {
    cluster.partition(List.of("a"), List.of("b"));
  }
}

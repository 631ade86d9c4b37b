package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.harness.generate.SmallClusters;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Verifies that an executor with a failing disk, which cannot persist the leader's term, stays out
 * of the cluster and does not block recovery.
 */
class ExecutorWithFailingDiskTest {
  private static final List<String> MEMBERS = List.of("n1", "n2", "n3");

  private final List<String> starts = new ArrayList<>();

  /**
   * After the restart, no member knows which resources the executor runs, and the executor does not
   * report them.
   */
  @Test
  void startsResourcesAfterAllMembersRestart() {
    VirtualCluster cluster =
        new VirtualCluster(
            QuorumCounter.Settings.majorityOf(Set.copyOf(MEMBERS)),
            PolicySet.builtIn(),
            SmallClusters.cib(1, MEMBERS, true),
            1_767_225_600_000L,
            new RandomChoices.None(new Timing(100, 20, 500, 1_000, 2_000)),
            null);
    cluster.addExecutors(
        List.of("x1"), 60_000, new RandomChoices.None(new Timing(100, 20, 500, 1_000, 2_000)));
    cluster.all().forEach(cluster::boot);
    cluster.pass(60_000);
    cluster.machine("x1").disk().setFailing(true);
    cluster.machines().forEach(member -> member.powerOff("power loss"));
    cluster.pass(5_000);
    cluster.watch(
        new Watcher() {
          @Override
          public void called(String node, OperationRequest request) {
            if (request.task().equals("start")) {
              starts.add(request.resource() + " on " + node);
            }
          }
        });
    cluster.machines().forEach(cluster::boot);
    cluster.pass(180_000);
    assertTrue(starts.size() > 1, starts.toString());
  }
}

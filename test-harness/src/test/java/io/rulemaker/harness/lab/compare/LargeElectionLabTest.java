package io.rulemaker.harness.lab.compare;

import static io.rulemaker.harness.lab.compare.LargeCluster.report;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.Members;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that one election in a cluster with a large status does not cause the next. */
@Tag("system")
@Tag("long")
class LargeElectionLabTest {
  private static final int MEMBERS = Integer.getInteger("rulemaker.lab.members", 16);
  private static final int RUNS = Integer.getInteger("rulemaker.lab.runs", 1);
  private static final long HOLD_MS = 1000 * Long.getLong("rulemaker.lab.holdSeconds", 300);
  private static final long LIMIT_MS = 1000 * Long.getLong("rulemaker.lab.limitSeconds", 120);
  private static final Set<String> RESOURCES =
      LargeCluster.resources("r", Integer.getInteger("rulemaker.lab.resources", 300));

  /** A term consists of an election round and the number of its candidate. */
  private static final int TERMS_PER_ROUND = Members.RANK_LIMIT;

  @Test
  void membersRecoverFromLeaderLossAndKeepTheNewLeader() throws LabException, IOException {
    try (LargeCluster cluster = new LargeCluster("election", LabPlan.numbered(MEMBERS))) {
      cluster.start(RESOURCES);
      String lost = loseLeader(cluster);
      for (int run = 1; run < RUNS; run++) {
        cluster.restart(lost);
        lost = loseLeader(cluster);
      }
    }
  }

  /** Powers the leader off, checks the recovery, and returns that host. */
  private static String loseLeader(LargeCluster cluster) throws LabException {
    Reply.State before = cluster.awaitConverged(LIMIT_MS);
    report("Powering off %s, the leader of term %d".formatted(before.leader(), before.term()));

    long lostMs = System.currentTimeMillis();
    cluster.lab().powerOff(before.leader());
    assertEquals(Optional.empty(), cluster.runningSince(RESOURCES), "the leader ran resources");
    cluster.awaitRunning(RESOURCES, LIMIT_MS);
    Reply.State after = cluster.awaitConverged(LIMIT_MS);
    Map<String, List<String>> changes = cluster.leaderChanges();
    long recoveredMs = cluster.runningSince(RESOURCES).orElseThrow();
    report(
        "Recovered after %d ms, converged after %d ms; %s leads term %d after %d election rounds"
            .formatted(
                recoveredMs - lostMs,
                System.currentTimeMillis() - lostMs,
                after.leader(),
                after.term(),
                after.term() / TERMS_PER_ROUND - before.term() / TERMS_PER_ROUND));

    Lab.pause(HOLD_MS);

    cluster.assertSameLeader(after, changes);
    assertEquals(Optional.of(recoveredMs), cluster.runningSince(RESOURCES), "the last start");
    report("Kept the leader for %d s".formatted(HOLD_MS / 1000));
    return before.leader();
  }
}

package io.rulemaker.harness.soak;

import static io.rulemaker.harness.lab.cluster.SafetyFault.FREEZE_ACTIVE;
import static io.rulemaker.harness.lab.cluster.SafetyFault.KILL_ACTIVE;
import static io.rulemaker.harness.lab.cluster.SafetyFault.KILL_BROKER;
import static io.rulemaker.harness.lab.cluster.SafetyFault.KILL_LEADER;
import static io.rulemaker.harness.lab.cluster.SafetyFault.PARTITION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.harness.lab.cluster.ActionLog;
import io.rulemaker.harness.lab.cluster.SafetyFault;
import io.rulemaker.harness.lab.cluster.SafetyTestRun.Result;
import io.rulemaker.harness.lab.cluster.SafetyTestRun.Run;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultCountsTest {
  private static Result result(SafetyFault fault, long convergenceMs, int changes) {
    Run run = new Run(convergenceMs, false, changes, List.of());
    return new Result(fault, List.of(run), 0, new ActionLog.Findings(1, List.of(), List.of()));
  }

  @Test
  void choosesEachRequiredFaultInTurn() {
    FaultCounts counts = new FaultCounts(List.of(KILL_LEADER, KILL_ACTIVE));
    List<SafetyFault> candidates = List.of(KILL_BROKER, KILL_LEADER, KILL_ACTIVE);

    assertEquals(KILL_LEADER, counts.rarestOf(candidates));
    counts.record(result(KILL_LEADER, 1_000, 5), 1);
    assertEquals(KILL_ACTIVE, counts.rarestOf(candidates));
  }

  @Test
  void failsUnlessEachFaultHadAnEffectDuringChangesAndTheServiceRecovered() {
    FaultCounts counts =
        new FaultCounts(List.of(KILL_LEADER, KILL_ACTIVE, FREEZE_ACTIVE, KILL_BROKER, PARTITION));
    counts.record(result(KILL_ACTIVE, 1_000, 0), 1);
    counts.record(result(FREEZE_ACTIVE, 1_000, 5), 0);
    counts.record(result(KILL_BROKER, 1_000, 5), 0);
    counts.record(result(PARTITION, 60_000, 5), 1);

    assertEquals(
        List.of(
            "kill-leader was never injected",
            "no change was acknowledged during kill-active",
            "no host was powered off during freeze-active",
            "partition caused a safety violation or a lasting outage"),
        counts.failures());
  }
}

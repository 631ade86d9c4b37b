package io.rulemaker.harness.lab.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.harness.lab.compare.FailoverLog.Line;
import java.time.LocalTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the split of a failover into phases, with an outage that spans midnight. */
class FailoverPhasesTest {
  private static final LocalTime START = LocalTime.parse("23:59:59.500");

  private static final String LOG =
      """
      00:00:00.400 INFO  MemberLoop: Current leader: (none)
      00:00:00.420 INFO  rulemaker: Connected members: web2, web3
      00:00:00.430 INFO  MemberLoop: Current leader: web2
      00:00:00.450 INFO  rulemaker: Decision 1: 3 action(s), triggered by: web1 was lost
      00:00:00.460 agent call: fence_lab monitor
      00:00:00.470 agent call: fence_lab off
      00:00:00.600 agent call: vip start
      """;

  @Test
  void ownTimeEndsAtTheFenceAgent() {
    assertEquals(
        "detection 900 ms, election 30 ms, decision 40 ms, fencing 130 ms, agents 100 ms,"
            + " own time 70 ms",
        split(FailoverCase.FENCED_LEADER, LOG));
  }

  @Test
  void ownTimeEndsAtTheResourceAgentWithoutFencing() {
    assertEquals(
        "detection 900 ms, election 30 ms, decision 170 ms, agents 100 ms, own time 200 ms",
        split(FailoverCase.LEADER, LOG));
  }

  @Test
  void phasesNextToMissingMessageAreUnknown() {
    assertEquals(
        "detection 900 ms, agents 100 ms, own time 200 ms",
        split(FailoverCase.LEADER, LOG.replace("Current leader: web2", "")));
  }

  private static String split(FailoverCase failover, String log) {
    List<Line> lines =
        log.lines().flatMap(line -> Line.parse("web2", line, START).stream()).toList();
    FailoverPhases phases =
        new FailoverPhases(failover, FailoverPhases.RULEMAKER, new FailoverLog(lines));
    return new Run(phases.split(1200)).toString();
  }
}

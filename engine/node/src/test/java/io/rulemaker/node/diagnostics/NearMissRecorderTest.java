package io.rulemaker.node.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.NearMissSummary;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class NearMissRecorderTest {
  private final NearMissRecorder recorder = new NearMissRecorder("n1", () -> 12);
  private final Queue<Runnable> memberThread = new ArrayDeque<>();

  @Test
  void countsPerNodeAndKeepsTheMostRecentFirst() {
    NearMiss other = new NearMiss("n3", 5_000, 0);
    NearMiss last = new NearMiss("n2", 6_000, 0);
    recorder.record(new NearMiss("n2", 4_000, 3_900));
    recorder.record(other);
    recorder.record(last);

    assertEquals(
        List.of(new NearMissSummary(last, 12, 2, 1), new NearMissSummary(other, 12, 1, 0)),
        recorder.summaries());
  }

  @Test
  void forgetsTheOldestNodeAtItsLimit() {
    for (int i = 0; i <= NearMissRecorder.MAX_NODES; i++) {
      recorder.record(new NearMiss("x" + i, 4_000, 0));
    }

    List<NearMissSummary> summaries = recorder.summaries();
    assertEquals(NearMissRecorder.MAX_NODES, summaries.size());
    assertEquals("x1", summaries.get(summaries.size() - 1).last().node());
  }

  @Test
  void reportsStallOfMemberThreadOnceIfItExceedsHalfTheTimeout() {
    stall(3_500);
    assertEquals(List.of(), recorder.summaries());

    stall(3_750);
    stall(0);
    assertEquals(
        List.of(new NearMissSummary(new NearMiss("n1", 3_750, 3_750), 12, 1, 1)),
        recorder.summaries());
  }

  private void stall(long ms) {
    for (long elapsedMs = 0; elapsedMs <= ms; elapsedMs += 250) {
      recorder.probe(memberThread::add, 250);
    }
    assertEquals(1, memberThread.size());
    memberThread.remove().run();
  }
}

package io.rulemaker.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.membership.MemberInput.ClockStepped;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NodeClocksTest {
  private static final long START_MS = 1_800_000_000_000L;
  private static final long HOUR_MS = 3_600_000;

  private long elapsedMs;
  private long steppedMs;
  private long pauseMs;
  private final NodeClocks clocks = new NodeClocks(this::readWall, () -> elapsedMs * 1_000_000);

  private long readWall() {
    elapsedMs += pauseMs;
    return START_MS + elapsedMs + steppedMs;
  }

  @Test
  void reportsEachWallClockStepOnce() {
    for (long offsetMs : new long[] {HOUR_MS, -HOUR_MS, 0}) {
      steppedMs = offsetMs;
      elapsedMs += 1_000;
      assertEquals(Optional.of(new ClockStepped(offsetMs)), clocks.detectStep());
      assertEquals(Optional.empty(), clocks.detectStep());
      assertEquals(START_MS + elapsedMs, clocks.monotonic().nowMs());
    }
  }

  @Test
  void doesNotTreatProcessPauseAsClockStep() {
    pauseMs = 5_000;
    assertEquals(Optional.empty(), clocks.detectStep());
  }
}

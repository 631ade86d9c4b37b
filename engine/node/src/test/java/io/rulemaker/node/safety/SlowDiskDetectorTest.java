package io.rulemaker.node.safety;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rulemaker.scheduler.config.LossDetection;
import org.junit.jupiter.api.Test;

class SlowDiskDetectorTest {
  private final SlowDiskDetector detector = new SlowDiskDetector();

  private String write(long durationMs) {
    return detector.record(durationMs, new LossDetection(1_000));
  }

  @Test
  void ignoresSpikes() {
    for (long durationMs : new long[] {5_000, 5_000, 10, 5_000, 1_000, 5_000}) {
      assertNull(write(durationMs));
    }
  }

  @Test
  void reportsSlowDiskUntilWriteIsFastOrTimeoutIsRaised() {
    write(1_500);
    write(1_500);
    assertEquals("writes take longer than loss-detection=1s", write(1_500));
    assertNull(detector.record(1_500, new LossDetection(2_000)));
  }
}

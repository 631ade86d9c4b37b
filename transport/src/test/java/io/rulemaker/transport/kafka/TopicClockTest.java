package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.config.LossDetection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests nodes whose monotonic clocks have unrelated origins. */
class TopicClockTest {
  private static final long INTERVAL_MS = 250;
  private static final LossDetection TIMEOUT = LossDetection.DEFAULT;

  private long nowMs;
  private final List<TopicClock> readers = new ArrayList<>();
  private final TopicClock a = start(-5_000_000);
  private final TopicClock b = start(9_000_000);

  private TopicClock start(long originMs) {
    TopicClock clock = new TopicClock(() -> originMs + nowMs);
    readers.add(clock);
    return clock;
  }

  private void append(long stampMs) {
    readers.forEach(reader -> reader.advance(stampMs, TIMEOUT));
  }

  private void run(long ms, TopicClock... writers) {
    for (long passedMs = 0; passedMs < ms; passedMs += INTERVAL_MS) {
      nowMs += INTERVAL_MS;
      for (TopicClock writer : writers) {
        append(writer.nextStampMs());
      }
    }
  }

  /** Returns the stamps that a blocked producer buffers in 30 s. */
  private List<Long> buffer(TopicClock blocked, TopicClock... writers) {
    List<Long> stamps = new ArrayList<>();
    while (stamps.size() < 30_000 / INTERVAL_MS) {
      run(INTERVAL_MS, writers);
      stamps.add(blocked.nextStampMs());
    }
    return stamps;
  }

  @BeforeEach
  void runForOneMinute() {
    append(a.nextStampMs());
    run(60_000, a, b);
  }

  @Test
  void newMemberContinuesClockWithoutGracePeriod() {
    TopicClock joining = start(77);
    run(INTERVAL_MS, joining, a);
    run(5_000, joining);

    assertEquals(5_000, joining.elapsedMs());
    assertEquals(65_000 + INTERVAL_MS, b.elapsedMs());
  }

  @Test
  void heartbeatsBufferedDuringOutageDoNotHideIt() {
    buffer(a).forEach(this::append);
    run(TIMEOUT.reconnectMs() + 1_000, a);

    assertEquals(61_000, b.elapsedMs());
  }

  @Test
  void delayedHeartbeatsOfOneMemberNeitherAdvanceNorPauseClock() {
    buffer(a, b).forEach(this::append);
    run(1_000, a, b);

    assertEquals(91_000, b.elapsedMs());
  }

  @Test
  void pausedReaderMeasuresSameTimeAsOthers() {
    readers.remove(b);
    buffer(a, a).forEach(stampMs -> b.advance(stampMs, TIMEOUT));

    assertEquals(90_000, b.elapsedMs());
  }

  @Test
  void executorFollowsMembersThatHaveAllRestarted() {
    run(5_000);
    run(INTERVAL_MS + TIMEOUT.reconnectMs() + 1_000, start(3));

    assertEquals(61_000, b.elapsedMs());
  }
}

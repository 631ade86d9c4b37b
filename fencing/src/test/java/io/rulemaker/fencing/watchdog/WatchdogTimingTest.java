package io.rulemaker.fencing.watchdog;

import static io.rulemaker.scheduler.config.LossDetection.WATCHDOG_FEED_INTERVAL_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the leader's wait, which it derives from the promise alone, covers the real reset. */
class WatchdogTimingTest {
  private static final List<LossDetection> DETECTIONS =
      LongStream.of(300, 1_000, 3_000, 7_000, 15_000, 60_000, 600_000)
          .mapToObj(LossDetection::new)
          .toList();

  static Stream<WatchdogTiming> timings() {
    return Stream.of(2, 5, 10, 60, 600)
        .flatMap(
            seconds ->
                Stream.of(
                    WatchdogDriver.SOFTDOG.timing(seconds, 0),
                    WatchdogDriver.OTHER.timing(seconds, 0),
                    WatchdogDriver.OTHER.timing(seconds + 9, 9)));
  }

  @ParameterizedTest
  @MethodSource("timings")
  void waitCoversTwoCountdownsEvenIfLossDetectionChanges(WatchdogTiming timing) {
    for (LossDetection atPromise : DETECTIONS) {
      long promisedMs = timing.promiseMs(atPromise);
      for (LossDetection now : DETECTIONS) {
        long graceMs = timing.graceMs(now, promisedMs);
        long resetMs =
            2 * now.leaseMs() + graceMs + WATCHDOG_FEED_INTERVAL_MS + 2 * timing.resetMs();

        assertTrue(resetMs <= now.watchdogWaitMs(promisedMs, true), atPromise + ", then " + now);
        assertTrue(graceMs >= Math.min(now.ms(), timing.timeoutMs()), "a pause is tolerated");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("timings")
  void lateResetDoesNotShortenGracePeriod(WatchdogTiming timing) {
    for (LossDetection detection : DETECTIONS) {
      assertEquals(
          detection.selfFencingGraceMs(timing.timeoutMs()),
          timing.graceMs(detection, timing.promiseMs(detection)));
    }
  }

  @Test
  void promisesPlainTimeoutOfExactDevice() {
    DETECTIONS.forEach(each -> assertEquals(5_000, WatchdogTiming.exact(5_000).promiseMs(each)));
  }

  @Test
  void promisesTwoTimeoutsOfUnknownDriverByDefault() {
    assertEquals(10_000, WatchdogDriver.OTHER.timing(5, 0).promiseMs(LossDetection.DEFAULT));
  }
}

package io.rulemaker.fencing.watchdog;

import static io.rulemaker.scheduler.config.LossDetection.WATCHDOG_FEED_INTERVAL_MS;

import io.rulemaker.scheduler.config.LossDetection;

/**
 * The earliest and the latest time at which a watchdog acts after it was last fed. The feeder must
 * beat the first, and the other members must wait for the second.
 *
 * @param timeoutMs how long the host certainly survives: the device's timeout less any pretimeout
 * @param resetMs when the host has certainly been reset
 */
public record WatchdogTiming(long timeoutMs, long resetMs) {
  /** The timing of a device that cannot be relied on to reset its host within a known time. */
  public static final WatchdogTiming UNKNOWN = new WatchdogTiming(0, 0);

  /** Returns the timing of a device that resets its host exactly at its timeout, in ms. */
  public static WatchdogTiming exact(long timeoutMs) {
    return new WatchdogTiming(timeoutMs, timeoutMs);
  }

  public boolean isKnown() {
    return timeoutMs > 0;
  }

  /**
   * Returns the timeout to promise, in ms. The leader assumes an exact device with that timeout, so
   * it is the shortest one, from {@link #resetMs} on, that leaves room for the full grace period.
   */
  long promiseMs(LossDetection detection) {
    long promisedMs = resetMs;
    while (maxGraceMs(detection, promisedMs) < detection.selfFencingGraceMs(timeoutMs)) {
      promisedMs += WATCHDOG_FEED_INTERVAL_MS;
    }
    return promisedMs;
  }

  /**
   * Returns the grace period that keeps a promise, in ms. It is the full one, unless the loss
   * detection time has been raised a long way since the promise was made.
   */
  long graceMs(LossDetection detection, long promisedMs) {
    return Math.min(detection.selfFencingGraceMs(timeoutMs), maxGraceMs(detection, promisedMs));
  }

  /** The leader waits for a grace period and two countdowns, before and after the close. */
  private long maxGraceMs(LossDetection detection, long promisedMs) {
    return detection.selfFencingGraceMs(promisedMs) + 2 * (promisedMs - resetMs);
  }
}

package io.rulemaker.node.safety;

import io.rulemaker.scheduler.config.LossDetection;

/**
 * Detects a disk whose writes take longer than the loss detection time. Elections cannot
 * distinguish a member with such a disk from one that has failed.
 */
final class SlowDiskDetector {
  /** How many successive writes must be slow, so that a single spike raises no warning. */
  private static final int MIN_SLOW_WRITES = 3;

  private int slowWrites;

  /** Records the duration of a write. Returns the problem to report, or null if there is none. */
  String record(long durationMs, LossDetection timeout) {
    slowWrites = durationMs > timeout.ms() ? Math.min(slowWrites + 1, MIN_SLOW_WRITES) : 0;
    return slowWrites < MIN_SLOW_WRITES
        ? null
        : "writes take longer than " + LossDetection.PROPERTY + "=" + timeout;
  }
}

package io.rulemaker.analysis.history;

import static io.rulemaker.analysis.history.TimelineBuilder.POLL_INTERVAL_MS;

import java.util.OptionalLong;

/**
 * Tracks the periods in which a recording may have missed failures: the gaps between its segments,
 * and the pauses of a leader. All times are in ms since the epoch.
 */
final class RecordingCoverage {
  private static final long NONE = -1;

  private volatile long detectionMs;

  /** The time up to which no message has been missed. Only a live recording has one. */
  private long confirmedMs = NONE;

  /** When the last leader took its first step. The members that joined it were running then. */
  private long electedMs = NONE;

  /** When the current segment began. */
  private long segmentMs;

  /** When the gap before the current segment began, until its failures have been reported. */
  private long gapMs = NONE;

  /**
   * The last long period without a confirmation. The leader may have been paused, and then needs
   * another detection interval to notice the failures of that period.
   */
  private long pausedMs;

  private long resumedMs = Long.MIN_VALUE;

  RecordingCoverage(long detectionMs) {
    this.detectionMs = detectionMs;
  }

  /** Sets the time needed to detect a node failure. Any thread may call this method. */
  void setDetectionMs(long ms) {
    detectionMs = ms;
  }

  /** Continues a saved recording that is complete until the given time. */
  void resume(long completeMs) {
    confirmedMs = completeMs;
  }

  /** Records that the leader took no further step before the given time. */
  void confirm(long atMs) {
    long lastContactMs = Math.max(confirmedMs, segmentMs);
    if (atMs - lastContactMs > detectionMs + POLL_INTERVAL_MS) {
      pausedMs = lastContactMs;
      resumedMs = atMs;
    }
    confirmedMs = atMs;
    closeGap();
  }

  /** Returns the time up to which a recording that ends at {@code endMs} is complete. */
  long completeMs(long endMs) {
    return confirmedMs < 0 ? endMs : confirmedMs;
  }

  /** Returns the time since which a recording that ends at {@code endMs} may lack failures. */
  long unobservedSinceMs(long endMs) {
    return earliestFailureMs(completeMs(endMs) + detectionMs);
  }

  void beginSegment(long gapFromMs, long atMs) {
    gapMs = gapFromMs;
    segmentMs = atMs;
  }

  void recordElection(long atMs) {
    electedMs = atMs;
  }

  /** Records that the leader has reported the failures that occurred before the current segment. */
  void closeGap() {
    gapMs = NONE;
  }

  /**
   * Returns the earliest time at which a node may have failed if the leader reports it now. The
   * report is late if the leader itself was lost, paused or busy since the last confirmation.
   */
  long earliestFailureMs(long atMs) {
    if (gapMs >= 0) {
      return gapMs;
    }
    if (confirmedMs < 0) {
      return atMs - detectionMs;
    }
    long watchedMs = Math.max(electedMs, isCatchingUp(atMs) ? pausedMs : confirmedMs);
    return Math.min(atMs - detectionMs, watchedMs - Math.max(0, detectionMs - POLL_INTERVAL_MS));
  }

  /** Returns the start of the last pause, if the leader may not have reported its events yet. */
  OptionalLong unreportedPauseMs() {
    return isCatchingUp(confirmedMs) ? OptionalLong.of(pausedMs) : OptionalLong.empty();
  }

  private boolean isCatchingUp(long atMs) {
    return atMs <= resumedMs + detectionMs;
  }
}

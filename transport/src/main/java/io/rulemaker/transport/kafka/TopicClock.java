package io.rulemaker.transport.kafka;

import io.rulemaker.scheduler.config.LossDetection;
import java.util.function.LongSupplier;

/**
 * Measures time in a topic of heartbeats without any wall clock.
 *
 * <p>Each member stamps its heartbeats with its monotonic clock, which it sets forward whenever it
 * reads a later stamp, as in Lamport's clock synchronization. The time of a record is the highest
 * stamp up to it, so it does not depend on when a node reads the record. Long gaps in which no
 * member writes are excluded, and so is the time that nodes need to reconnect after each gap.
 */
final class TopicClock {
  private final LongSupplier monotonicMs;

  /** The difference between the members' common clock and the monotonic clock. */
  private long offsetMs;

  private boolean started;
  private boolean readSinceStamp;
  private long ownStampMs;
  private long newestStampMs;

  /** The monotonic time at which the newest stamp was read. */
  private long advancedAtMs;

  /** How long after its writing the newest stamp was read, because this node had read nothing. */
  private long lagMs;

  private long graceLeftMs;
  private long elapsedMs;

  TopicClock(LongSupplier monotonicMs) {
    this.monotonicMs = monotonicMs;
  }

  /**
   * Returns the stamp for this member's next heartbeat. It stands still while nothing is read.
   * Otherwise the heartbeats that a producer buffers during an outage would hide the gap.
   */
  long nextStampMs() {
    if (readSinceStamp) {
      readSinceStamp = false;
      ownStampMs = monotonicMs.getAsLong() + offsetMs;
    }
    return ownStampMs;
  }

  /** Advances to the stamp of a member's heartbeat. */
  void advance(long stampMs, LossDetection timeout) {
    long nowMs = monotonicMs.getAsLong();
    if (!started) {
      started = true;
      offsetMs = stampMs - nowMs;
      newestStampMs = stampMs;
      advancedAtMs = nowMs;
    }
    readSinceStamp = true;
    long gapMs = timeout.ms() / 2;
    long stepMs = stampMs - newestStampMs;
    // An executor can outlive all members, whose stamps then begin at zero again.
    boolean restarted = stepMs < -gapMs && nowMs - advancedAtMs > gapMs;
    if (stepMs <= 0 && !restarted) {
      return;
    }
    if (Math.abs(stepMs) <= gapMs) {
      elapsedMs += Math.max(0, stepMs - graceLeftMs);
      graceLeftMs = Math.max(0, graceLeftMs - stepMs);
    } else if (nowMs + offsetMs - newestStampMs > gapMs) {
      // This node's clock confirms the gap, so it is not just adopting an older member's clock.
      pause(timeout);
    }
    long silentMs = nowMs - advancedAtMs;
    lagMs = restarted ? 0 : Math.max(0, lagMs + (silentMs > gapMs ? silentMs : 0) - stepMs);
    offsetMs += Math.max(0, stampMs - nowMs - offsetMs);
    newestStampMs = stampMs;
    advancedAtMs = nowMs;
  }

  /** Excludes the time that nodes need to reconnect. */
  void pause(LossDetection timeout) {
    graceLeftMs = timeout.reconnectMs();
  }

  /** Returns the monotonic time at which the newest stamp was written; now if there is none. */
  long writtenMs() {
    return started ? advancedAtMs - lagMs : monotonicMs.getAsLong();
  }

  /** Returns the time that counts toward the silence of a node. */
  long elapsedMs() {
    return elapsedMs;
  }
}

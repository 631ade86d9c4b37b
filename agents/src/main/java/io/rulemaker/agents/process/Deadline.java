package io.rulemaker.agents.process;

import io.rulemaker.controller.port.TaskTimer;

/**
 * A time limit that counts timer ticks instead of reading a clock. A long pause of the whole
 * machine counts as one tick, so it does not cause a timeout. Thread-safe.
 */
public final class Deadline implements AutoCloseable {
  private static final int TICKS = 10;

  private final TaskTimer timers;
  private final long tickMs;
  private final Runnable onExpiry;
  private TaskTimer.Timer next;
  private int ticksLeft = TICKS;
  private boolean suspended;
  private boolean closed;
  private volatile boolean expired;

  /** Starts the time limit. {@code onExpiry} must not block, and never runs after closing. */
  public Deadline(TaskTimer timers, long limitMs, Runnable onExpiry) {
    this.timers = timers;
    this.tickMs = (limitMs - 1) / TICKS + 1;
    this.onExpiry = onExpiry;
    schedule();
  }

  private synchronized void schedule() {
    next = timers.after(tickMs, this::tick);
  }

  private synchronized void tick() {
    if (closed) {
      return;
    }
    if (suspended || --ticksLeft > 0) {
      schedule();
    } else {
      expired = true;
      onExpiry.run();
    }
  }

  /** Pauses or resumes the countdown. */
  public synchronized void setSuspended(boolean value) {
    suspended = value;
  }

  /** Returns the time that has counted so far, rounded down to a tenth of the limit. */
  synchronized long elapsedMs() {
    return (TICKS - ticksLeft) * tickMs;
  }

  public boolean hasExpired() {
    return expired;
  }

  @Override
  public synchronized void close() {
    closed = true;
    next.cancel();
  }
}

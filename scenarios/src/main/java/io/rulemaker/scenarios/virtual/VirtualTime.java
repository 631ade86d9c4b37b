package io.rulemaker.scenarios.virtual;

import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.TaskTimer;
import java.util.PriorityQueue;

/** A discrete-event clock that jumps from one scheduled event to the next. */
public final class VirtualTime implements Clock, TaskTimer {
  private final PriorityQueue<Due> due = new PriorityQueue<>();
  private long nowMs;
  private long counter;

  /** Creates a clock that starts at the given time, in ms since 1970. */
  public VirtualTime(long startMs) {
    this.nowMs = startMs;
  }

  /** A scheduled event. Events due at the same time run in the order in which they were added. */
  private static final class Due implements Comparable<Due> {
    final long atMs;
    final long number;
    final Runnable task;
    boolean cancelled;

    Due(long atMs, long number, Runnable task) {
      this.atMs = atMs;
      this.number = number;
      this.task = task;
    }

    @Override
    public int compareTo(Due other) {
      int byTime = Long.compare(atMs, other.atMs);
      return byTime != 0 ? byTime : Long.compare(number, other.number);
    }
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public Timer after(long delayMs, Runnable task) {
    Due entry = new Due(nowMs + delayMs, ++counter, task);
    due.add(entry);
    return () -> entry.cancelled = true;
  }

  /**
   * Runs the next event if it is due by the given time; otherwise advances the clock to that time
   * and returns false.
   */
  public boolean next(long untilMs) {
    while (!due.isEmpty() && due.peek().cancelled) {
      due.poll();
    }
    if (due.isEmpty() || due.peek().atMs > untilMs) {
      nowMs = Math.max(nowMs, untilMs);
      return false;
    }
    Due entry = due.poll();
    nowMs = Math.max(nowMs, entry.atMs);
    entry.task.run();
    return true;
  }
}

package io.rulemaker.scenarios.virtual;

import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.TaskTimer;
import java.util.Comparator;
import java.util.TreeMap;

/** A discrete-event clock that jumps from one scheduled event to the next. */
public final class VirtualTime implements Clock, TaskTimer {
  private final TreeMap<Due, Runnable> tasks =
      new TreeMap<>(Comparator.comparingLong(Due::atMs).thenComparingLong(Due::number));
  private long nowMs;
  private long counter;

  /** Creates a clock that starts at the given time, in ms since 1970. */
  public VirtualTime(long startMs) {
    this.nowMs = startMs;
  }

  /**
   * The due time of an event. Events due at the same time run in the order in which they were
   * scheduled.
   */
  private record Due(long atMs, long number) {}

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public Timer after(long delayMs, Runnable task) {
    Due due = new Due(nowMs + delayMs, ++counter);
    tasks.put(due, task);
    return () -> tasks.remove(due);
  }

  /**
   * Runs the next event if it is due by the given time; otherwise advances the clock to that time
   * and returns false.
   */
  public boolean next(long untilMs) {
    if (tasks.isEmpty() || tasks.firstKey().atMs() > untilMs) {
      nowMs = Math.max(nowMs, untilMs);
      return false;
    }
    nowMs = Math.max(nowMs, tasks.firstKey().atMs());
    tasks.pollFirstEntry().getValue().run();
    return true;
  }
}

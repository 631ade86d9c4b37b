package io.rulemaker.simulator;

import io.rulemaker.controller.port.Clock;
import io.rulemaker.controller.port.TaskTimer;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** A discrete-event clock that jumps from one scheduled event to the next. */
public final class VirtualTime implements Clock, TaskTimer {
  private final TreeMap<Due, Task> tasks =
      new TreeMap<>(Comparator.comparingLong(Due::atMs).thenComparingLong(Due::number));
  private long nowMs;
  private long counter;
  private long skippedMs;

  /** Creates a clock that starts at the given time, in ms since 1970. */
  public VirtualTime(long startMs) {
    this.nowMs = startMs;
  }

  /**
   * The due time of an event. Events due at the same time run in the order in which they were
   * scheduled.
   */
  private record Due(long atMs, long number) {}

  /** A scheduled event. */
  private final class Task implements Timer {
    private final Runnable action;
    private final long scheduledMs = nowMs;
    private Due due;

    private Task(Runnable action) {
      this.action = action;
    }

    private void scheduleAt(Due time) {
      due = time;
      tasks.put(time, this);
    }

    @Override
    public void cancel() {
      tasks.remove(due);
    }
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public Timer after(long delayMs, Runnable task) {
    Task scheduled = new Task(task);
    scheduled.scheduleAt(new Due(nowMs + delayMs, ++counter));
    return scheduled;
  }

  /** Returns the time without the skipped periods, in ms. Timeouts are measured on this clock. */
  public long runningMs() {
    return nowMs - skippedMs;
  }

  /**
   * Skips a period in which only recurring events, such as heartbeats, would occur. Events
   * scheduled since {@code recentSinceMs} are treated as recurring and are postponed by the skipped
   * time. The period ends when the first other event is due.
   *
   * @param recentSinceMs the time since which only recurring events were scheduled
   * @param untilMs the latest end of the period
   */
  void skip(long recentSinceMs, long untilMs) {
    List<Task> recurring =
        tasks.values().stream().filter(task -> task.scheduledMs >= recentSinceMs).toList();
    recurring.forEach(Task::cancel);
    long endMs = tasks.isEmpty() ? untilMs : Math.min(untilMs, tasks.firstKey().atMs());
    long byMs = Math.max(0, endMs - nowMs);
    recurring.forEach(task -> task.scheduleAt(new Due(task.due.atMs() + byMs, task.due.number())));
    nowMs += byMs;
    skippedMs += byMs;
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
    tasks.pollFirstEntry().getValue().action.run();
    return true;
  }
}

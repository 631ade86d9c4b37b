package io.rulemaker.node.runtime;

import io.rulemaker.controller.port.TaskTimer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a task only while there is something to watch, so that a feature that is not in use wakes
 * no thread. Thread-safe.
 */
@NullMarked
public final class Poller {
  private final TaskTimer timers;
  private final long intervalMs;
  private final Runnable task;
  private final BooleanSupplier needed;
  private final Object running = new Object();
  private TaskTimer.@Nullable Timer next;

  /** Creates a poller that sleeps until {@link #wake}. {@code needed} is tested after each run. */
  public Poller(TaskTimer timers, long intervalMs, Runnable task, BooleanSupplier needed) {
    this.timers = timers;
    this.intervalMs = intervalMs;
    this.task = task;
    this.needed = needed;
  }

  /** Runs the task soon. Call this whenever it may have become needed. */
  public synchronized void wake() {
    if (next != null) {
      next.cancel();
    }
    next = timers.after(0, this::run);
  }

  private void run() {
    synchronized (this) {
      next = null;
    }
    boolean again = true; // A task that fails is repeated.
    try {
      synchronized (running) {
        task.run();
        again = needed.getAsBoolean();
      }
    } finally {
      if (again) {
        repeat();
      }
    }
  }

  private synchronized void repeat() {
    if (next == null) {
      next = timers.after(intervalMs, this::run);
    }
  }
}

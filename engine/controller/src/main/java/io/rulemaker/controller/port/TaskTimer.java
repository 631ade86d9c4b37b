package io.rulemaker.controller.port;

/** Schedules delayed tasks in real or virtual time. */
@FunctionalInterface
public interface TaskTimer {

  /** Runs a task once after a delay in ms; with 0 it runs soon, but never within this call. */
  Timer after(long delayMs, Runnable task);

  /** A handle for a scheduled task. */
  @FunctionalInterface
  interface Timer {
    /** Cancels the task if it has not begun yet. */
    void cancel();
  }
}

package io.rulemaker.agents;

import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.TaskTimer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Notices that the cluster no longer monitors a unit, as in maintenance, because no further
 * operation follows in time. Thread-safe.
 */
@NullMarked
final class UnmonitoredUnits {
  /** How late a monitor may begin. */
  private static final long TOLERANCE_MS = 2_000;

  /** How long the first monitor may take to follow a start or a probe. */
  private static final long FIRST_MONITOR_MS = 60_000;

  private final TaskTimer timers;
  private final Map<String, Wait> waits = new HashMap<>();
  private long lastNumber;

  private record Wait(long number, TaskTimer.Timer timer) {}

  UnmonitoredUnits(TaskTimer timers) {
    this.timers = timers;
  }

  /** Runs a task unless another operation begins in time after the one that has just finished. */
  synchronized void expect(String unit, OperationRequest finished, Runnable whenOverdue) {
    cancel(unit);
    long number = ++lastNumber;
    long delayMs = finished.recurring() ? finished.intervalMs() + TOLERANCE_MS : FIRST_MONITOR_MS;
    waits.put(
        unit, new Wait(number, timers.after(delayMs, () -> expire(unit, number, whenOverdue))));
  }

  /** Ends the wait for a unit. When this returns, its task has either finished or will not run. */
  synchronized void cancel(String unit) {
    Wait wait = waits.remove(unit);
    if (wait != null) {
      wait.timer().cancel();
    }
  }

  private synchronized void expire(String unit, long number, Runnable task) {
    Wait wait = waits.get(unit);
    if (wait != null && wait.number() == number) {
      waits.remove(unit);
      task.run();
    }
  }
}

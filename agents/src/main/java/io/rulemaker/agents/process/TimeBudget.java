package io.rulemaker.agents.process;

import java.util.function.LongSupplier;

/**
 * Charges the time that an operation has already used to the processes that its thread launches. A
 * thread that returns from a hung file system after the deadline therefore launches nothing.
 */
public final class TimeBudget {
  private static final ThreadLocal<LongSupplier> USED_MS = ThreadLocal.withInitial(() -> () -> 0);

  private TimeBudget() {}

  /** Runs the part of an operation that prepares and launches its processes. */
  public static void charge(Deadline deadline, Runnable launch) {
    USED_MS.set(() -> deadline.hasExpired() ? Long.MAX_VALUE : deadline.elapsedMs());
    try {
      launch.run();
    } finally {
      USED_MS.remove();
    }
  }

  /** Returns how much of a process's timeout the calling thread has used, in ms. */
  static long usedMs(ProcessSpec spec) {
    return Math.min(USED_MS.get().getAsLong(), spec.timeoutMs());
  }
}

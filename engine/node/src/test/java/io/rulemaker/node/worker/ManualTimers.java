package io.rulemaker.node.worker;

import io.rulemaker.controller.port.TaskTimer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Timers that a test fires manually. Only timers with one specific delay ever fire. */
public final class ManualTimers implements TaskTimer {
  /** The analysis time limit; the test fires its timer ticks manually. */
  public static final long TIMEOUT_MS = 770_000;

  private final BlockingQueue<Runnable> ticks = new LinkedBlockingQueue<>();

  @Override
  public Timer after(long delayMs, Runnable task) {
    if (delayMs == TIMEOUT_MS / 10) {
      ticks.add(task);
    }
    return () -> ticks.remove(task);
  }

  /**
   * Waits until a worker has begun an analysis, and advances the timers by a tenth of its time
   * limit.
   */
  public void tick() throws InterruptedException {
    ticks.take().run();
  }
}

package io.rulemaker.node.runtime;

import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.controller.port.TaskTimer;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Timers on a monotonic clock, which changes of the system time do not affect. */
public final class NodeTimers implements TaskTimer, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTimers.class);

  private final FixedPool threads;

  /** Starts the threads, which the module's README lists by this name. */
  public NodeTimers(int count, String name) {
    threads = new FixedPool(count, name).discardingAfterShutdown();
  }

  @Override
  public Timer after(long delayMs, Runnable task) {
    ScheduledFuture<?> scheduled =
        threads.schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
    return () -> scheduled.cancel(false);
  }

  /** Runs a task repeatedly, with a delay between the end of one run and the next. */
  public void every(long delayMs, Runnable task) {
    threads.scheduleWithFixedDelay(() -> run(task), delayMs, delayMs, TimeUnit.MILLISECONDS);
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      LOG.error("Internal error in a timer task; Rulemaker keeps running", e);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}

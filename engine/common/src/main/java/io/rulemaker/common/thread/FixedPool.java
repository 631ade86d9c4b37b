package io.rulemaker.common.thread;

import com.google.common.util.concurrent.Uninterruptibles;
import io.rulemaker.common.DaemonThread;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * A pool that starts its threads at once and keeps them, so that no task depends on the creation of
 * a thread. The exception of a task goes to the handler for uncaught exceptions, instead of staying
 * unnoticed in its future.
 */
public final class FixedPool extends ScheduledThreadPoolExecutor {
  public FixedPool(int threads, ThreadFactory factory) {
    super(threads, factory);
    setRemoveOnCancelPolicy(true);
    prestartAllCoreThreads();
  }

  /** Creates a pool of daemon threads. */
  public FixedPool(int threads, String name) {
    this(threads, task -> new DaemonThread(task, name));
  }

  /** Makes the pool ignore tasks after its shutdown, instead of throwing an exception. */
  public FixedPool discardingAfterShutdown() {
    setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    return this;
  }

  @Override
  protected void afterExecute(Runnable task, @Nullable Throwable thrown) {
    if (task instanceof Future<?> future && future.isDone() && !future.isCancelled()) {
      try {
        Uninterruptibles.getUninterruptibly(future);
      } catch (ExecutionException e) {
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
      }
    }
  }
}

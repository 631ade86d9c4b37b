package io.rulemaker.common.thread;

import io.rulemaker.common.ThreadShortageException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs each task on a thread of its own, so that a task that blocks delays no other. While the host
 * cannot create threads, tasks queue for reserve threads that were started in advance.
 */
public final class ElasticPool extends ThreadPoolExecutor {
  private static final long IDLE_TIMEOUT_SECONDS = 30;

  private final FixedPool reserve;

  private static final class Shared {
    static final ElasticPool POOL = new ElasticPool(2, "background");
  }

  /** Creates a pool that rejects a task if {@code maxThreads} are busy. */
  public ElasticPool(int reserveThreads, int maxThreads, ThreadFactory factory) {
    super(0, maxThreads, IDLE_TIMEOUT_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), factory);
    this.reserve = new FixedPool(reserveThreads, factory);
  }

  /** Creates an unbounded pool for short tasks, which have the service's real-time priority. */
  public ElasticPool(int reserveThreads, String name) {
    this(reserveThreads, Integer.MAX_VALUE, task -> ThreadPriority.realTimeThread(task, name));
  }

  /** Returns the pool for occasional tasks. A service must call this once while it starts. */
  public static Executor shared() {
    return Shared.POOL;
  }

  /** Makes the pool ignore tasks after its shutdown, instead of throwing an exception. */
  public ElasticPool discardingAfterShutdown() {
    setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    reserve.discardingAfterShutdown();
    return this;
  }

  @Override
  public void execute(Runnable task) {
    try {
      super.execute(task);
    } catch (ThreadShortageException e) {
      reserve.execute(task);
    }
  }

  @Override
  public void shutdown() {
    super.shutdown();
    reserve.shutdown();
  }

  @Override
  public List<Runnable> shutdownNow() {
    List<Runnable> waiting = reserve.shutdownNow();
    super.shutdownNow();
    return waiting;
  }
}

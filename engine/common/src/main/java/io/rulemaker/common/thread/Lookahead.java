package io.rulemaker.common.thread;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.rulemaker.common.DaemonThread;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Computes independent results on all cores, and returns them in the order of their tasks. The
 * caller therefore sees the same sequence on any number of cores. A task must not use this class.
 */
@NullMarked
public final class Lookahead<T> implements Iterator<T>, AutoCloseable {
  /** The heap that is reserved for each task, so that many cores cannot exhaust a small heap. */
  private static final long BYTES_PER_TASK = 256L << 20;

  private static final int THREADS =
      (int)
          Math.max(
              1,
              Math.min(
                  Runtime.getRuntime().availableProcessors(),
                  Runtime.getRuntime().maxMemory() / BYTES_PER_TASK));

  /** Its threads never exit, because that would also terminate a compiler that they started. */
  private static final ExecutorService POOL =
      Executors.newFixedThreadPool(THREADS, task -> new DaemonThread(task, "lookahead"));

  private final Iterator<? extends Supplier<T>> tasks;
  private final Deque<Future<T>> started = new ArrayDeque<>();

  /** The tasks are taken from the iterator on the caller's thread, a few before they are needed. */
  public Lookahead(Iterator<? extends Supplier<T>> tasks) {
    this.tasks = tasks;
  }

  @Override
  public boolean hasNext() {
    return !started.isEmpty() || tasks.hasNext();
  }

  /** Waits for the next result, or throws what its task has thrown. */
  @Override
  public T next() {
    while (started.size() < 4 * THREADS && tasks.hasNext()) {
      started.add(POOL.submit(tasks.next()::get));
    }
    try {
      return Objects.requireNonNull(Uninterruptibles.getUninterruptibly(started.remove()));
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause() == null ? e : e.getCause());
      throw new IllegalStateException(e);
    }
  }

  /** Drops the tasks that have not begun. */
  @Override
  public void close() {
    started.forEach(task -> task.cancel(false));
  }
}

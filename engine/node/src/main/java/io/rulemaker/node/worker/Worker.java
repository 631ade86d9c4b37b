package io.rulemaker.node.worker;

import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.analysis.Analyzer;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.analysis.survive.Progress;
import io.rulemaker.cib.Element;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.port.TaskTimer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs analyses in a confined child process, one at a time and in order. The process is started
 * when needed. If it dies or exceeds a limit, only the running analysis fails, with an {@link
 * AdminException}, and the next one gets a new process. The kind of the exception is {@code
 * TRY_AGAIN} if the analysis has not begun. Thread-safe.
 */
public final class Worker implements Analyzer, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  private final WorkerKind kind;
  private final WorkerLimits limits;
  private final TaskTimer timers;
  private final Runnable onExit;
  private final ExecutorService thread;
  private volatile WorkerProcess process;
  private volatile boolean closed;

  // These fields are accessed only by the worker thread.
  private Element sentCib;
  private long analyses;
  private long readyNanos = System.nanoTime();

  /** Creates a worker without starting its process. */
  public Worker(WorkerKind kind, WorkerLimits limits, TaskTimer timers) {
    this(kind, limits, timers, () -> {});
  }

  /**
   * Creates a worker that calls {@code onExit} whenever its process exits before {@link #close}.
   */
  public Worker(WorkerKind kind, WorkerLimits limits, TaskTimer timers, Runnable onExit) {
    this.kind = kind;
    this.limits = limits;
    this.timers = timers;
    this.onExit = onExit;
    // A process inherits the priority of the thread that starts it.
    this.thread = new FixedPool(1, task -> ThreadPriority.computeThread(task, kind + "-worker"));
  }

  @Override
  public <R> R run(Analysis<R> analysis) {
    return runReporting(analysis, Progress.NONE);
  }

  @Override
  public <R> R runReporting(Analysis<R> analysis, Progress progress) {
    return await(enqueue(() -> analysis, progress));
  }

  /**
   * Runs an analysis of a CIB, which must not change afterwards. The process keeps the CIB, so the
   * next analysis sends only what differs.
   */
  public <R> R runOn(Element cib, Function<CibUpdate, Analysis<R>> analysis) {
    Supplier<Analysis<R>> withChanges =
        () -> {
          CibUpdate update = CibUpdate.between(sentCib, cib);
          sentCib = cib;
          return analysis.apply(update);
        };
    return await(enqueue(withChanges, Progress.NONE));
  }

  private static <R> R await(CompletableFuture<R> result) {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof AdminException failure
          ? failure
          : AdminException.Kind.INTERNAL.exception(e, "internal error: %s", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw shuttingDown();
    }
  }

  /** Queues an analysis. The future's callbacks must not block. */
  public <R> CompletableFuture<R> submit(Analysis<R> analysis) {
    return enqueue(() -> analysis, Progress.NONE);
  }

  private <R> CompletableFuture<R> enqueue(Supplier<Analysis<R>> analysis, Progress progress) {
    long queuedNanos = System.nanoTime();
    CompletableFuture<R> result = new CompletableFuture<>();
    Runnable task =
        () -> {
          try {
            result.complete(execute(analysis, progress, queuedNanos));
          } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
          }
        };
    try {
      thread.execute(task);
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(shuttingDown());
    }
    return result;
  }

  private <R> R execute(Supplier<Analysis<R>> analysis, Progress progress, long queuedNanos) {
    // Time spent waiting for a process to start does not count toward the queue timeout.
    long waitedNanos = Math.min(System.nanoTime() - queuedNanos, System.nanoTime() - readyNanos);
    if ((kind == WorkerKind.REQUESTS || kind == WorkerKind.FAILURES)
        && waitedNanos > TimeUnit.MILLISECONDS.toNanos(limits.timeoutMs())) {
      throw TRY_AGAIN.exception("the node is busy with other analyses; try again later");
    }
    WorkerProcess running = isRunning() ? process : start();
    try {
      return running.run(analysis.get(), progress);
    } catch (RuntimeException | Error e) {
      sentCib = null; // It is unknown whether the process has applied the changes.
      throw e;
    } finally {
      long number = ++analyses;
      if (kind != WorkerKind.DECISIONS && !closed) {
        timers.after(kind.idleMs(), () -> stopIfIdleSince(number));
      }
    }
  }

  private WorkerProcess start() {
    requireOpen();
    WorkerProcess started;
    try {
      started = new WorkerProcess(kind, limits, timers);
    } catch (IOException e) {
      throw cannotStart(e);
    }
    process = started;
    sentCib = null;
    requireOpen();
    started.onExit(
        () -> {
          if (!closed) {
            onExit.run();
          }
        });
    try {
      started.awaitReady();
    } catch (AdminException e) {
      throw cannotStart(e);
    }
    readyNanos = System.nanoTime();
    LOG.info("Started the '{}' worker process (PID {})", kind, started.pid());
    return started;
  }

  private static AdminException cannotStart(Exception cause) {
    return TRY_AGAIN.exception(cause, "cannot start a worker process: %s", cause.getMessage());
  }

  private void requireOpen() {
    if (closed) {
      close(); // A process may have started in the meantime.
      throw shuttingDown();
    }
  }

  private void stopIfIdleSince(long analysis) {
    if (!closed) {
      thread.execute(
          () -> {
            if (analyses == analysis) {
              process.kill();
              sentCib = null;
            }
          });
    }
  }

  /** Returns whether the process is running. */
  public boolean isRunning() {
    WorkerProcess current = process;
    return current != null && current.isUsable();
  }

  private static AdminException shuttingDown() {
    return TRY_AGAIN.exception("the node service is shutting down");
  }

  /** Kills the process. Running and queued analyses fail. */
  @Override
  public void close() {
    closed = true;
    thread.shutdown();
    WorkerProcess current = process;
    if (current != null) {
      current.kill();
    }
  }
}

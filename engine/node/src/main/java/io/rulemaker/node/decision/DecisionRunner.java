package io.rulemaker.node.decision;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.common.thread.FixedPool;
import io.rulemaker.common.thread.ThreadPriority;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.decision.DecisionTask.Outcome;
import io.rulemaker.node.worker.Worker;
import io.rulemaker.node.worker.WorkerKind;
import io.rulemaker.node.worker.WorkerLimits;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes decisions in a worker process, so that the member keeps running if a decision fails,
 * hangs or exhausts the memory. A process that exits is replaced and warmed up again. Each request
 * sends only the changes to the CIB. Thread-safe.
 */
public final class DecisionRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DecisionRunner.class);

  /** The fraction of the decision timeout after which custom rules are cancelled. */
  private static final double CANCEL_AFTER = 0.8;

  /** The delay before a worker process that has exited is restarted. */
  static final long RESTART_DELAY_MS = 1_000;

  /** The delay before a failed restart is retried. */
  static final long RETRY_DELAY_MS = 15_000;

  private final long timeoutMs;
  private final TaskTimer timers;
  private final Consumer<MemberInput> results;
  private final Worker worker;
  private final ExecutorService thread =
      new FixedPool(1, task -> ThreadPriority.computeThread(task, "decisions"));
  private final AtomicBoolean restartPending = new AtomicBoolean();
  private volatile MemberOutput.Decide newest;
  private volatile List<PolicySource> expected = List.of();

  private volatile String obstacle;
  private volatile int lastActionCount;
  private Consumer<Optional<String>> obstacleListener = any -> {};

  /**
   * Creates a runner that passes each decision, or the reason why it failed, to a consumer. It also
   * reports each failed attempt to replace the process.
   */
  public DecisionRunner(WorkerLimits limits, TaskTimer timers, Consumer<MemberInput> results) {
    this.timeoutMs = limits.timeoutMs();
    this.timers = timers;
    this.results = results;
    this.worker = new Worker(WorkerKind.DECISIONS, limits, timers, this::requestRestart);
  }

  /**
   * Starts the process if necessary, and loads the built-in policies and the given ones into it.
   *
   * @return completes with the reason why this node cannot compute decisions, or with null
   */
  public CompletableFuture<String> warmUp(List<PolicySource> policies) {
    expected = policies;
    return CompletableFuture.supplyAsync(this::warmUp, thread);
  }

  private String warmUp() {
    List<PolicySource> policies = expected;
    String problem = WarmUp.run(snapshot -> decide(snapshot, policies));
    if (problem != null && !policies.isEmpty()) {
      LOG.warn(
          "Cannot preload the custom policies; warming up with the built-in policies only: {}",
          problem);
      expected = List.of();
      return warmUp();
    }
    return problem;
  }

  private void requestRestart() {
    if (restartPending.compareAndSet(false, true)) {
      restartAfter(RESTART_DELAY_MS);
    }
  }

  private void restartAfter(long delayMs) {
    if (!thread.isShutdown()) {
      timers.after(delayMs, () -> thread.execute(this::restart));
    }
  }

  private void restart() {
    if (!worker.isRunning()) {
      LOG.warn("The decision worker process has exited; restarting it");
      String problem = warmUp();
      if (problem != null) {
        LOG.error(
            "This node cannot compute decisions; retrying in {} ms: {}", RETRY_DELAY_MS, problem);
        setObstacle(problem);
        results.accept(new MemberInput.DeciderUnavailable(problem));
        restartAfter(RETRY_DELAY_MS);
        return;
      }
    }
    setObstacle(null);
    restartPending.set(false);
    if (!worker.isRunning()) {
      requestRestart(); // The new process has already exited.
    }
  }

  private synchronized void setObstacle(String problem) {
    obstacle = problem;
    obstacleListener.accept(obstacle());
  }

  /** Passes the {@link #obstacle} to a listener, now and whenever it may have changed. */
  synchronized void reportObstacleTo(Consumer<Optional<String>> listener) {
    obstacleListener = listener;
    listener.accept(obstacle());
  }

  /** Returns why the process cannot be replaced; empty while this node can compute decisions. */
  Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /** Returns the worker, for analyses that are too short to delay a decision noticeably. */
  Worker worker() {
    return worker;
  }

  /** Returns the number of lines in the summary of the last delivered decision. */
  int lastActionCount() {
    return lastActionCount;
  }

  /** Starts computing a decision. The result of any earlier request is discarded. */
  public void begin(MemberOutput.Decide request) {
    newest = request;
    ClusterSnapshot input =
        new ClusterSnapshot(request.snapshot().cib().copy(), request.snapshot().now());
    thread.execute(() -> compute(request, input));
  }

  private void compute(MemberOutput.Decide request, ClusterSnapshot input) {
    if (request != newest) {
      return;
    }
    Outcome outcome = decide(input, request.policies());
    if (request != newest) {
      return;
    }
    if (outcome.plan() != null) {
      lastActionCount = outcome.plan().summary().size();
      results.accept(new MemberInput.Decided(request.requestId(), outcome.plan()));
    } else {
      results.accept(
          new MemberInput.DecisionFailed(
              request.requestId(),
              outcome.failure(),
              outcome.file(),
              outcome.compilerUnavailable()));
    }
  }

  private Outcome decide(ClusterSnapshot snapshot, List<PolicySource> policies) {
    try {
      long cancelAfterMs = (long) (CANCEL_AFTER * timeoutMs);
      // The saved input has the date too, so its explanation finds the same CIB in the worker.
      return worker.runOn(
          snapshot.cib().copy().set("execution-date", Long.toString(snapshot.now())),
          changes -> new DecisionTask(changes, snapshot.now(), policies, cancelAfterMs));
    } catch (AdminException e) {
      return new Outcome(null, e.getMessage(), null, false);
    }
  }

  @Override
  public void close() {
    newest = null;
    thread.shutdownNow();
    worker.close();
  }
}

package io.rulemaker.node.decision;

import io.rulemaker.analysis.guard.OscillationDetector;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.runtime.ThreadPriority;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes decisions on a dedicated thread, so that the member keeps running if a decision fails or
 * hangs. The thread caches parsed input between decisions. Shortly before the deadline, user rules
 * are signaled to stop and to report which rule was running. A thread that misses the deadline is
 * abandoned, together with its cache, and replaced.
 */
public final class DecisionRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DecisionRunner.class);

  /**
   * The number of timer ticks after which a decision times out. Counting ticks keeps a long process
   * pause from causing a timeout, because the pause counts as one tick.
   */
  private static final int CHECKS_PER_DEADLINE = 10;

  private final Policies policies;
  private final long deadlineMs;
  private final TaskTimer timers;
  private final Consumer<MemberInput> results;
  private Worker worker;

  /** Compiles user policies. */
  @FunctionalInterface
  public interface Policies {
    PolicySet get(List<PolicySource> sources) throws PolicyException;
  }

  /** Creates a runner that passes each decision, or the reason why it failed, to a consumer. */
  public DecisionRunner(
      Policies policies, long deadlineMs, TaskTimer timers, Consumer<MemberInput> results) {
    this.policies = policies;
    this.deadlineMs = deadlineMs;
    this.timers = timers;
    this.results = results;
  }

  /** Starts computing a decision, abandoning any that is still in progress. */
  public synchronized void begin(MemberOutput.Decide request) {
    if (worker != null && worker.inProgress != null) {
      worker.inProgress = null; // Discard the result of the superseded decision.
      worker.abandon();
      worker = null;
    }
    if (worker == null) {
      worker = new Worker();
      worker.thread.start();
    }
    worker.inProgress = request;
    worker.cancelled = false;
    worker.pendingRequests.add(request);
    checkProgress(worker, request, CHECKS_PER_DEADLINE);
  }

  private void checkProgress(Worker owner, MemberOutput.Decide request, int checksLeft) {
    timers.after(
        deadlineMs / CHECKS_PER_DEADLINE,
        () -> {
          if (checksLeft == 1) {
            onDeadline(owner, request);
            return;
          }
          synchronized (this) {
            if (owner.inProgress == request) {
              owner.cancelled = checksLeft == 2;
              checkProgress(owner, request, checksLeft - 1);
            }
          }
        });
  }

  private void onDeadline(Worker owner, MemberOutput.Decide request) {
    synchronized (this) {
      if (owner.inProgress != request) {
        return;
      }
      owner.inProgress = null;
      worker = null;
    }
    String reason = "no decision within " + deadlineMs / 1000.0 + " s";
    owner.abandon();
    LOG.error(
        "The scheduler timed out ({}); abandoning its thread, which may keep running until it"
            + " finishes",
        reason);
    results.accept(new MemberInput.DecisionFailed(request.requestId(), reason));
  }

  /** Marks a decision as finished and returns whether its result is still needed. */
  private synchronized boolean finish(Worker owner, MemberOutput.Decide request) {
    boolean awaited = owner.inProgress == request;
    if (awaited) {
      owner.inProgress = null;
    }
    return awaited;
  }

  @Override
  public synchronized void close() {
    if (worker != null) {
      worker.abandon();
    }
  }

  private final class Worker {
    final BlockingQueue<MemberOutput.Decide> pendingRequests = new LinkedBlockingQueue<>();
    final Thread thread = new DaemonThread(this::run, "decisions");

    /** The request in progress; null if idle. Guarded by the enclosing instance. */
    MemberOutput.Decide inProgress;

    volatile boolean cancelled;

    /** The kernel thread ID, or null if unknown. */
    private volatile String threadId;

    private PolicySet sessionPolicies;
    private SchedulerSession session;

    private void run() {
      threadId = ThreadPriority.setCompute();
      try {
        while (!Thread.interrupted()) {
          MemberOutput.Decide request = pendingRequests.take();
          MemberInput result = compute(request);
          if (finish(this, request)) {
            results.accept(result);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // the worker was abandoned
      }
    }

    private MemberInput compute(MemberOutput.Decide request) {
      try {
        Decision decision = decide(request.snapshot(), policies.get(request.policies()));
        return new MemberInput.Decided(request.requestId(), TransitionPlan.of(decision));
      } catch (PolicyException e) {
        return new MemberInput.DecisionFailed(
            request.requestId(), e.problems().get(0), e.fileAmong(request.policies()));
      } catch (PolicyFailure e) {
        session = null;
        return new MemberInput.DecisionFailed(request.requestId(), e.getMessage(), e.file());
      } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
        session = null;
        LOG.error("Internal error while computing a decision", e);
        return new MemberInput.DecisionFailed(request.requestId(), "internal error: " + e);
      }
    }

    private Decision decide(ClusterSnapshot snapshot, PolicySet current) {
      if (session == null || current != sessionPolicies) {
        session = new SchedulerSession(new Scheduler(current.withCancellation(() -> cancelled)));
        sessionPolicies = current;
      }
      Decision decision = session.decide(snapshot);
      OscillationDetector.check(snapshot, decision);
      return decision;
    }

    void abandon() {
      cancelled = true;
      thread.interrupt();
      if (threadId != null) {
        ThreadPriority.setLowest(threadId);
      }
    }
  }
}

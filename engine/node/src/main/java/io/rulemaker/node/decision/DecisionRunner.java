package io.rulemaker.node.decision;

import io.rulemaker.analysis.guard.OscillationDetector;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.node.runtime.ThreadPriority;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes decisions on a dedicated thread, so that the member keeps running if a decision fails or
 * hangs. The thread caches what it has parsed for the next decision. Shortly before the deadline,
 * user rules are signaled to stop and report where they were. A thread that misses the deadline is
 * abandoned, together with its cache, and replaced.
 */
public final class DecisionRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DecisionRunner.class);

  /**
   * The number of timer checks until the deadline. A process pause of any length counts as one
   * check.
   */
  private static final int CHECKS_PER_PERIOD = 10;

  private final Policies policies;
  private final long deadlineMs;
  private final TaskTimer timers;
  private final Consumer<MemberInput> answers;
  private Worker worker;

  /** Looks up user policies by name. */
  @FunctionalInterface
  public interface Policies {
    PolicySet get(String name) throws PolicyException;
  }

  /**
   * Creates the decision runner.
   *
   * @param deadlineMs the time limit for one decision, in ms
   * @param answers receives each decision, or the reason why it failed
   */
  public DecisionRunner(
      Policies policies, long deadlineMs, TaskTimer timers, Consumer<MemberInput> answers) {
    this.policies = policies;
    this.deadlineMs = deadlineMs;
    this.timers = timers;
    this.answers = answers;
  }

  /** Starts computing a decision, abandoning any that is still in progress. */
  public synchronized void begin(MemberOutput.Decide request) {
    if (worker != null && worker.open != null) {
      worker.open = null; // its result is no longer needed
      worker.abandon();
      worker = null;
    }
    if (worker == null) {
      worker = new Worker();
      worker.thread.start();
    }
    worker.open = request;
    worker.cancelled = false;
    worker.pendingRequests.add(request);
    checkProgress(worker, request, CHECKS_PER_PERIOD);
  }

  private void checkProgress(Worker on, MemberOutput.Decide request, int checksLeft) {
    timers.after(
        deadlineMs / CHECKS_PER_PERIOD,
        () -> {
          if (checksLeft == 1) {
            expired(on, request);
            return;
          }
          synchronized (this) {
            if (on.open == request) {
              on.cancelled = checksLeft == 2;
              checkProgress(on, request, checksLeft - 1);
            }
          }
        });
  }

  private void expired(Worker late, MemberOutput.Decide request) {
    synchronized (this) {
      if (late.open != request) {
        return;
      }
      late.open = null;
      worker = null;
    }
    String why = "no decision within " + deadlineMs / 1000.0 + " s";
    late.abandon();
    LOG.error("{}; abandoning the decision thread, which may keep running until it finishes", why);
    answers.accept(new MemberInput.DecisionFailed(request.requestId(), why));
  }

  /** Marks a decision as finished and returns whether its result is still needed. */
  private synchronized boolean ended(Worker by, MemberOutput.Decide request) {
    boolean awaited = by.open == request;
    if (awaited) {
      by.open = null;
    }
    return awaited;
  }

  @Override
  public synchronized void close() {
    if (worker != null) {
      worker.abandon();
    }
  }

  /** A decision thread and the state that it caches between decisions. */
  private final class Worker {
    final BlockingQueue<MemberOutput.Decide> pendingRequests = new LinkedBlockingQueue<>();
    final Thread thread = new DaemonThread(this::run, "decisions");

    /**
     * The decision request in progress, or null if the worker is idle. Guarded by the enclosing
     * instance.
     */
    public MemberOutput.Decide open;

    /** Whether user rules must stop. */
    volatile boolean cancelled;

    /** The kernel thread ID, or null if unknown. */
    private volatile String number;

    private PolicySet used;
    private SchedulerSession session;

    private void run() {
      number = ThreadPriority.computes();
      try {
        while (!Thread.interrupted()) {
          MemberOutput.Decide request = pendingRequests.take();
          MemberInput answer = answer(request);
          if (ended(this, request)) {
            answers.accept(answer);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // the worker was abandoned
      }
    }

    private MemberInput answer(MemberOutput.Decide request) {
      try {
        Decision decision = decide(request.snapshot(), policies.get(request.policies()));
        return new MemberInput.Decided(request.requestId(), decision);
      } catch (PolicyException e) {
        return new MemberInput.DecisionFailed(request.requestId(), String.join("; ", e.problems()));
      } catch (PolicyFailure e) {
        session = null;
        return new MemberInput.DecisionFailed(request.requestId(), e.getMessage());
      } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
        session = null;
        LOG.error("Internal error while computing a decision", e);
        return new MemberInput.DecisionFailed(request.requestId(), "internal error: " + e);
      }
    }

    private Decision decide(ClusterSnapshot snapshot, PolicySet current) {
      if (session == null || current != used) {
        session = new SchedulerSession(new Scheduler(current.withCancellation(() -> cancelled)));
        used = current;
      }
      Decision decision = session.decide(snapshot);
      OscillationDetector.check(snapshot, decision);
      return decision;
    }

    void abandon() {
      cancelled = true;
      thread.interrupt();
      if (number != null) {
        ThreadPriority.abandon(number);
      }
    }
  }
}

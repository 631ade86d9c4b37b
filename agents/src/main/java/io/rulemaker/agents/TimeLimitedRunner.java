package io.rulemaker.agents;

import com.google.common.math.LongMath;
import io.rulemaker.agents.process.Deadline;
import io.rulemaker.agents.process.TimeBudget;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each operation a thread of its own and exactly one result in time, even if the file system
 * of its agent or of a secret hangs. {@link #perform} never blocks.
 *
 * <p>An operation that has timed out here may still take effect. If it can change its resource,
 * later operations of that resource wait for it. Otherwise only its repetitions wait while its
 * thread is blocked, so that threads do not accumulate.
 */
public final class TimeLimitedRunner implements AgentRunner {
  private static final Logger LOG = LoggerFactory.getLogger(TimeLimitedRunner.class);
  private static final long POLL_INTERVAL_MS = 100;

  private final AgentRunner agents;
  private final Executor threads;
  private final TaskTimer timers;
  private final long resultGraceMs;

  /** The calls that have timed out, and for which others must wait. */
  private final Set<Call> abandoned = ConcurrentHashMap.newKeySet();

  /**
   * Wraps a runner that may block while it launches an agent, and then enforces the timeout itself.
   *
   * @param threads runs each launch without waiting for another
   * @param resultGraceMs how long after the timeout a launched agent's result may arrive
   */
  public TimeLimitedRunner(
      AgentRunner agents, Executor threads, TaskTimer timers, long resultGraceMs) {
    this.agents = agents;
    this.threads = threads;
    this.timers = timers;
    this.resultGraceMs = resultGraceMs;
  }

  @Override
  public void perform(OperationRequest request, Consumer<OperationResult> whenDone) {
    new Call(request, whenDone).launchWhenClear();
  }

  private enum Phase {
    WAITING,
    LAUNCHING,
    LAUNCHED
  }

  private final class Call {
    private final OperationRequest request;
    private final Consumer<OperationResult> whenDone;
    private final Deadline launchDeadline;
    private final Deadline resultDeadline;
    private Phase phase = Phase.WAITING;
    private boolean answered;

    Call(OperationRequest request, Consumer<OperationResult> whenDone) {
      this.request = request;
      this.whenDone = whenDone;
      long timeoutMs = request.timeoutMs();
      synchronized (this) { // A deadline may expire before its field is set.
        this.launchDeadline =
            new Deadline(timers, timeoutMs, () -> timers.after(0, this::expireLaunch));
        this.resultDeadline =
            new Deadline(
                timers,
                LongMath.saturatedAdd(timeoutMs, resultGraceMs),
                () -> timers.after(0, this::expireResult));
      }
    }

    private boolean changesResource() {
      return !ResourceQueue.READ_ONLY_TASKS.contains(request.task());
    }

    private boolean delays(Call later) {
      return request.resource().equals(later.request.resource())
          && (changesResource() || request.key().equals(later.request.key()));
    }

    void launchWhenClear() {
      synchronized (this) {
        if (answered) {
          return;
        } else if (abandoned.stream().anyMatch(earlier -> earlier.delays(this))) {
          timers.after(POLL_INTERVAL_MS, this::launchWhenClear);
          return;
        }
        phase = Phase.LAUNCHING;
      }
      threads.execute(this::launch);
    }

    private void launch() {
      try {
        TimeBudget.charge(launchDeadline, () -> agents.perform(request, this::finish));
      } catch (RuntimeException | Error e) {
        LOG.error("Internal error in operation '{}'; reporting it as failed", request.key(), e);
        finish(OperationResult.error("internal error: " + e.getMessage()));
      }
      synchronized (this) {
        phase = Phase.LAUNCHED;
        if (!changesResource()) {
          abandoned.remove(this);
        }
      }
      launchDeadline.close();
    }

    private void finish(OperationResult result) {
      boolean first;
      synchronized (this) {
        first = !answered;
        answered = true;
        abandoned.remove(this);
      }
      if (first) {
        deliver(result);
      }
    }

    private void expireLaunch() {
      String cause;
      synchronized (this) {
        if (phase == Phase.LAUNCHED || !abandon()) {
          return;
        }
        cause =
            phase == Phase.WAITING
                ? "an earlier operation is still blocked"
                : "reading the agent or a secret is blocked";
      }
      String reason = "the agent could not be launched within %d ms: %s; check for a hung mount";
      timeOut(reason.formatted(request.timeoutMs(), cause));
    }

    private void expireResult() {
      if (abandon()) {
        timeOut("the operation had no result within " + request.timeoutMs() + " ms");
      }
    }

    /** Returns false if the operation already has a result. */
    private synchronized boolean abandon() {
      if (answered) {
        return false;
      }
      answered = true;
      if (phase == Phase.LAUNCHING || (phase == Phase.LAUNCHED && changesResource())) {
        abandoned.add(this);
      }
      return true;
    }

    private void timeOut(String reason) {
      deliver(
          new OperationResult(
              ExitCode.ERROR, ExecutionStatus.TIMEOUT, reason, "", request.timeoutMs()));
    }

    private void deliver(OperationResult result) {
      launchDeadline.close();
      resultDeadline.close();
      whenDone.accept(result);
    }
  }
}

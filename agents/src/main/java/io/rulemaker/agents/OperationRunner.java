package io.rulemaker.agents;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.AgentRunner;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operations of a node (L-19). Operations run one at a time per resource, recurring
 * operations are driven by timers, and only actions from the newest leader are accepted. Timers and
 * agents are injected, so the same class runs real and simulated agents.
 *
 * <p>Thread-safe. Agents are called and results are reported outside the lock.
 */
public final class OperationRunner {
  private static final Logger LOG = LoggerFactory.getLogger(OperationRunner.class);

  private final AgentRunner agents;
  private final StartedResources started;
  private final Function<PerformOperation, OperationRequest> call;
  private final TaskTimer timers;

  private final Consumer<OperationFinished> reports;
  private final Map<String, ResourceQueue> queues = new LinkedHashMap<>();
  private final Queue<Runnable> outbox = new ArrayDeque<>();

  /** The resources whose restart was rejected. A probe must not make it appear unnecessary. */
  private final Set<String> rejectedStops = new HashSet<>();

  private long newestTerm;
  private String refusal;

  /**
   * Creates a runner.
   *
   * @param agents is called on the thread that made an operation due, and so must not block
   * @param store persists the start parameters of resources across service restarts
   * @param call transforms the request passed to the agent, for example {@link
   *     AgentEnvironment#withActionIdentity}; reports contain the original request
   * @param reports receives results; a recurring operation is reported when its result changes
   */
  public OperationRunner(
      AgentRunner agents,
      StartedResourceStore store,
      Function<PerformOperation, OperationRequest> call,
      TaskTimer timers,
      Consumer<OperationFinished> reports) {
    this.agents = agents;
    this.started = new StartedResources(store);
    this.call = call;
    this.timers = timers;

    this.reports = reports;
  }

  /**
   * Accepts an action and reports its result, even if the action is rejected. The caller must
   * filter out duplicates.
   */
  public void perform(PerformOperation action) {
    locked(() -> accept(action));
  }

  /**
   * Advances to a higher leader term. Queued actions from earlier leaders will be rejected, so that
   * no operation starts without the new leader's knowledge.
   */
  public void advanceTerm(long term) {
    locked(() -> newestTerm = Math.max(newestTerm, term));
  }

  /** Returns whether this node runs no resource that could fail over to another node. */
  public boolean isIdle() {
    AtomicBoolean idle = new AtomicBoolean();
    locked(() -> idle.set(started.isIdle()));
    return idle.get();
  }

  /** Returns the next run of each recurring operation. */
  synchronized List<NextRun> nextRuns() {
    return queues.values().stream().flatMap(ResourceQueue::nextRuns).toList();
  }

  /** Rejects all further actions, because the node is leaving or is not allowed to act. */
  public void refuse(String why) {
    locked(() -> refusal = why);
  }

  /** Cancels the recurring operations of all resources. */
  public void cancelAll() {
    locked(() -> queues.values().forEach(ResourceQueue::cancelRecurring));
  }

  private void accept(PerformOperation action) {
    if (rejectIfStale(action)) {
      return;
    }

    newestTerm = action.term();

    if (refusal != null) {
      refuse(action, refusal);
      return;
    }
    OperationRequest request = action.request();
    ResourceQueue queue = queues.computeIfAbsent(request.resource(), id -> new ResourceQueue(this));
    switch (request.type()) {
      case CANCEL -> {
        String task = request.meta().getOrDefault("operation", "monitor");
        queue.cancel(request.resource() + "_" + task + "_" + request.intervalMs());
        report(action, OperationResult.done(ExitCode.OK));
      }
      case DELETE -> {
        queue.cancelRecurring();
        report(action, OperationResult.done(ExitCode.OK));
      }
      default -> queue.add(action);
    }
    discardQueueIfIdle(request.resource());
  }

  /** Keeps the queues of deleted resources from accumulating. */
  void discardQueueIfIdle(String resource) {
    queues.computeIfPresent(resource, (id, queue) -> queue.isIdle() ? null : queue);
  }

  /** Rejects an action that a superseded leader sent. Returns true if the action was rejected. */
  boolean rejectIfStale(PerformOperation action) {
    boolean stale = isStale(action);
    if (stale) {
      refuse(action, outdatedLeader());
    }
    return stale;
  }

  void refuse(PerformOperation action, String why) {
    if (action.request().is(Task.STOP)) {
      rejectedStops.add(action.request().resource());
    }
    report(action, rejection(why));
  }

  private boolean isStale(PerformOperation action) {
    return action.term() < newestTerm;
  }

  private String outdatedLeader() {
    return "the request is from an outdated leader; the current term is " + newestTerm;
  }

  private static OperationResult rejection(String why) {
    String reason = "rejected by the node: " + why;
    return OperationResult.failed(ExitCode.ERROR, ExecutionStatus.INVALID, reason);
  }

  /** Queues a report to be sent after the lock is released. */
  void report(PerformOperation action, OperationResult result) {
    outbox.add(() -> reports.accept(action.finished(result)));
  }

  /**
   * Calls an agent after the lock is released. The resource may still be running with its previous
   * agent or parameters. In that case a probe first checks the old instance, and a start first
   * stops it. If the agent cannot be called, the operation fails.
   *
   * @param whenDone receives the action, with the request as actually executed, and the result
   */
  void call(PerformOperation action, BiConsumer<PerformOperation, OperationResult> whenDone) {
    OperationRequest requested = action.request();
    if (requested.is(Task.STOP)) {
      rejectedStops.remove(requested.resource());
    }
    if (started.isUndefinedAndInactive(requested)
        || requested.meta().containsKey(OperationRequest.FORGOTTEN)) {
      OperationResult absent =
          OperationResult.done(requested.is(Task.MONITOR) ? ExitCode.NOT_RUNNING : ExitCode.OK);
      started.recordResult(requested, absent);
      outbox.add(() -> locked(() -> whenDone.accept(action, absent)));
      return;
    }
    if (requested.agent().isRemoteConnection()) {
      outbox.add(() -> locked(() -> whenDone.accept(action, withoutConnection(requested))));
      return;
    }
    if (requested.is(Task.MIGRATE_TO)
        && !requested.lacksDefinition()
        && started.differsFromStart(requested)) {
      migrateIfFound(action, whenDone);
      return;
    }
    if (requested.recurring() && requested.is(Task.MONITOR)) {
      monitor(action, whenDone);
    } else {
      callAfterOldInstance(action, whenDone);
    }
  }

  /**
   * Runs a recurring monitor. A resource that cannot be restarted, for example an unmanaged one,
   * still runs with its previous definition. Like a probe, the monitor must find that instance.
   */
  private void monitor(
      PerformOperation action, BiConsumer<PerformOperation, OperationResult> whenDone) {
    callAgent(
        action,
        started.effectiveRequest(action.request()),
        (done, result) -> {
          OperationRequest old = findsNothing(result) ? started.oldMonitor(done.request()) : null;
          if (old == null) {
            whenDone.accept(done, result);
          } else {
            callAgent(
                action,
                old,
                (ignored, found) -> whenDone.accept(done, findsNothing(found) ? result : found));
          }
        });
  }

  private static boolean findsNothing(OperationResult result) {
    return result.exitCode() == ExitCode.NOT_RUNNING || result.cannotRun();
  }

  private void callAfterOldInstance(
      PerformOperation action, BiConsumer<PerformOperation, OperationResult> whenDone) {
    OperationRequest requested = action.request();
    boolean starts = requested.startsInstance();
    boolean probesDefinition = requested.probes() && !requested.lacksDefinition();
    if (!(starts || probesDefinition) || !started.differsFromStart(requested)) {
      callAgent(action, started.effectiveRequest(requested), whenDone);
      return;
    }
    OperationRequest first =
        started.withStartParameters(starts ? requested.withTask("stop") : requested);
    callAgent(
        action,
        first,
        (done, result) -> {
          boolean agentRemoved = !starts && result.status() == ExecutionStatus.NOT_INSTALLED;
          if (isStale(action)) {
            whenDone.accept(action, rejection(outdatedLeader()));
          } else if (agentRemoved || !started.differsFromStart(requested)) {
            callAgent(action, requested, whenDone);
          } else if (!starts
              && result.showsActive()
              && !rejectedStops.contains(requested.resource())) {
            adoptIfActive(action, result, whenDone, () -> whenDone.accept(done, result));
          } else {
            whenDone.accept(starts ? action : done, result);
          }
        });
  }

  /**
   * The target of a migration knows only the current definition, so that must find the instance.
   */
  private void migrateIfFound(
      PerformOperation action, BiConsumer<PerformOperation, OperationResult> whenDone) {
    launch(
        action.with(action.request().withTask("monitor")),
        found -> {
          if (isStale(action)) {
            whenDone.accept(action, rejection(outdatedLeader()));
          } else if (found.showsActive()) {
            callAgent(action, started.effectiveRequest(action.request()), whenDone);
          } else {
            String reason =
                found.exitCode() == ExitCode.NOT_RUNNING
                    ? "the changed agent or parameters do not find the running instance"
                    : "the probe with the changed agent or parameters failed";
            whenDone.accept(action, OperationResult.error(reason));
          }
        });
  }

  /** Runs a probe, and adopts its definition if it finds what the former definition has found. */
  private void adoptIfActive(
      PerformOperation probe,
      OperationResult found,
      BiConsumer<PerformOperation, OperationResult> whenDone,
      Runnable otherwise) {
    launch(
        probe,
        result -> {
          if (result.showsActive()
              && result.exitCode() == found.exitCode()
              && started.adopt(probe.request())) {
            finish(probe, result, whenDone);
          } else {
            otherwise.run();
          }
        });
  }

  /** Answers an operation on the connection to a guest node, which can never be started. */
  private static OperationResult withoutConnection(OperationRequest request) {
    return request.type().isActivating()
        ? OperationResult.error("guest nodes are not supported")
        : OperationResult.done(request.is(Task.MONITOR) ? ExitCode.NOT_RUNNING : ExitCode.OK);
  }

  private void callAgent(
      PerformOperation action,
      OperationRequest request,
      BiConsumer<PerformOperation, OperationResult> whenDone) {
    PerformOperation performed = action.with(request);
    try {
      started.recordBegin(request);
    } catch (IOException e) {
      String reason = "cannot record the resource in the runtime directory: " + e.getMessage();
      finishLater(performed, OperationResult.error(reason), whenDone);
      return;
    }
    if (request.reserves()) {
      finishLater(performed, OperationResult.done(ExitCode.OK), whenDone);
    } else {
      launch(performed, result -> finish(performed, result, whenDone));
    }
  }

  private void finishLater(
      PerformOperation done,
      OperationResult result,
      BiConsumer<PerformOperation, OperationResult> whenDone) {
    outbox.add(() -> locked(() -> finish(done, result, whenDone)));
  }

  /** Records a result. An instance is released only if no former definition finds it active. */
  private void finish(
      PerformOperation done,
      OperationResult result,
      BiConsumer<PerformOperation, OperationResult> whenDone) {
    OperationRequest formerProbe = started.revertIfReleased(done.request(), result);
    if (formerProbe == null) {
      whenDone.accept(done, started.recordResult(done.request(), result));
      return;
    }
    launch(
        done.with(formerProbe),
        found -> {
          if (found.showsActive()) {
            callAgent(done, started.withStartParameters(done.request()), whenDone);
          } else {
            finish(done, result, whenDone);
          }
        });
  }

  /** Calls an agent after the lock is released, and passes on its result under the lock. */
  private void launch(PerformOperation action, Consumer<OperationResult> whenDone) {
    AtomicBoolean answered = new AtomicBoolean();
    Consumer<OperationResult> answer =
        result -> {
          if (answered.compareAndSet(false, true)) {
            locked(() -> whenDone.accept(result));
          }
        };
    Runnable launch =
        () -> {
          try {
            agents.perform(call.apply(action), answer);
          } catch (RuntimeException e) {
            LOG.error(
                "Internal error in operation '{}' on node {}; reporting the operation as"
                    + " failed",
                action.request().key(),
                action.node(),
                e);
            String reason = "internal error: " + e.getMessage();
            answer.accept(OperationResult.error(reason));
          }
        };
    outbox.add(launch);
  }

  /** Schedules a task after a delay. The task runs under the lock. */
  TaskTimer.Timer after(long delayMs, Runnable task) {
    return timers.after(delayMs, () -> locked(task));
  }

  /**
   * Runs {@code work} under the lock, then runs the queued agent calls and reports outside the
   * lock.
   */
  private void locked(Runnable work) {
    synchronized (this) {
      work.run();
    }
    for (Runnable next = pollOutbox(); next != null; next = pollOutbox()) {
      next.run();
    }
  }

  private synchronized Runnable pollOutbox() {
    return outbox.poll();
  }
}

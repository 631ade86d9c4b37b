package io.rulemaker.agents;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The operation queue of one resource on this node. Operations run one at a time in request order,
 * and before the repeat runs of recurring operations. Callers must hold the lock of the owning
 * {@link OperationRunner}.
 */
final class ResourceQueue {
  /** Operations that do not change the resource. */
  static final Set<String> READ_ONLY_TASKS =
      Set.of("monitor", "notify", "meta-data", "validate-all", OperationRequest.RESERVE);

  private final OperationRunner owner;
  private final Queue<Entry> waiting = new ArrayDeque<>();
  private final Map<String, RecurringTask> recurring = new LinkedHashMap<>();
  private boolean busy;

  /** The one-time operations that wait for their start delay. */
  private final List<Entry> delayed = new ArrayList<>();

  ResourceQueue(OperationRunner owner) {
    this.owner = owner;
  }

  /** Queues an action, after its start delay if it has one. */
  void add(PerformOperation action) {
    OperationRequest request = action.request();
    RecurringTask series = null;
    if (request.recurring()) {
      cancel(request.key()); // A repeated request replaces the existing recurring operation.
      series = new RecurringTask(action);
      recurring.put(request.key(), series);
    } else if (!request.is(Task.NOTIFY)) {
      rejectDelayedActivations();
    }
    Entry entry = new Entry(action, series);
    if (request.startDelayMs() > 0 && series != null) {
      // The leader makes no decision while it waits for a result, and the delay can be hours.
      series.recordResult(
          OperationResult.scheduled(action.key().targetRc()), request.startDelayMs());
    } else if (request.startDelayMs() > 0) {
      delayed.add(entry);
      owner.after(
          request.startDelayMs(),
          () -> {
            if (delayed.remove(entry)) {
              enqueue(entry);
            }
          });
    } else {
      enqueue(entry);
    }
  }

  /**
   * Keeps a later operation from overtaking an activation. A probe or a stop would release the hold
   * of an instance that is yet to start.
   */
  private void rejectDelayedActivations() {
    for (Entry entry : List.copyOf(delayed)) {
      if (entry.action.request().type().isActivating()) {
        delayed.remove(entry);
        owner.refuse(entry.action, "a later operation arrived during its start-delay");
      }
    }
  }

  /** Cancels a recurring operation; the result of a run in progress is ignored. */
  void cancel(String key) {
    RecurringTask series = recurring.remove(key);
    if (series != null) {
      series.cancelled = true;
      if (series.timer != null) {
        series.timer.cancel();
      }
      if (series.last == null) {
        // No result has been reported yet, so the leader is still waiting for one.
        owner.report(
            series.action, OperationResult.failed(ExitCode.UNKNOWN, ExecutionStatus.CANCELLED, ""));
      }
    }
  }

  Stream<NextRun> nextRuns() {
    return recurring.values().stream().map(RecurringTask::nextRun);
  }

  void cancelRecurring() {
    List.copyOf(recurring.keySet()).forEach(this::cancel);
  }

  /** Returns whether no operation is running, waiting or recurring. */
  boolean isIdle() {
    return !busy && delayed.isEmpty() && waiting.isEmpty() && recurring.isEmpty();
  }

  private void enqueue(Entry entry) {
    waiting.add(entry);
    next();
    owner.discardQueueIfIdle(entry.action.request().resource());
  }

  private void next() {
    while (!busy && !waiting.isEmpty()) {
      // The leader's timer for an action allows for only one operation ahead of it.
      Entry entry =
          waiting.stream().filter(each -> !each.isRepeatRun()).findFirst().orElse(waiting.peek());
      waiting.remove(entry);
      if (entry.series != null && entry.series.cancelled) {
        continue;
      }
      if (!entry.isRepeatRun() && owner.rejectIfStale(entry.action)) {
        if (entry.series != null) {
          recurring.remove(entry.action.request().key(), entry.series);
        }
        continue; // The leader changed while the action was queued.
      }
      if (!READ_ONLY_TASKS.contains(entry.action.request().task())) {
        cancelRecurring(); // A monitor could report the state change as a failure.
      }
      busy = true;
      owner.call(entry.action, (done, result) -> finished(entry, done, result));
    }
  }

  private void finished(Entry entry, PerformOperation done, OperationResult result) {
    busy = false;
    if (entry.series == null) {
      owner.report(done, result);
    } else if (!entry.series.cancelled) {
      entry.series.recordResult(result, entry.action.request().intervalMs());
    }
    next();
    owner.discardQueueIfIdle(done.request().resource());
  }

  /** A queued action; {@code series} is null for one-time operations. */
  private record Entry(PerformOperation action, RecurringTask series) {

    /**
     * Returns whether this is a repeat run of a recurring operation. Repeat runs continue after a
     * leader change.
     */
    boolean isRepeatRun() {
      return series != null && series.last != null;
    }
  }

  /**
   * A recurring operation. Its first result is reported. Later results are reported if they differ
   * from the previous one (L-20), or if they are failures and the leader asked for every failure to
   * be reported.
   */
  private final class RecurringTask {
    private final PerformOperation action;
    private OperationResult last;
    private TaskTimer.Timer timer;
    private boolean cancelled;
    private long results;
    private long delayMs;

    RecurringTask(PerformOperation action) {
      this.action = action;
    }

    NextRun nextRun() {
      OperationRequest request = action.request();
      return new NextRun(action.key(), results, request.key(), delayMs, request.timeoutMs());
    }

    void recordResult(OperationResult result, long nextRunInMs) {
      results++;
      delayMs = nextRunInMs;
      if (last == null
          || last.exitCode() != result.exitCode()
          || last.status() != result.status()
          || action.request().meta().containsKey(GraphAction.REPORT_ALL_FAILURES)
              && action.request().isUnexpectedExitCode(result.exitCode())) {
        owner.report(action, result);
      }
      last = result;
      timer = owner.after(nextRunInMs, () -> enqueue(new Entry(action, this)));
    }
  }
}

package io.rulemaker.controller;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.controller.status.HistoryEffects;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.HistoryWriter;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.controller.status.OperationRecord;
import io.rulemaker.controller.status.OperationRecord.Ending;
import io.rulemaker.controller.status.ParameterDigest;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the results that nodes report into the CIB status (L-20). */
final class OperationHistoryWriter {
  private static final Set<Task> TASKS_WITHOUT_PENDING_ENTRY =
      Set.of(Task.CANCEL, Task.DELETE, Task.META_DATA, Task.NOTIFY);

  /**
   * The tasks that use the resource's start parameters, even if the configuration has since
   * changed. The history must keep the old parameters, so that the scheduler still restarts the
   * resource.
   */
  private static final Set<Task> ROLE_CHANGING_TASKS = Set.of(Task.PROMOTE, Task.DEMOTE);

  private static final Set<Task> STATE_CHANGING_TASKS =
      Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);

  private final WorkingCib cib;
  private final HistoryEffects history;

  /** Creates the writer for one transition. Recording errors are reported to {@code problems}. */
  OperationHistoryWriter(WorkingCib cib, ActionNames names, Consumer<String> problems) {
    this.cib = cib;
    this.history = new HistoryEffects(cib.status(), names, problems);
  }

  /**
   * Records an operation as pending. The entry remains if no result ever arrives. It ignores {@code
   * record-pending=false}, because a new leader would not know that a resource is starting.
   */
  void recordPending(GraphAction action, TransitionKey key, long nowSeconds) {
    if (TASKS_WITHOUT_PENDING_ENTRY.contains(action.type())) {
      return;
    }
    NodeState state = history.nodeState(action);
    for (OperationHistory record : cib.status().histories(state, action.primitive().id())) {
      if (record.isLocked() && record.entries().isEmpty()) {
        record.setAgent(agentOf(action.primitive())); // It may have changed since the shutdown.
      }
      cib.saveHistory(key, state.name(), record);
    }
    history.record(action, action.expectedExitCode(), Ending.pending(key.toString(), nowSeconds));
    if (action.expectedExitCode() != ExitCode.NOT_RUNNING) {
      cib.status().unlock(state, action.primitive().id());
    }
    cib.statusChanged();
  }

  /** Records the result of an action, using the request that the node actually ran. */
  void recordResult(GraphAction action, OperationFinished event, long nowSeconds) {
    cib.takeSavedHistory(event.key());
    NodeState state = history.nodeState(action);
    OperationResult result = event.result();
    boolean definitionChanged = !ActionRequestFactory.operation(action).isFor(event.request());
    if (event.request().probes() && definitionChanged) {
      recordForeign(cib, event, result.exitCode(), nowSeconds);
      return;
    }
    if (definitionChanged && ROLE_CHANGING_TASKS.contains(action.type())) {
      recordForeign(cib, event, expected(action, result), nowSeconds);
      for (HistoryEntry entry : cib.status().operations(state, event.request().resource())) {
        if (event.key().toString().equals(entry.keyText())) {
          entry.markStartedWithOldDefinition();
        }
      }
      return;
    }
    switch (action.type()) {
      case CANCEL -> removeCancelledEntry(state, action);
      case DELETE -> cib.status().removeResourceHistory(state, action.primitive().id());
      case META_DATA -> {}
      default -> {
        int expected = expected(action, result);
        long atSeconds = MigrationOrder.timeOf(cib.status(), event.request(), nowSeconds);
        history.record(action, expected, ending(event.key(), result, atSeconds));
        if (event.request().startsInstance() || event.request().probes()) {
          recordAgent(cib, state, event.request());
        }
        unlockUnlessStopped(cib, state, event);
        if (action.is(Task.STOP)
            && isExpectedResult(ExitCode.OK, result)
            && action.lockedSince() > 0) {
          cib.status()
              .histories(state, action.primitive().id())
              .forEach(each -> each.lock(action.lockedSince()));
        }
      }
    }
    cib.statusChanged();
  }

  private static void unlockUnlessStopped(
      WorkingCib cib, NodeState state, OperationFinished event) {
    if (!isExpectedResult(ExitCode.NOT_RUNNING, event.result())) {
      cib.status().unlock(state, event.request().resource());
    }
  }

  /** Returns the expected exit code. For a probe, any conclusive code counts as expected. */
  private static int expected(GraphAction action, OperationResult result) {
    boolean conclusive = action.isProbe() && ExitCode.isConclusive(result.exitCode());
    return conclusive ? result.exitCode() : action.expectedExitCode();
  }

  /** Returns whether a probe has failed. A resource that is not installed counts as stopped. */
  static boolean isProbeFailure(int exitCode) {
    return exitCode != ExitCode.NOT_INSTALLED && !ExitCode.isConclusive(exitCode);
  }

  private void removeCancelledEntry(NodeState state, GraphAction cancel) {
    String resource = cancel.primitive().id();
    String task = cancel.meta().getOrDefault("operation", "monitor");
    String id = resource + "_" + task + "_" + cancel.intervalMs();
    cib.status().operations(state, resource).stream()
        .filter(entry -> id.equals(entry.id()))
        .forEach(HistoryEntry::remove);
  }

  /**
   * Handles an operation that was rejected without being attempted. The rejection is not recorded
   * as a failure; otherwise a node could be fenced because of a stop that an earlier leader
   * dispatched.
   *
   * <p>If the action was never delivered, the previous history is restored, because the node may be
   * unreachable and then cannot be probed. Otherwise the history is cleared, so that the resource
   * is probed. A recurring operation changes nothing, so only its own entry is removed.
   */
  static void recordRejected(WorkingCib cib, OperationFinished event) {
    TransitionKey key = event.key();
    OperationRequest request = event.request();
    NodeState state = cib.nodeState(request.node());
    for (HistoryEntry entry : cib.operations(request)) {
      if (key.toString().equals(entry.keyText())) {
        OperationHistory before =
            event.result().wasUndelivered() ? cib.takeSavedHistory(key) : null;
        if (before != null) {
          entry.rollBackTo(before);
        } else if (request.recurring()) {
          entry.remove();
        } else {
          cib.status().clearOperationHistory(state, request.resource());
        }
        cib.statusChanged();
        return;
      }
    }
  }

  /** Records and counts a reported failure. Returns false if the resource has no history there. */
  static boolean recordReportedFailure(
      WorkingCib cib, Event.FailureReported event, long nowSeconds) {
    NodeState state = cib.nodeState(event.node());
    String resource = event.resource();
    if (cib.status().operations(state, resource).isEmpty()) {
      return false;
    }
    OperationHistory history = cib.status().histories(state, resource).get(0);
    Ending failed = Ending.simulated(ExitCode.ERROR, "Simulated failure", nowSeconds);
    new HistoryWriter(cib.status())
        .record(state, resource, OperationRecord.of(history, Task.ASYNCMON, event.node(), failed));
    FailCountAttributes.increment(state, resource + "#" + Task.ASYNCMON + "_0", nowSeconds);
    cib.statusChanged();
    return true;
  }

  /** Records the result of an operation that does not belong to the current transition. */
  static void recordForeign(WorkingCib cib, OperationFinished event, long nowSeconds) {
    cib.takeSavedHistory(event.key());
    int expected = event.key().targetRc();
    boolean succeededOnce =
        !event.request().recurring() && isExpectedResult(expected, event.result());
    TransitionKey stop = succeededOnce ? laterPendingStop(cib, event) : null;
    if (stop == null) {
      recordForeign(cib, event, expected, nowSeconds);
    } else {
      // Discard the history that was saved to roll back the stop, because it does not include this
      // result. If the stop is never delivered, the resource is probed instead.
      cib.takeSavedHistory(stop);
    }
  }

  /**
   * Returns the key of a stop that is queued behind a finished operation, or null. The operation's
   * result must not replace the stop's pending entry, or the next leader would monitor a resource
   * that is stopping.
   */
  private static @Nullable TransitionKey laterPendingStop(WorkingCib cib, OperationFinished event) {
    OperationRequest request = event.request();
    return cib.operations(request).stream()
        .filter(entry -> entry.task() == Task.STOP && entry.isPending())
        .map(HistoryEntry::key)
        .filter(key -> key != null && !key.equals(event.key()))
        .findFirst()
        .orElse(null);
  }

  private static void recordForeign(
      WorkingCib cib, OperationFinished event, int expected, long nowSeconds) {
    OperationRequest request = event.request();
    NodeState state = cib.nodeState(request.node());
    AgentId agent = request.agent();
    long atSeconds = MigrationOrder.timeOf(cib.status(), request, nowSeconds);
    if (request.probes()) {
      removeEndedMonitors(cib.operations(request), request.resource());
    }
    if (request.probes() || request.startsInstance()) {
      recordAgent(cib, state, request);
    }
    OperationRecord record =
        new OperationRecord(
            new OperationRecord.Agent(
                request.resource(), agent.standard(), agent.provider(), agent.type()),
            request.task(),
            request.intervalMs(),
            expected,
            request.node(),
            digest(cib, event),
            null,
            null,
            request.meta().get("notify_type"),
            request.meta().get("notify_operation"),
            ending(event.key(), event.result(), atSeconds));
    new HistoryWriter(cib.status()).record(state, request.resource(), record);
    unlockUnlessStopped(cib, state, event);
    cib.statusChanged();
  }

  /**
   * Records the agent that started or found an instance. If it is not the configured agent, the
   * scheduler restarts the resource. The history of a failed resource outlives a change of agent.
   */
  private static void recordAgent(WorkingCib cib, NodeState state, OperationRequest request) {
    AgentId agent = request.agent();
    for (OperationHistory history : cib.status().histories(state, request.resource())) {
      history.setAgent(new AgentName(agent.standard(), agent.provider(), agent.type()));
    }
  }

  /**
   * Removes the entries of the recurring operations that the last change of state has ended. Once a
   * probe replaces the entry of that change, they would again determine the role.
   */
  private static void removeEndedMonitors(List<HistoryEntry> entries, String resource) {
    long changed =
        entries.stream()
            .filter(entry -> STATE_CHANGING_TASKS.contains(entry.task()))
            .mapToLong(HistoryEntry::callId)
            .reduce(0, Math::max);
    for (HistoryEntry entry : entries) {
      boolean recurring = entry.isRecurring() && !entry.isLastFailureOf(resource);
      if (recurring && !entry.isPending() && entry.callId() < changed) {
        entry.remove();
      }
    }
  }

  /**
   * Returns the digest of an operation's parameters. A recurring operation keeps the digest that
   * was recorded when it began, because the request in the event may come from an earlier leader or
   * from a replayed recording.
   */
  private static ParameterDigest digest(WorkingCib cib, OperationFinished event) {
    OperationRequest request = event.request();
    if (request.recurring()) {
      for (HistoryEntry entry : cib.operations(request)) {
        if (request.key().equals(entry.id()) && entry.digest().isPresent()) {
          return entry.digest().get();
        }
      }
    }
    return ParameterDigest.of(
        request.parameters(),
        request.recurring(),
        request.meta().get("timeout"),
        event.result().traits());
  }

  static AgentName agentOf(GraphAction.Instance primitive) {
    return new AgentName(primitive.agentClass(), primitive.provider(), primitive.type());
  }

  private static Ending ending(TransitionKey key, OperationResult result, long nowSeconds) {
    return new Ending(
        result.exitCode(),
        result.exitReason(),
        result.status().code,
        result.execTimeMs(),
        key.toString(),
        nowSeconds,
        result.traits());
  }

  /** Returns whether an operation had the expected exit code, or its degraded equivalent. */
  static boolean isExpectedResult(int expected, OperationResult result) {
    return result.status() == ExecutionStatus.DONE
        && ExitCode.withoutDegradation(result.exitCode()) == expected;
  }
}

package io.rulemaker.controller;

import io.rulemaker.cib.Element;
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
import io.rulemaker.controller.status.HistoryWriter;
import io.rulemaker.controller.status.LockedHistories;
import io.rulemaker.controller.status.OperationRecord;
import io.rulemaker.controller.status.OperationRecord.Ending;
import io.rulemaker.controller.status.ParameterDigest;
import io.rulemaker.scheduler.status.ConfigurationChanges;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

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
    Element state = history.nodeState(action);
    LockedHistories.updateAgent(cib.status(), state, action.primitive());
    for (Element record : cib.status().histories(state, action.primitive().id())) {
      cib.saveHistory(key, state.get("uname"), record);
    }
    history.record(action, action.expectedExitCode(), Ending.pending(key.toString(), nowSeconds));
    if (action.expectedExitCode() != ExitCode.NOT_RUNNING) {
      LockedHistories.unlock(cib.status(), state, action.primitive().id());
    }
    cib.statusChanged();
  }

  /** Records the result of an action, using the request that the node actually ran. */
  void recordResult(GraphAction action, OperationFinished event, long nowSeconds) {
    cib.takeSavedHistory(event.key());
    Element state = history.nodeState(action);
    OperationResult result = event.result();
    boolean definitionChanged = !ActionRequestFactory.operation(action).isFor(event.request());
    if (event.request().probes() && definitionChanged) {
      recordForeign(cib, event, result.exitCode(), nowSeconds);
      return;
    }
    if (definitionChanged && ROLE_CHANGING_TASKS.contains(action.type())) {
      recordForeign(cib, event, expected(action, result), nowSeconds);
      for (Element entry : cib.status().operations(state, event.request().resource())) {
        if (event.key().toString().equals(entry.get("transition-key"))) {
          entry.set(ConfigurationChanges.STARTED_WITH_OLD_DEFINITION, "true");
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
        if (action.is(Task.STOP) && isExpectedResult(ExitCode.OK, result)) {
          LockedHistories.lock(cib.status(), state, action);
        }
      }
    }
    cib.statusChanged();
  }

  private static void unlockUnlessStopped(WorkingCib cib, Element state, OperationFinished event) {
    if (!isExpectedResult(ExitCode.NOT_RUNNING, event.result())) {
      LockedHistories.unlock(cib.status(), state, event.request().resource());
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

  private void removeCancelledEntry(Element state, GraphAction cancel) {
    String resource = cancel.primitive().id();
    String task = cancel.meta().getOrDefault("operation", "monitor");
    String id = resource + "_" + task + "_" + cancel.intervalMs();
    cib.status().operations(state, resource).stream()
        .filter(entry -> id.equals(entry.id()))
        .forEach(Element::detach);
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
    Element state = cib.nodeState(request.node());
    for (Element entry : cib.status().operations(state, request.resource())) {
      if (key.toString().equals(entry.get("transition-key"))) {
        Element before = event.result().wasUndelivered() ? cib.takeSavedHistory(key) : null;
        if (before != null) {
          restoreReplacedEntry(entry.parent(), entry, before);
        } else if (request.recurring()) {
          entry.detach();
        } else {
          cib.status().clearOperationHistory(state, request.resource());
        }
        cib.statusChanged();
        return;
      }
    }
  }

  /**
   * Restores the history entry that a pending entry replaced. Only that entry is restored, so that
   * failures that were cleared in the meantime do not reappear. Results recorded in the meantime
   * are renumbered so that they sort after the restored entry.
   */
  private static void restoreReplacedEntry(Element record, Element pending, Element before) {
    int index = record.children().indexOf(pending);
    pending.detach();
    LockedHistories.copyLock(before, record);
    List<Element> earlier = before.children("lrm_rsc_op");
    Element restored =
        earlier.stream().filter(entry -> pending.id().equals(entry.id())).findFirst().orElse(null);
    if (restored == null) {
      return;
    }
    List<String> earlierResults =
        earlier.stream()
            .filter(entry -> HistoryWriter.callId(entry) > 0)
            .map(entry -> entry.get("transition-magic"))
            .toList();
    for (Element entry : record.children("lrm_rsc_op")) {
      long callId = HistoryWriter.callId(entry);
      if (callId > 0 && !earlierResults.contains(entry.get("transition-magic"))) {
        entry.set("call-id", Long.toString(callId + Math.max(0, HistoryWriter.callId(restored))));
      }
    }
    record.insert(index, restored.copy());
  }

  /** Records and counts a reported failure. Returns false if the resource has no history there. */
  static boolean recordReportedFailure(
      WorkingCib cib, Event.FailureReported event, long nowSeconds) {
    Element state = cib.nodeState(event.node());
    String resource = event.resource();
    if (cib.status().operations(state, resource).isEmpty()) {
      return false;
    }
    Element history = cib.status().histories(state, resource).get(0);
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
  private static TransitionKey laterPendingStop(WorkingCib cib, OperationFinished event) {
    OperationRequest request = event.request();
    return cib.status().operations(cib.nodeState(request.node()), request.resource()).stream()
        .filter(entry -> Task.STOP.toString().equals(entry.get("operation")))
        .filter(HistoryWriter::isPending)
        .map(entry -> TransitionKey.fromTransitionMagic(entry.get("transition-magic")))
        .filter(key -> key != null && !key.equals(event.key()))
        .findFirst()
        .orElse(null);
  }

  private static void recordForeign(
      WorkingCib cib, OperationFinished event, int expected, long nowSeconds) {
    OperationRequest request = event.request();
    Element state = cib.nodeState(request.node());
    AgentId agent = request.agent();
    long atSeconds = MigrationOrder.timeOf(cib.status(), request, nowSeconds);
    if (request.probes()) {
      removeEndedMonitors(cib.status().operations(state, request.resource()), request.resource());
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
            digest(cib, state, event),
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
  private static void recordAgent(WorkingCib cib, Element state, OperationRequest request) {
    AgentId agent = request.agent();
    for (Element history : cib.status().histories(state, request.resource())) {
      history
          .set("class", agent.standard())
          .set("provider", agent.provider())
          .set("type", agent.type());
    }
  }

  /**
   * Removes the entries of the recurring operations that the last change of state has ended. Once a
   * probe replaces the entry of that change, they would again determine the role.
   */
  private static void removeEndedMonitors(List<Element> entries, String resource) {
    long changed =
        entries.stream()
            .filter(entry -> STATE_CHANGING_TASKS.contains(Task.of(entry.get("operation"))))
            .mapToLong(HistoryWriter::callId)
            .reduce(0, Math::max);
    for (Element entry : entries) {
      boolean recurring =
          !"0".equals(entry.get("interval")) && !entry.id().equals(resource + "_last_failure_0");
      if (recurring && !HistoryWriter.isPending(entry) && HistoryWriter.callId(entry) < changed) {
        entry.detach();
      }
    }
  }

  /**
   * Returns the digest of an operation's parameters. A recurring operation keeps the digest that
   * was recorded when it began, because the request in the event may come from an earlier leader or
   * from a replayed recording.
   */
  private static ParameterDigest digest(WorkingCib cib, Element state, OperationFinished event) {
    OperationRequest request = event.request();
    if (request.recurring()) {
      for (Element entry : cib.status().operations(state, request.resource())) {
        if (request.key().equals(entry.id()) && entry.has("op-digest")) {
          return ParameterDigest.known(entry.get("op-digest"));
        }
      }
    }
    return ParameterDigest.of(
        request.parameters(),
        request.recurring(),
        request.meta().get("timeout"),
        event.result().traits());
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

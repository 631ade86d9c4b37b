package io.rulemaker.analysis.history;

import io.rulemaker.analysis.history.ServiceStates.Instance;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.OperationHistory;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The state of a resource on a node, as inferred from an operation result.
 *
 * @param service the state of the service afterwards; null if the operation does not show it
 * @param promoted the same for the promoted role
 */
record Observation(State service, State promoted) {
  /** What an operation shows about an instance. */
  enum State {
    RUNNING,
    STOPPED,
    UNKNOWN
  }

  private static final Observation NOTHING = new Observation(null, null);
  static final Observation UNKNOWN = new Observation(State.UNKNOWN, State.UNKNOWN);
  static final Observation STOPPED = new Observation(State.STOPPED, State.STOPPED);
  private static final Observation STARTED = new Observation(State.RUNNING, State.STOPPED);
  private static final Observation PROMOTED = new Observation(State.RUNNING, State.RUNNING);

  /** A resource whose promotion is in progress. */
  private static final Observation PROMOTING = new Observation(State.RUNNING, State.UNKNOWN);

  /** Interprets a result. A resource that has failed may still be serving clients. */
  static Observation of(Task task, boolean recurring, ExecutionStatus status, int exitCode) {
    boolean succeeded = status == ExecutionStatus.DONE && exitCode == ExitCode.OK;
    return switch (task) {
      case MONITOR -> status == ExecutionStatus.DONE ? ofMonitor(recurring, exitCode) : UNKNOWN;
      case START, MIGRATE_FROM -> succeeded ? STARTED : UNKNOWN;
      case STOP -> succeeded ? STOPPED : UNKNOWN;
      case PROMOTE -> succeeded ? PROMOTED : UNKNOWN;
      case DEMOTE -> succeeded ? STARTED : UNKNOWN;
      case MIGRATE_TO -> succeeded ? NOTHING : UNKNOWN;
      default -> NOTHING;
    };
  }

  /**
   * Interprets an entry of the operation history. The source of a migration may already have handed
   * the resource over.
   */
  private static Observation of(HistoryEntry entry) {
    Task task = entry.task();
    ExecutionStatus status =
        ExecutionStatus.ofCode(Integers.parse(entry.xml().get("op-status"), 0));
    return task == Task.MIGRATE_TO || entry.xml().has(HistoryEntry.UNCONFIRMED)
        ? UNKNOWN
        : of(task, entry.isRecurring(), status, entry.exitCode());
  }

  /**
   * The state that an operation history shows.
   *
   * @param sinceSeconds since when it shows that state, in seconds since the Unix epoch
   */
  record Recorded(Observation state, long sinceSeconds) {}

  /** Interprets the operation history of a resource on a node. */
  static Recorded ofHistory(OperationHistory history) {
    Recorded last = new Recorded(NOTHING, 0);
    boolean dated = false;
    for (HistoryEntry entry : chronological(history)) {
      // A pending promotion replaces the entry of the start that preceded it.
      boolean promoting =
          entry.isPending()
              && entry.task() == Task.PROMOTE
              && (last.state.service == null || last.state.service == State.RUNNING);
      Observation seen = promoting ? PROMOTING : of(entry);
      if (seen.service != null && !(entry.isRecurring() && dated && seen.equals(last.state))) {
        String time = entry.xml().get("last-rc-change", "");
        last = new Recorded(seen, time.matches("\\d{1,12}") ? Long.parseLong(time) : 0);
        // An entry without a call ID has the time of the pending operation that replaced it.
        dated = entry.callId() >= 0;
      }
    }
    return last;
  }

  /** Returns the entries of a history in order, without recurring operations that are pending. */
  private static List<HistoryEntry> chronological(OperationHistory history) {
    return history.entries().stream()
        .filter(entry -> !(entry.isRecurring() && entry.isPending()))
        .sorted(HistoryEntry.CHRONOLOGICAL)
        .toList();
  }

  /** Passes on the state of the service and of its promoted role, if this observation shows one. */
  void forEach(String resource, String node, BiConsumer<Instance, State> consumer) {
    if (service != null) {
      consumer.accept(serviceOf(resource, node), service);
      consumer.accept(promotedOf(resource, node), promoted);
    }
  }

  /**
   * Interprets a monitor. A recurring one has the configured parameters, with which it cannot find
   * an instance that was started with other parameters.
   */
  private static Observation ofMonitor(boolean recurring, int exitCode) {
    return switch (exitCode) {
      case ExitCode.OK, ExitCode.DEGRADED -> STARTED;
      case ExitCode.PROMOTED, ExitCode.DEGRADED_PROMOTED -> PROMOTED;
      case ExitCode.NOT_RUNNING, ExitCode.NOT_INSTALLED -> recurring ? UNKNOWN : STOPPED;
      default -> UNKNOWN;
    };
  }

  static Instance serviceOf(String resource, String node) {
    return new Instance(InstanceIds.stripInstanceNumber(resource), resource, node);
  }

  static Instance promotedOf(String resource, String node) {
    String service = ServiceLocations.promoted(InstanceIds.stripInstanceNumber(resource));
    return new Instance(service, ServiceLocations.promoted(resource), node);
  }
}

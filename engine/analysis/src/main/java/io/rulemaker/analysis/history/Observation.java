package io.rulemaker.analysis.history;

import io.rulemaker.analysis.history.ServiceStates.Instance;
import io.rulemaker.analysis.history.ServiceStates.State;
import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.HistoryWriter;

/**
 * The state of a resource on a node, as inferred from an operation result.
 *
 * @param service the state of the service afterwards; null if the operation does not show it
 * @param promoted the same for the promoted role
 */
record Observation(State service, State promoted) {
  private static final Observation NOTHING = new Observation(null, null);
  private static final Observation UNKNOWN = new Observation(State.UNKNOWN, State.UNKNOWN);
  private static final Observation STOPPED = new Observation(State.STOPPED, State.STOPPED);
  private static final Observation STARTED = new Observation(State.RUNNING, State.STOPPED);
  private static final Observation PROMOTED = new Observation(State.RUNNING, State.RUNNING);

  /** A resource whose promotion is in progress. */
  static final Observation PROMOTING = new Observation(State.RUNNING, State.UNKNOWN);

  /** Interprets a result. A resource that has failed may still be serving clients. */
  static Observation of(Task task, ExecutionStatus status, int exitCode) {
    boolean succeeded = status == ExecutionStatus.DONE && exitCode == ExitCode.OK;
    return switch (task) {
      case MONITOR -> status == ExecutionStatus.DONE ? ofMonitor(exitCode) : UNKNOWN;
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
  static Observation of(Element entry) {
    Task task = Task.of(entry.get("operation", ""));
    ExecutionStatus status = ExecutionStatus.ofCode(Integers.parse(entry.get("op-status"), 0));
    return task == Task.MIGRATE_TO || entry.has(HistoryWriter.UNCONFIRMED)
        ? UNKNOWN
        : of(task, status, Integers.parse(entry.get("rc-code"), ExitCode.ERROR));
  }

  private static Observation ofMonitor(int exitCode) {
    return switch (exitCode) {
      case ExitCode.OK, ExitCode.DEGRADED -> STARTED;
      case ExitCode.PROMOTED, ExitCode.DEGRADED_PROMOTED -> PROMOTED;
      case ExitCode.NOT_RUNNING, ExitCode.NOT_INSTALLED -> STOPPED;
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

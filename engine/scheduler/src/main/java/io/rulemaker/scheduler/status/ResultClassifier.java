package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.FenceRequests;

/**
 * Classifies recorded results (ST-27, ST-29). Agents report state rather than success: "not
 * running" is a normal result for a probe but a failure for a recurring monitor.
 */
record ResultClassifier(Cluster cluster) {

  /** Classifies an operation and updates the history state according to its result. */
  OperationOutcome classify(ResourceHistory history, OperationEntry entry, boolean expired) {
    int exitCode = ExitCode.withoutDegradation(entry.exitCode());
    if (exitCode != entry.exitCode() && !expired && !hasNodeLeft(history.node)) {
      cluster.addFailedOperation(entry.key(), history.resource, history.node, entry.xml());
    }
    boolean masked = isMaskable(history.resource, entry);
    if (masked) {
      exitCode = ExitCode.NOT_RUNNING;
    }
    ExecutionStatus executed = masked ? ExecutionStatus.DONE : entry.status();
    ExecutionStatus status =
        switch (executed) {
          case DONE, ERROR ->
              masked ? executed : result(exitCode, entry, history.resource.isManaged());
          case NO_FENCE_DEVICE, NO_SECRETS -> ExecutionStatus.HARD_ERROR;
          default -> executed;
        };
    if (executed == ExecutionStatus.DONE || executed == ExecutionStatus.ERROR) {
      updateState(history, entry, exitCode, status, expired);
    }
    return new OperationOutcome(entry, status, exitCode, masked);
  }

  /** Maps the exit code of a completed operation to a status (ST-27, steps 4 and 5). */
  private static ExecutionStatus result(int exitCode, OperationEntry entry, boolean managed) {
    boolean expected = exitCode == entry.expected();
    return switch (exitCode) {
      case ExitCode.OK ->
          doneIf(expected || (entry.probe() && entry.expected() == ExitCode.NOT_RUNNING));
      case ExitCode.NOT_RUNNING -> doneIf(expected || entry.probe() || !managed);
      case ExitCode.PROMOTED -> doneIf(expected || entry.probe());
      case ExitCode.NOT_CONFIGURED -> ExecutionStatus.FATAL_ERROR;
      case ExitCode.NOT_IMPLEMENTED ->
          entry.recurring() ? ExecutionStatus.NOT_SUPPORTED : ExecutionStatus.HARD_ERROR;
      case ExitCode.INVALID_PARAMETER, ExitCode.NO_PERMISSION, ExitCode.NOT_INSTALLED ->
          ExecutionStatus.HARD_ERROR;
      default -> ExecutionStatus.ERROR;
    };
  }

  private static ExecutionStatus doneIf(boolean good) {
    return good ? ExecutionStatus.DONE : ExecutionStatus.ERROR;
  }

  /** Updates the resource's state according to the exit code (ST-27, step 5; ST-29). */
  private void updateState(
      ResourceHistory history,
      OperationEntry entry,
      int exitCode,
      ExecutionStatus status,
      boolean expired) {
    if (exitCode == ExitCode.NOT_RUNNING && status == ExecutionStatus.DONE) {
      history.setRole(Role.STOPPED);
      history.discardFailures();
    } else if ((exitCode == ExitCode.PROMOTED && (!expired || exitCode == entry.expected()))
        || (exitCode == ExitCode.FAILED_PROMOTED && !expired)) {
      history.setRole(Role.PROMOTED);
    } else if (status == ExecutionStatus.HARD_ERROR
        && !expired
        && entry.is(Task.STOP)
        && !FenceRequests.canFence(cluster, history.node)) {
      history.resource.seen.block();
    }
  }

  private static boolean hasNodeLeft(Node node) {
    return node.shuttingDown() && !node.online();
  }

  /**
   * Returns whether the entry is a failed probe that means "cannot run here" rather than "failed
   * here". The same applies to the stop of a doubtful instance (ST-28a). Always returns false for
   * resources in bundles.
   */
  private static boolean isMaskable(Primitive resource, OperationEntry entry) {
    return (entry.probe()
            || (entry.is(Task.STOP) && Holder.CANNOT_STOP.equals(entry.xml().get("exit-reason"))))
        && (entry.exitCode() == ExitCode.INVALID_PARAMETER
            || entry.exitCode() == ExitCode.NOT_INSTALLED
            || entry.status() == ExecutionStatus.NOT_INSTALLED)
        && resource.enclosingBundle() == null;
  }
}

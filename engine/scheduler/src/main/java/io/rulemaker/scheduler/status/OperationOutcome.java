package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.ExecutionStatus;

/**
 * The interpreted result of a history entry (ST-27).
 *
 * @param entry the entry as recorded
 * @param status the effective status
 * @param exitCode the effective exit code
 * @param masked whether this is a failed probe that only indicates that the resource cannot run on
 *     the node
 */
record OperationOutcome(
    OperationEntry entry, ExecutionStatus status, int exitCode, boolean masked) {
  /** Returns a copy that treats the operation as successful. */
  OperationOutcome asSuccess() {
    return new OperationOutcome(entry, ExecutionStatus.DONE, entry.expected(), masked);
  }
}

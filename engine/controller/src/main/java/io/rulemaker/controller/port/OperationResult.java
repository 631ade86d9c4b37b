package io.rulemaker.controller.port;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Require;
import org.jspecify.annotations.Nullable;

/**
 * The raw result of an operation, not yet classified as success or failure.
 *
 * @param exitCode the agent's exit code as an OCF code ({@link ExitCode})
 * @param exitReason the agent's own one-line explanation; empty if there is none
 * @param output the agent's output, limited in size; used for display and for {@code meta-data}
 * @param traits the parameter properties from the agent's metadata; null if unknown
 * @param endedMs when the operation ended by its node's clock, in ms since the Unix epoch; 0 if
 *     unknown
 */
public record OperationResult(
    int exitCode,
    ExecutionStatus status,
    String exitReason,
    String output,
    long execTimeMs,
    @Nullable AgentParameterTraits traits,
    long endedMs) {
  private static final String NOT_RUN_YET = "the first run is delayed";

  public OperationResult {
    Require.present(status, "status");
    exitReason = exitReason == null ? "" : exitReason;
    output = output == null ? "" : output;
  }

  /** Creates a result without the agent's metadata. */
  public OperationResult(
      int exitCode, ExecutionStatus status, String exitReason, String output, long execTimeMs) {
    this(exitCode, status, exitReason, output, execTimeMs, null, 0);
  }

  /** Creates the result of an agent that ran to completion. */
  public static OperationResult done(int exitCode) {
    return new OperationResult(exitCode, ExecutionStatus.DONE, "", "", 0);
  }

  /** Creates the result of an agent that never ran, or was killed. */
  public static OperationResult failed(int exitCode, ExecutionStatus status, String exitReason) {
    return new OperationResult(exitCode, status, exitReason, "", 0);
  }

  /** Creates the result of an action that never reached a node, and so had no effect. */
  public static OperationResult undelivered(String why) {
    return failed(ExitCode.UNKNOWN, ExecutionStatus.INVALID, why);
  }

  /**
   * Creates the result of an action that a member rejected because it had lost contact with the
   * leader. The member reports this once it follows the leader again.
   */
  public static OperationResult missed() {
    return failed(
        ExitCode.ERROR, ExecutionStatus.INVALID, "this node had lost contact with the leader");
  }

  /** Creates the result of an action that the leader's exclusion check did not dispatch. */
  public static OperationResult refused() {
    return undelivered("another node may be running the resource");
  }

  /** Creates the result of an action that the leader could not dispatch within its timeout. */
  public static OperationResult expired() {
    return undelivered("the action could not be dispatched within its timeout");
  }

  /** Creates the confirmation that a recurring operation with a start delay has been scheduled. */
  public static OperationResult scheduled(int expectedExitCode) {
    return new OperationResult(expectedExitCode, ExecutionStatus.DONE, NOT_RUN_YET, "", 0);
  }

  /** Returns whether this result only confirms that an operation has been {@link #scheduled}. */
  public boolean wasOnlyScheduled() {
    return exitReason.equals(NOT_RUN_YET);
  }

  /** Returns whether this result of a monitor shows an active instance, healthy or not. */
  public boolean showsActive() {
    return status == ExecutionStatus.DONE && ExitCode.isActive(exitCode);
  }

  /** Returns whether the agent could not run on its node, and so did not examine the instance. */
  public boolean cannotRun() {
    return exitCode == ExitCode.NOT_INSTALLED || exitCode == ExitCode.INVALID_PARAMETER;
  }

  /** Returns whether the action was never delivered to a node. */
  public boolean wasUndelivered() {
    return status == ExecutionStatus.INVALID && exitCode == ExitCode.UNKNOWN;
  }

  /** Returns a copy with the given execution time, in ms. */
  public OperationResult after(long ms) {
    return new OperationResult(exitCode, status, exitReason, output, ms, traits, endedMs);
  }

  /** Returns a copy with the given end time, in ms since the Unix epoch. */
  public OperationResult endedAt(long ms) {
    return new OperationResult(exitCode, status, exitReason, output, execTimeMs, traits, ms);
  }

  /** Returns the result of an operation that could not be executed. */
  public static OperationResult error(String reason) {
    return failed(ExitCode.ERROR, ExecutionStatus.ERROR, reason);
  }
}

package io.rulemaker.agents;

import io.rulemaker.agents.process.ProcessOutcome;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Redactor;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import java.util.List;

/** Converts the outcome of an agent process into an operation result. */
final class ProcessOutcomeMapper {
  private static final int MAX_REASON_LENGTH = 512;

  /**
   * System errors for which the agent is reported as not installed. Other launch errors may be
   * transient.
   */
  private static final List<String> PERMANENT_ERRORS =
      List.of(
          "Argument list too long",
          "No such file or directory",
          "Permission denied",
          "Exec format error",
          "File name too long");

  private ProcessOutcomeMapper() {}

  /**
   * Returns the operation result for a process outcome.
   *
   * @param exitCode the exit code mapped to an OCF code; ignored if the process timed out
   * @param reason the agent's exit reason; empty if there is none
   */
  static OperationResult result(
      OperationRequest request, ProcessOutcome outcome, int exitCode, String reason) {
    return switch (outcome.ending()) {
      case EXITED ->
          new OperationResult(
              exitCode,
              ExecutionStatus.DONE,
              displayable(reason),
              text(outcome),
              outcome.elapsedMs());
      case TIMED_OUT ->
          new OperationResult(
              ExitCode.ERROR,
              ExecutionStatus.TIMEOUT,
              "the agent did not exit within "
                  + request.timeoutMs()
                  + (outcome.exitCode() == ProcessOutcome.BLOCKED
                      ? " ms: one of its processes cannot be killed, and may be blocked on I/O"
                      : " ms and was killed"),
              text(outcome),
              outcome.elapsedMs());
      case NOT_STARTED ->
          PERMANENT_ERRORS.stream().anyMatch(outcome.errors()::contains)
              ? notInstalled(displayable("the agent cannot be run: " + outcome.errors()))
              : OperationResult.error(
                  displayable("the agent could not be run: " + outcome.errors()));
    };
  }

  /**
   * Returns the result for a task that an agent class, such as "init scripts", does not support.
   */
  static OperationResult unsupported(String agents, OperationRequest request) {
    String reason = agents + " do not support '" + request.task() + "'";
    return OperationResult.failed(ExitCode.NOT_IMPLEMENTED, ExecutionStatus.NOT_SUPPORTED, reason);
  }

  /** Returns the result for an agent that does not exist. */
  static OperationResult notInstalled(String reason) {
    return OperationResult.failed(ExitCode.NOT_INSTALLED, ExecutionStatus.NOT_INSTALLED, reason);
  }

  /** Returns the agent's standard output followed by its standard error. */
  private static String text(ProcessOutcome outcome) {
    if (outcome.errors().isEmpty() || outcome.output().isEmpty()) {
      return outcome.output() + outcome.errors();
    }
    String newline = outcome.output().endsWith("\n") ? "" : "\n";
    return outcome.output() + newline + outcome.errors();
  }

  /** Returns a reason that is safe to show to every user who may read the status. */
  private static String displayable(String text) {
    String reason = Redactor.withoutApparentPasswords(text).replaceAll("[\\p{Cc}&&[^\\s]]", "?");
    return reason.length() <= MAX_REASON_LENGTH
        ? reason
        : reason.substring(0, MAX_REASON_LENGTH) + "…";
  }
}

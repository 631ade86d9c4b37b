package io.rulemaker.harness.lab;

import io.rulemaker.common.command.CommandFailure;
import io.rulemaker.common.command.ExitCodes;

/** A failed lab operation. The message is a single line for the user. */
public final class LabException extends CommandFailure {
  private static final long serialVersionUID = 1L;

  public LabException(String message) {
    this(message, null);
  }

  public LabException(String message, Throwable cause) {
    super(ExitCodes.PROBLEM_FOUND, message, cause);
  }

  private LabException(int exitCode, String message) {
    super(exitCode, message);
  }

  /** Returns an exception for a named object that does not exist. */
  static LabException objectNotFound(String message) {
    return new LabException(ExitCodes.NO_SUCH_THING, message);
  }
}

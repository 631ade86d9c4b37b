package io.rulemaker.tools.common;

/** Thrown when a tool fails. Create it with {@link ExitStatus#exception}. */
public final class ToolException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ExitStatus status;

  ToolException(ExitStatus status, String message) {
    super(message);
    this.status = status;
  }

  public ExitStatus status() {
    return status;
  }
}

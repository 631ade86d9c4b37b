package io.rulemaker.scenarios;

/**
 * Thrown when a scenario or recording is invalid. The message has the form {@code file:line:
 * problem}.
 */
public final class ScenarioException extends Exception {
  private static final long serialVersionUID = 1L;

  public ScenarioException(String message, Throwable cause) {
    super(message, cause);
  }
}

package io.rulemaker.scenarios;

/**
 * Thrown when a scenario is invalid. The message is a single line: {@code file:line: problem;
 * remedy}.
 */
public final class ScenarioException extends Exception {
  private static final long serialVersionUID = 1L;

  public ScenarioException(String message) {
    super(message);
  }

  public ScenarioException(String message, Throwable cause) {
    super(message, cause);
  }
}

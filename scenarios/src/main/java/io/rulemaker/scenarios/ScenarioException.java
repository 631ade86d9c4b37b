package io.rulemaker.scenarios;

import java.util.Optional;

/**
 * Thrown when a scenario or recording is invalid. Each line of the message has the form {@code
 * file:line: problem}.
 */
public final class ScenarioException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Scenario validPart;

  public ScenarioException(String message, Throwable cause) {
    this(message, cause, null);
  }

  ScenarioException(String message, Throwable cause, Scenario validPart) {
    super(message, cause);
    this.validPart = validPart;
  }

  /** Returns the scenario without its invalid steps, if the rest of it could be read. */
  public Optional<Scenario> validPart() {
    return Optional.ofNullable(validPart);
  }
}

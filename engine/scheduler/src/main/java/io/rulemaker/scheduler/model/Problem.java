package io.rulemaker.scheduler.model;

import java.util.Locale;

/**
 * A problem found in a configuration.
 *
 * @param severity an error overrides or invalidates the configured value; a warning does not
 * @param where the affected element, with its id; null for the whole CIB
 * @param message a description of the problem, with values in single quotes
 * @param remedy how to fix it
 */
public record Problem(Severity severity, String where, String message, String remedy) {
  /**
   * Returns whether a custom rule caused the problem. The message of such a problem starts with the
   * rule's name.
   */
  public boolean isCausedByPolicy() {
    return message.startsWith("rule \"");
  }

  public enum Severity {
    WARNING,
    ERROR
  }

  @Override
  public String toString() {
    return severity.name().toLowerCase(Locale.ROOT)
        + ": "
        + (where == null ? "" : where + ": ")
        + message
        + (remedy == null ? "" : " (" + remedy + ")");
  }
}

package io.rulemaker.scheduler.model;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A problem found in a configuration.
 *
 * @param severity an error overrides or invalidates the configured value; a warning does not
 * @param code the kind of problem, which does not depend on the wording
 * @param where the affected element, with its id; null for the whole CIB
 * @param message a description of the problem, with values in single quotes
 * @param remedy how to fix it
 * @param arguments the names and values that other wordings of the message need, usually the
 *     setting, its value and the element's ID; often empty
 */
public record Problem(
    Severity severity,
    Code code,
    String where,
    String message,
    String remedy,
    List<String> arguments) {

  /** Creates a problem from the string forms of its arguments. */
  public Problem(
      Severity severity,
      Code code,
      String where,
      String message,
      String remedy,
      Object... arguments) {
    this(
        severity, code, where, message, remedy, Stream.of(arguments).map(String::valueOf).toList());
  }

  /** Returns whether a custom rule caused the problem. */
  public boolean isCausedByPolicy() {
    return code == Code.IGNORED_CONCLUSION;
  }

  /** The kinds of problems, which {@code docs/reference/advice.md} defines. */
  public enum Code {
    INVALID_VALUE,
    INVALID_PROPERTY,
    INVALID_CONDITION,
    INVALID_UTILIZATION,
    INVALID_REMOTE_NODE,
    LIMIT_EXCEEDED,
    MISSING_SETTING,
    UNKNOWN_SETTING,
    IGNORED_SETTING,
    NO_EFFECT,
    CONFLICTING_SETTINGS,
    DUPLICATE_ID,
    DUPLICATE_OPERATION,
    CANNOT_RECUR,
    UNKNOWN_REFERENCE,
    SELF_REFERENCE,
    TWO_TEMPLATES,
    CYCLE,
    CONFLICTING_CONSTRAINTS,
    QUESTIONABLE_CONSTRAINT,
    NOT_PROMOTABLE,
    UNMATCHED_ATTRIBUTE,
    UNMONITORED,
    CANNOT_RUN,
    NO_FENCE_DEVICE,
    UNKNOWN_FENCE_DEVICE,
    REQUIRES_FENCING,
    UNSAFE,
    UNSUPPORTED_RESOURCE,
    AGENT_METADATA,
    SCHEMA_VIOLATION,
    IGNORED_CONCLUSION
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

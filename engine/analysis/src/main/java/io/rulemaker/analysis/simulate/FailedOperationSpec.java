package io.rulemaker.analysis.simulate;

import java.util.Locale;

/**
 * An operation result to inject, written as {@code RSC_TASK_INTERVALMS@NODE=RC} (SO-35).
 *
 * @param text the original text
 * @param key the part before {@code @}
 * @param node the node name
 * @param exitCode the exit code to inject
 */
public record FailedOperationSpec(String text, String key, String node, int exitCode) {

  /** Thrown for an invalid specification. The message is shown to the user. */
  public static final class InvalidSpecException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidSpecException(String message) {
      super(message);
    }
  }

  /** Parses an {@code --op-inject} specification. */
  static FailedOperationSpec parse(String text) throws InvalidSpecException {
    int at = text.indexOf('@');
    int equals = text.indexOf('=', at + 1);
    if (at <= 0 || equals <= at + 1) {
      int fields = at > 0 && at < text.length() - 1 ? 2 : text.isEmpty() ? 0 : 1;
      throw new InvalidSpecException(
          "Invalid operation spec: " + text + ".  Only found " + fields + " fields");
    }
    try {
      int exitCode = Integer.parseInt(text.substring(equals + 1).trim());
      return new FailedOperationSpec(
          text, text.substring(0, at), text.substring(at + 1, equals), exitCode);
    } catch (NumberFormatException e) {
      throw new InvalidSpecException("Invalid operation spec: " + text + ".  Only found 2 fields");
    }
  }

  /** Returns the interval in ms (the last part of the key), or -1 if the key has none. */
  long intervalMs() {
    int last = key.lastIndexOf('_');
    try {
      return last < 0 ? -1 : Long.parseLong(key.substring(last + 1));
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  /** Returns the task (the second-to-last part of the key), or null if the key has none. */
  String task() {
    String head = withoutInterval();
    String lower = head.toLowerCase(Locale.ROOT);
    for (String task : new String[] {"migrate_to", "migrate_from"}) {
      if (lower.endsWith("_" + task)) {
        return task;
      }
    }
    int last = head.lastIndexOf('_');
    return last <= 0 ? null : head.substring(last + 1);
  }

  /** Returns the resource (the first part of the key), or null if the key has none. */
  String resource() {
    String task = task();
    String head = withoutInterval();
    return task == null ? null : head.substring(0, head.length() - task.length() - 1);
  }

  private String withoutInterval() {
    int last = key.lastIndexOf('_');
    return last < 0 ? key : key.substring(0, last);
  }
}

package io.rulemaker.analysis.simulate;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An operation result to inject, written as {@code RSC_TASK_INTERVALMS@NODE=RC} (SO-35). */
record FailedOperationSpec(
    String resource, String task, long intervalMs, String node, int exitCode) {
  private static final Pattern KEY =
      Pattern.compile("(?i)(.+?)_(migrate_to|migrate_from|[^_]*)_\\+?(\\d{1,18})");

  /**
   * Parses an {@code --op-inject} specification.
   *
   * @throws IllegalArgumentException with a message for the user if it is malformed
   */
  static FailedOperationSpec parse(String text) {
    int at = text.indexOf('@');
    int equals = text.indexOf('=', at + 1);
    if (at <= 0 || equals <= at + 1) {
      throw invalid(text, at > 0 && at < text.length() - 1 ? 2 : text.isEmpty() ? 0 : 1);
    }
    int exitCode;
    try {
      exitCode = Integer.parseInt(text.substring(equals + 1).trim());
    } catch (NumberFormatException e) {
      throw invalid(text, 2);
    }
    Matcher key = KEY.matcher(text.substring(0, at));
    if (!key.matches()) {
      throw invalid(text, 1);
    }
    String node = text.substring(at + 1, equals);
    return new FailedOperationSpec(
        key.group(1), key.group(2), Long.parseLong(key.group(3)), node, exitCode);
  }

  private static IllegalArgumentException invalid(String text, int fields) {
    return new IllegalArgumentException(
        "Invalid operation spec: " + text + ".  Only found " + fields + " fields");
  }
}

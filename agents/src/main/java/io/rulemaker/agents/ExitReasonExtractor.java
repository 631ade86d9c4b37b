package io.rulemaker.agents;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts the explanation of a failure from an agent's standard error. The exit reason that agents
 * print is often generic, while an earlier error message gives the actual cause.
 */
final class ExitReasonExtractor {
  /**
   * Matches an error line written by {@code ocf_log}, and captures the message after the log level.
   */
  private static final Pattern ERROR = Pattern.compile("\\b(?:ERROR|CRIT|crit|FATAL):\\s*(.+)");

  private ExitReasonExtractor() {}

  /**
   * Returns the agent's exit reasons. For a failed operation, adds the last error that the agent
   * logged. If a failed operation printed neither, returns its last non-empty line before any usage
   * text.
   *
   * @param failed whether the operation failed; if not, only exit reasons are considered
   * @return a single line; empty if the agent printed no explanation
   */
  static String of(String errors, boolean failed) {
    String reason = "";
    String error = "";
    String other = "";
    boolean usage = false;
    for (String raw : errors.lines().toList()) {
      String line = raw.strip();
      int at = line.indexOf(AgentEnvironment.REASON_PREFIX);
      Matcher marked = ERROR.matcher(line);
      usage |= line.toLowerCase(Locale.ROOT).startsWith("usage:");
      if (at >= 0) {
        String next = line.substring(at + AgentEnvironment.REASON_PREFIX.length()).strip();
        reason = reason.isEmpty() || next.contains(reason) ? next : joined(reason, next);
      } else if (marked.find()) {
        error = marked.group(1).strip();
      } else if (!usage && !line.isEmpty()) {
        other = line;
      }
    }
    if (!failed || error.isEmpty() && !reason.isEmpty()) {
      return reason;
    }
    if (error.isEmpty()) {
      return other;
    }
    if (error.contains(reason)) {
      return error;
    }
    return reason.contains(error) ? reason : reason + ": " + error;
  }

  /** Appends a later exit reason to an earlier one, unless the earlier one contains it. */
  private static String joined(String reason, String next) {
    return reason.contains(next) ? reason : reason + "; " + next;
  }
}

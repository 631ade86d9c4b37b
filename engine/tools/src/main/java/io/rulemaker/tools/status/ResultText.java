package io.rulemaker.tools.status;

import io.rulemaker.cib.value.ExitText;
import java.util.List;

/** The words with which Pacemaker 2.1 describes the result of an operation. */
public final class ResultText {
  private static final List<String> EXIT_CODES =
      List.of(
          "ok",
          "error",
          "invalid parameter",
          "unimplemented feature",
          "insufficient privileges",
          "not installed",
          "not configured",
          "not running",
          "promoted",
          "promoted (failed)");

  private ResultText() {}

  public static String ofExitCode(int code) {
    return switch (code) {
      case 190 -> "OCF_DEGRADED";
      case 191 -> "promoted (degraded)";
      default -> code >= 0 && code < EXIT_CODES.size() ? EXIT_CODES.get(code) : "unknown";
    };
  }

  static String ofState(int state) {
    return switch (state) {
      case -1 -> "pending";
      case 0 -> "complete";
      case 2 -> "Timed Out";
      case 3 -> "NOT SUPPORTED";
      default -> ExitText.ofState(state);
    };
  }

  /** Formats a duration such as {@code 1m30s}, {@code 1.250s} or {@code 20ms}. */
  static String ofDuration(long ms) {
    String units =
        unit(ms / 86_400_000, "d") + unit(ms / 3_600_000 % 24, "h") + unit(ms / 60_000 % 60, "m");
    long seconds = ms / 1000 % 60;
    if (ms % 1000 == 0) {
      return ms == 0 ? "0s" : units + unit(seconds, "s");
    }
    return units + (seconds == 0 ? ms % 1000 + "ms" : "%d.%03ds".formatted(seconds, ms % 1000));
  }

  private static String unit(long count, String unit) {
    return count == 0 ? "" : count + unit;
  }
}

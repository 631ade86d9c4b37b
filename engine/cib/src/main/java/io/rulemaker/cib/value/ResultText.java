package io.rulemaker.cib.value;

import java.util.List;

/** The text that Pacemaker 2.1 uses to describe the result of an operation. */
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

  private static final List<Long> UNIT_MS = List.of(86_400_000L, 3_600_000L, 60_000L);

  private ResultText() {}

  public static String ofExitCode(int code) {
    return switch (code) {
      case 190 -> "OCF_DEGRADED";
      case 191 -> "promoted (degraded)";
      default -> code >= 0 && code < EXIT_CODES.size() ? EXIT_CODES.get(code) : "unknown";
    };
  }

  public static String ofState(int state) {
    return switch (state) {
      case -1 -> "pending";
      case 0 -> "complete";
      case 1 -> "Cancelled";
      case 2 -> "Timed Out";
      case 3 -> "NOT SUPPORTED";
      default -> ExitText.ofState(state);
    };
  }

  /** Formats a positive duration such as {@code 1m30s}, {@code 1.250s} or {@code 20ms}. */
  public static String ofDuration(long ms) {
    StringBuilder text = new StringBuilder();
    long rest = ms;
    for (int i = 0; i < UNIT_MS.size(); i++) {
      if (rest > UNIT_MS.get(i)) {
        text.append(rest / UNIT_MS.get(i)).append("dhm".charAt(i));
        rest %= UNIT_MS.get(i);
      }
    }
    if (rest > 1000) {
      text.append(rest / 1000).append(rest % 1000 == 0 ? "s" : ".%03ds".formatted(rest % 1000));
    } else if (rest > 0) {
      text.append(rest).append("ms");
    }
    return text.toString();
  }
}

package io.rulemaker.cib.value;

import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Score arithmetic. Scores are integers from -1000000 to 1000000, and both bounds represent
 * infinity (PL-1).
 */
public final class Score {
  public static final int INFINITY = 1_000_000;

  private Score() {}

  /**
   * Adds two scores. -INFINITY takes precedence over INFINITY, and adding a finite score does not
   * change an infinite one.
   */
  public static int add(int a, int b) {
    if (a <= -INFINITY || b <= -INFINITY) {
      return -INFINITY;
    }
    if (a >= INFINITY || b >= INFINITY) {
      return INFINITY;
    }
    return clamp((long) a + b);
  }

  /** Clamps a value to the range of scores. */
  public static int clamp(long value) {
    return (int) Math.max(-INFINITY, Math.min(INFINITY, value));
  }

  /** Like {@link #parse(String)}, but also accepts a health color, ignoring case (CF-6). */
  public static OptionalInt parse(String text, HealthScores colors) {
    return switch (text == null ? "" : text.toLowerCase(Locale.ROOT)) {
      case "red" -> OptionalInt.of(colors.red());
      case "yellow" -> OptionalInt.of(colors.yellow());
      case "green" -> OptionalInt.of(colors.green());
      default -> parse(text);
    };
  }

  /** Parses {@code [+-]INFINITY} (case-sensitive) or leading digits; empty for anything else. */
  public static OptionalInt parse(String text) {
    switch (text == null ? "" : text) {
      case "INFINITY", "+INFINITY":
        return OptionalInt.of(INFINITY);
      case "-INFINITY":
        return OptionalInt.of(-INFINITY);
      default:
        OptionalLong value = Integers.parse(text);
        return value.isPresent() ? OptionalInt.of(clamp(value.getAsLong())) : OptionalInt.empty();
    }
  }

  /** Formats a score for display. */
  public static String text(int score) {
    if (score >= INFINITY) {
      return "INFINITY";
    }
    return score <= -INFINITY ? "-INFINITY" : Integer.toString(score);
  }
}

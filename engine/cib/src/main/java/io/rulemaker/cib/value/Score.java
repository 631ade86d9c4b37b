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

  /**
   * Parses a score (CF-6): {@code INFINITY}, {@code +INFINITY} or {@code -INFINITY}
   * (case-sensitive), a health color (case-insensitive), or leading digits. Returns empty for
   * anything else.
   *
   * @param colours the scores of the health colors
   */
  public static OptionalInt parse(String text, HealthScores colours) {
    switch (text == null ? "" : text.toLowerCase(Locale.ROOT)) {
      case "red":
        return OptionalInt.of(colours.red());
      case "yellow":
        return OptionalInt.of(colours.yellow());
      case "green":
        return OptionalInt.of(colours.green());
      default:
        return parse(text);
    }
  }

  /** Parses a score without accepting health colors. Returns empty if the text is invalid. */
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

package io.rulemaker.cib.value;

import java.util.Locale;
import java.util.Optional;

/** Parses boolean values in the CIB (CF-4). */
public final class Booleans {
  private Booleans() {}

  /**
   * Parses {@code true on yes y 1} or {@code false off no n 0}, ignoring case. Returns empty for
   * anything else.
   */
  public static Optional<Boolean> parse(String text) {
    if (text == null) {
      return Optional.empty();
    }
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "on", "yes", "y", "1" -> Optional.of(true);
      case "false", "off", "no", "n", "0" -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  /** Returns whether the text parses as true. Returns false for null or invalid text. */
  public static boolean isTrue(String text) {
    return parse(text).orElse(false);
  }

  /** Returns whether the text parses as false. Returns false for null or invalid text. */
  public static boolean isFalse(String text) {
    return !parse(text).orElse(true);
  }
}

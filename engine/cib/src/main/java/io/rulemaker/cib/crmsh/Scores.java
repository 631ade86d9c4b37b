package io.rulemaker.cib.crmsh;

import java.util.Locale;

/** Parses and formats scores such as {@code inf}, {@code mandatory} and {@code -100}. */
final class Scores {
  private Scores() {}

  /** Parses a score; returns null if the word is not a valid score. */
  static String read(String word) {
    String lower = word.toLowerCase(Locale.ROOT);
    return switch (lower) {
      case "inf", "+inf", "infinity", "+infinity", "mandatory" -> "INFINITY";
      case "-inf", "-infinity" -> "-INFINITY";
      case "advisory" -> "0";
      default -> word.matches("[+-]?\\d{1,9}") ? word : null;
    };
  }

  /** Formats a score for display. */
  static String show(String score) {
    return switch (score) {
      case "INFINITY", "+INFINITY" -> "inf";
      case "-INFINITY" -> "-inf";
      default -> score;
    };
  }

  /** Returns whether a word, such as a score or an attribute name, has a trailing colon. */
  static boolean hasTrailingColon(String word) {
    return word.length() > 1 && word.endsWith(":");
  }

  /** Returns a word without its trailing colon, if it has one. */
  static String withoutColon(String word) {
    return hasTrailingColon(word) ? word.substring(0, word.length() - 1) : word;
  }

  /** Returns whether a word is an ID followed by a colon, rather than a score. */
  static boolean isIdLabel(String word) {
    return hasTrailingColon(word) && read(withoutColon(word)) == null;
  }
}

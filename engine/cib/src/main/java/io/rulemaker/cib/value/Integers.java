package io.rulemaker.cib.value;

import java.util.OptionalLong;

/** Parses integers in the CIB. Characters after the leading digits are ignored (CF-5). */
public final class Integers {
  private Integers() {}

  /**
   * Parses the integer at the start of a string, after optional whitespace and a sign, and clamps
   * it to the range of a long. Returns empty if there are no digits.
   */
  public static OptionalLong parse(String text) {
    if (text == null) {
      return OptionalLong.empty();
    }
    int at = skipBlanks(text, 0);
    boolean negative = at < text.length() && text.charAt(at) == '-';
    if (at < text.length() && (negative || text.charAt(at) == '+')) {
      at++;
    }
    int end = endOfDigits(text, at);
    if (end == at) {
      return OptionalLong.empty();
    }
    long magnitude = magnitude(text, at, end);
    return OptionalLong.of(negative ? -magnitude : magnitude);
  }

  /** Parses and clamps to the range of an int. Returns the default if there are no digits. */
  public static int parse(String text, int otherwise) {
    OptionalLong value = parse(text);
    return value.isPresent() ? limit(value.getAsLong()) : otherwise;
  }

  /**
   * Parses a non-negative count (CL-2). Returns {@code absent} for null, and 0 for a negative or
   * invalid value.
   */
  public static int count(String text, int absent) {
    return text == null ? absent : Math.max(0, parse(text, 0));
  }

  /** Parses an int that only whitespace may surround. Returns the default for any other text. */
  public static int exact(String text, int otherwise) {
    long value = exactLong(text, otherwise);
    return value == (int) value ? (int) value : otherwise;
  }

  /** Like {@link #exact}, for a long. */
  public static long exactLong(String text, long otherwise) {
    try {
      return text == null ? otherwise : Long.parseLong(text.trim());
    } catch (NumberFormatException e) {
      return otherwise;
    }
  }

  /** Clamps a value to the range of an int. */
  public static int limit(long value) {
    return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, value));
  }

  static int skipBlanks(String text, int from) {
    int at = from;
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
    return at;
  }

  static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  static int endOfDigits(String text, int from) {
    int end = from;
    while (end < text.length() && isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }

  /** Parses the digits in the given range, saturating at Long.MAX_VALUE. */
  static long magnitude(String text, int from, int end) {
    long value = 0;
    for (int i = from; i < end; i++) {
      int digit = text.charAt(i) - '0';
      if (value > (Long.MAX_VALUE - digit) / 10) {
        return Long.MAX_VALUE;
      }
      value = value * 10 + digit;
    }
    return value;
  }
}

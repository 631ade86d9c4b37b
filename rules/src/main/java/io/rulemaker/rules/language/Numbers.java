package io.rulemaker.rules.language;

import java.math.BigDecimal;

/**
 * Integer and floating-point arithmetic for policies. Integer results saturate instead of
 * overflowing.
 */
final class Numbers {
  static final long INFINITY = 1_000_000;

  private Numbers() {}

  static Number literal(Token token) {
    String digits = token.text().replaceAll("[lLdDfF]$", "");
    try {
      return token.text().matches("\\d+[lL]?")
          ? (Number) Long.valueOf(digits)
          : (Number) Double.valueOf(digits);
    } catch (NumberFormatException e) {
      throw new Diagnostic(
          token.line(), "number '" + token + "' is too large; use at most 1000000");
    }
  }

  /**
   * Converts a value to a number, or returns null if it is not numeric. Never throws. {@code
   * INFINITY} is 1000000.
   */
  static Number of(Object value) {
    if (value == null || value instanceof Number) {
      return (Number) value;
    }
    String text = value.toString().strip();
    if (text.matches("[-+]?\\d{1,18}")) {
      return Long.valueOf(text);
    }
    if (text.length() < 100 && text.matches("[-+]?\\d*\\.?\\d+([eE][-+]?\\d{1,3})?")) {
      return new BigDecimal(text).doubleValue();
    }
    return text.matches("[-+]?INFINITY")
        ? (Number) (text.startsWith("-") ? -INFINITY : INFINITY)
        : null;
  }

  static boolean whole(Number a) {
    return !(a instanceof Double || a instanceof Float);
  }

  static int compare(Number a, Number b) {
    return whole(a) && whole(b)
        ? Long.compare(a.longValue(), b.longValue())
        : Double.compare(a.doubleValue(), b.doubleValue());
  }

  static Number negate(Number a) {
    return whole(a) ? (Number) subtract(0L, a) : (Number) (-a.doubleValue());
  }

  static Number add(Number a, Number b) {
    return whole(a) && whole(b)
        ? saturated(a.longValue(), b.longValue(), '+')
        : (Number) (a.doubleValue() + b.doubleValue());
  }

  static Number subtract(Number a, Number b) {
    return whole(a) && whole(b)
        ? saturated(a.longValue(), b.longValue(), '-')
        : (Number) (a.doubleValue() - b.doubleValue());
  }

  static Number multiply(Number a, Number b) {
    return whole(a) && whole(b)
        ? saturated(a.longValue(), b.longValue(), '*')
        : (Number) (a.doubleValue() * b.doubleValue());
  }

  private static Number saturated(long a, long b, char operator) {
    try {
      return switch (operator) {
        case '+' -> Math.addExact(a, b);
        case '-' -> Math.subtractExact(a, b);
        default -> Math.multiplyExact(a, b);
      };
    } catch (ArithmeticException e) {
      boolean negative = operator == '*' ? (a < 0) != (b < 0) : a < 0;
      return negative ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
  }
}

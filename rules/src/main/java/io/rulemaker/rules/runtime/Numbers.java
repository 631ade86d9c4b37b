package io.rulemaker.rules.runtime;

import io.rulemaker.rules.sandbox.EvaluationException;
import java.util.regex.Pattern;

/**
 * Converts values to numbers. Attributes and options are strings that need not be numeric, so a
 * conversion can yield a missing number. It is represented as NaN, which propagates through
 * arithmetic.
 */
public final class Numbers {
  private static final int INFINITY = 1_000_000;
  private static final int MAX_LENGTH = 100;

  private static final Pattern DECIMAL = Pattern.compile("[-+]?\\d*\\.?\\d+([eE][-+]?\\d{1,3})?");
  private static final Pattern INFINITE = Pattern.compile("[-+]?INFINITY");

  private Numbers() {}

  /** Returns a value as a number, or NaN if it is not numeric. {@code INFINITY} is 1000000. */
  public static double number(Object value) {
    if (value instanceof Number number) {
      return number.doubleValue();
    }
    if (!(value instanceof String string) || string.length() > MAX_LENGTH) {
      return Double.NaN;
    }
    String text = string.strip();
    if (DECIMAL.matcher(text).matches()) {
      return Double.parseDouble(text);
    }
    if (INFINITE.matcher(text).matches()) {
      return text.startsWith("-") ? -INFINITY : INFINITY;
    }
    return Double.NaN;
  }

  /** Returns a value as a number, or {@code otherwise} if it is not numeric. */
  public static double number(Object value, double otherwise) {
    double number = number(value);
    return Double.isNaN(number) ? otherwise : number;
  }

  /**
   * Converts an argument of a conclusion to the nearest {@code int} toward zero.
   *
   * @throws Missing if the value is null or NaN
   */
  public static int toInt(Object value) {
    if (value != null && !(value instanceof Number)) {
      throw new EvaluationException("a conclusion needs a number; convert it with number( … )");
    }
    double number = number(value);
    if (Double.isNaN(number)) {
      throw new Missing();
    }
    return (int) number;
  }

  /** Thrown to skip the insertion of a conclusion that would contain a missing number. */
  public static final class Missing extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Missing() {
      super("a number is missing", null, false, false);
    }
  }
}

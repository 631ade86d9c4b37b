package io.rulemaker.rules.runtime;

import io.rulemaker.rules.sandbox.SafeStrings;
import java.util.List;
import java.util.Objects;

/** The comparison operators of compiled policies, which handle numeric strings and NaN. */
public final class Comparisons {
  private Comparisons() {}

  /**
   * Compares two values as numbers. Every comparison of a number with a value that is missing or
   * not numeric is false. If neither value is numeric, their natural order applies.
   *
   * @param operator one of {@code == != < <= > >=}
   */
  public static boolean compareNumerically(Object left, String operator, Object right) {
    double a = Numbers.number(left);
    double b = Numbers.number(right);
    if (!Double.isNaN(a) && !Double.isNaN(b)) {
      return holds(a < b ? -1 : a > b ? 1 : 0, operator);
    }
    return Double.isNaN(a)
        && Double.isNaN(b)
        && isOrdered(left)
        && isOrdered(right)
        && holds(naturalOrder(left, right), operator);
  }

  /** Returns whether a value is null or a missing number. */
  public static boolean isMissingNumber(Object value) {
    return value == null || (value instanceof Double number && number.isNaN());
  }

  /** Evaluates {@code ==} by value, as in a constraint, rather than by identity. */
  public static boolean same(Object left, Object right) {
    return left instanceof Number || right instanceof Number
        ? compareNumerically(left, "==", right)
        : Objects.equals(left, right);
  }

  /** Evaluates the operator {@code matches}, which is false for null. */
  public static boolean matchesPattern(Object text, Object pattern) {
    return text != null
        && pattern != null
        && SafeStrings.matches(text.toString(), pattern.toString());
  }

  /** Evaluates the operator {@code not matches}, which is false for null. */
  public static boolean differsFromPattern(Object text, Object pattern) {
    return text != null && !matchesPattern(text, pattern);
  }

  /** Returns the result of {@code split} as a list. */
  public static List<String> partsAsList(String[] parts) {
    return List.of(parts);
  }

  private static boolean isOrdered(Object value) {
    return value instanceof Comparable && !(value instanceof Number);
  }

  @SuppressWarnings("unchecked")
  private static int naturalOrder(Object left, Object right) {
    return ((Comparable<Object>) left).compareTo(right);
  }

  private static boolean holds(int order, String operator) {
    return switch (operator) {
      case "==" -> order == 0;
      case "!=" -> order != 0;
      case "<" -> order < 0;
      case "<=" -> order <= 0;
      case ">" -> order > 0;
      case ">=" -> order >= 0;
      default -> throw new IllegalArgumentException("Unknown operator " + operator);
    };
  }
}

package io.rulemaker.rules.sandbox;

import java.math.BigDecimal;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.drools.base.factmodel.GeneratedFact;

/**
 * Checks the values that a policy passes to library methods and receives from them. Library code is
 * not instrumented, so its work is estimated in advance from the size of its arguments.
 */
public final class ValueLimits {
  /** The maximum length of a string that a policy creates. */
  static final int MAX_LENGTH = 10_000;

  private static final int MAX_DIGITS = 400;
  private static final int MAX_NESTING = 10;
  private static final int CHARACTERS_PER_ELEMENT = 16;
  private static final int ELEMENTS_PER_STEP = 8;
  private static final long MAX_ELEMENTS = (long) Meter.MAX_STEPS_PER_CALL * ELEMENTS_PER_STEP;

  private ValueLimits() {}

  /** Charges steps for a method that may traverse a whole value, such as {@code equals}. */
  public static void scan(Object value) {
    long steps = size(value, 0, false) / ELEMENTS_PER_STEP;
    if (steps > 0) {
      Meter.steps(steps);
    }
  }

  /** Checks a value before it is converted to a string. */
  public static void print(Object value) {
    if (size(value, 0, true) > MAX_LENGTH) {
      throw tooLong();
    }
  }

  /** Checks a newly created string or decimal number, and charges for its memory. */
  public static void created(Object value) {
    if (value instanceof CharSequence text) {
      if (text.length() > MAX_LENGTH) {
        throw tooLong();
      }
      if (text.length() >= CHARACTERS_PER_ELEMENT) {
        Meter.steps(text.length() / CHARACTERS_PER_ELEMENT);
      }
    } else if (value instanceof BigDecimal number
        && (number.precision() > MAX_DIGITS || Math.abs((long) number.scale()) > MAX_DIGITS)) {
      throw new EvaluationException(
          "a number has more than " + MAX_DIGITS + " digits; use a smaller or rounded number");
    }
  }

  static EvaluationException tooLong() {
    return new EvaluationException("string exceeds " + MAX_LENGTH + " characters; shorten it");
  }

  /**
   * Returns the number of elements in a value, and stops counting at the size limit. If {@code
   * printed} is true, also rejects values whose string form differs between runs.
   */
  private static long size(Object value, int nesting, boolean printed) {
    if (value instanceof CharSequence text) {
      return 1 + text.length() / CHARACTERS_PER_ELEMENT;
    } else if (value == null || value instanceof Number || value instanceof Record) {
      return 1;
    } else if (value instanceof Collection<?> elements) {
      return sizeOfAll(elements, nesting, printed);
    } else if (value instanceof Map<?, ?> map) {
      return sizeOfAll(map.keySet(), nesting, printed) + sizeOfAll(map.values(), nesting, printed);
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return sizeOfAll(Arrays.asList(entry.getKey(), entry.getValue()), nesting, printed);
    } else if (value instanceof Optional<?> optional) {
      return sizeOfAll(optional.stream().toList(), nesting, printed);
    } else if (printed && !hasStableText(value)) {
      throw new EvaluationException(
          "an array or internal object is converted to a string, which would differ on each run;"
              + " use its elements or fields");
    }
    return value instanceof Object[] array ? sizeOfAll(Arrays.asList(array), nesting, false) : 1;
  }

  private static long sizeOfAll(Collection<?> elements, int nesting, boolean printed) {
    if (nesting >= MAX_NESTING) {
      throw new EvaluationException(
          "collections are nested more than " + MAX_NESTING + " deep; use a flat list");
    }
    long size = 1;
    for (Object element : elements) {
      size += size(element, nesting + 1, printed);
      if (size > MAX_ELEMENTS) {
        break;
      }
    }
    return size;
  }

  /** Returns false for the objects whose string form contains their identity hash code. */
  private static boolean hasStableText(Object value) {
    return value instanceof Boolean
        || value instanceof Character
        || value instanceof Enum
        || value instanceof GeneratedFact
        || value instanceof TemporalAccessor
        || value instanceof TemporalAmount;
  }
}

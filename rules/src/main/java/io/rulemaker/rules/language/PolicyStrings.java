package io.rulemaker.rules.language;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** String utilities for policies and messages, with limits on length and evaluation time. */
final class PolicyStrings {
  /**
   * The maximum string length. Prevents a rule that keeps doubling a string from exhausting memory.
   */
  static final int MAX_LENGTH = 10_000;

  /** The maximum number of character reads when a regular expression is applied to a string. */
  private static final int MAX_EVALUATION_STEPS = 200_000;

  /** The number of character reads charged to the evaluation budget as one fact combination. */
  private static final int CHAR_READS_PER_STEP = 20;

  private PolicyStrings() {}

  /** Returns the string representation of a value, subject to the length limit. */
  static String of(Object value) {
    if (!(value instanceof Collection<?> || value instanceof Map<?, ?>)) {
      return bounded(String.valueOf(value));
    }
    StringBuilder text = new StringBuilder();
    append(value, text);
    return text.toString();
  }

  private static void append(Object value, StringBuilder text) {
    if (value instanceof Collection<?> list) {
      text.append('[');
      String separator = "";
      for (Object element : list) {
        append(element, text.append(separator));
        separator = ", ";
      }
      text.append(']');
    } else if (value instanceof Map<?, ?> map) {
      append(map.entrySet(), text);
    } else {
      text.append(value);
    }
    if (text.length() > MAX_LENGTH) {
      throw tooLong();
    }
  }

  static String bounded(String text) {
    if (text.length() > MAX_LENGTH) {
      throw tooLong();
    }
    return text;
  }

  static Fault tooLong() {
    return new Fault("string exceeds " + MAX_LENGTH + " characters; shorten it");
  }

  /** Returns a string truncated and sanitized for use in a one-line message. */
  static String shortened(String text) {
    return printable(text.length() > 100 ? text.substring(0, 100) + "…" : text);
  }

  /** Replaces line breaks and other control characters with spaces. */
  static String printable(String text) {
    return text.replaceAll("[\\p{Cntrl}\\x80-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+", " ");
  }

  /**
   * Compiles a regular expression.
   *
   * @throws Fault if it is invalid
   */
  static Pattern pattern(String expression) {
    try {
      if (expression.length() <= 1000) {
        return Pattern.compile(expression);
      }
    } catch (PatternSyntaxException e) {
      throw new Fault(
          "invalid regular expression '"
              + shortened(expression)
              + "': "
              + e.getDescription().toLowerCase(Locale.ROOT)
              + "; correct it");
    }
    throw new Fault(
        "regular expression '"
            + shortened(expression)
            + "' is too long; split it into several conditions");
  }

  /** Returns whether a regular expression matches the entire string. */
  static boolean matches(String text, Pattern pattern) {
    try {
      return pattern.matcher(new Watched(text)).matches();
    } catch (StackOverflowError e) {
      throw tooSlow(text);
    }
  }

  /** Splits a string around matches of a regular expression. */
  static List<String> split(String text, Pattern pattern) {
    try {
      return List.of(pattern.split(new Watched(text)));
    } catch (StackOverflowError e) {
      throw tooSlow(text);
    }
  }

  private static Fault tooSlow(String text) {
    return new Fault(
        "regular expression is too slow on '" + shortened(text) + "'; avoid nested repetition");
  }

  /**
   * A character sequence that counts reads, to abort regular expressions that backtrack
   * excessively.
   */
  private static final class Watched implements CharSequence {
    private final String text;
    private int looks;

    Watched(String text) {
      this.text = bounded(text);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      if (++looks > MAX_EVALUATION_STEPS) {
        throw tooSlow(text);
      }
      if (looks % CHAR_READS_PER_STEP == 0) {
        Work.look();
      }
      return text.charAt(index);
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return text.substring(start, end);
    }

    @Override
    public String toString() {
      return text;
    }
  }
}

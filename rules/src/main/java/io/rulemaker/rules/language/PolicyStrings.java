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
   * The maximum string length. It prevents a rule from exhausting memory by repeated concatenation.
   */
  static final int MAX_LENGTH = 10_000;

  /** The maximum number of character reads when a regular expression is applied to a string. */
  private static final int MAX_CHAR_READS = 200_000;

  /** The number of character reads that count as one step of the evaluation budget. */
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

  static EvaluationException tooLong() {
    return new EvaluationException("string exceeds " + MAX_LENGTH + " characters; shorten it");
  }

  /** Returns a string truncated and sanitized for use in a one-line message. */
  static String abbreviate(String text) {
    return printable(text.length() > 100 ? text.substring(0, 100) + "…" : text);
  }

  /** Replaces line breaks and other control characters with spaces. */
  static String printable(String text) {
    return text.replaceAll("[\\p{Cntrl}\\x80-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+", " ");
  }

  /** Compiles a regular expression; throws if it is invalid or too long. */
  static Pattern pattern(String expression) {
    try {
      if (expression.length() <= 1000) {
        return Pattern.compile(expression);
      }
    } catch (PatternSyntaxException e) {
      throw new EvaluationException(
          "invalid regular expression '%s': %s; correct it"
              .formatted(abbreviate(expression), e.getDescription().toLowerCase(Locale.ROOT)));
    }
    throw new EvaluationException(
        "regular expression '"
            + abbreviate(expression)
            + "' is too long; split it into several conditions");
  }

  /** Returns whether a regular expression matches the entire string. */
  static boolean matches(String text, Pattern pattern) {
    try {
      return pattern.matcher(new ReadLimitedText(text)).matches();
    } catch (StackOverflowError e) {
      throw tooSlow(text);
    }
  }

  /** Splits a string around matches of a regular expression. */
  static List<String> split(String text, Pattern pattern) {
    try {
      return List.of(pattern.split(new ReadLimitedText(text)));
    } catch (StackOverflowError e) {
      throw tooSlow(text);
    }
  }

  private static EvaluationException tooSlow(String text) {
    return new EvaluationException(
        "regular expression is too slow on '" + abbreviate(text) + "'; avoid nested repetition");
  }

  /** A string that counts reads, to abort regular expressions that backtrack excessively. */
  private static final class ReadLimitedText implements CharSequence {
    private final String text;
    private int reads;

    ReadLimitedText(String text) {
      this.text = bounded(text);
    }

    @Override
    public int length() {
      return text.length();
    }

    @Override
    public char charAt(int index) {
      if (++reads > MAX_CHAR_READS) {
        throw tooSlow(text);
      }
      if (reads % CHAR_READS_PER_STEP == 0) {
        EvaluationBudget.step();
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

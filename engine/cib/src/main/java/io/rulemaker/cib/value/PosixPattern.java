package io.rulemaker.cib.value;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.rulemaker.cib.Limit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A POSIX extended regular expression from the configuration, with longest-match semantics.
 * Matching takes linear time, so that a pattern in a constraint cannot stall the leader.
 * Back-references are not supported, because they cannot be matched in linear time.
 */
public final class PosixPattern {
  /**
   * The maximum expression length in characters, with counted repetitions expanded. Matching time
   * also grows with this length.
   */
  private static final int MAX_LENGTH = Limit.PATTERN.max();

  /**
   * Matches constructs whose expanded size {@link #length} cannot compute: quoted text, inline
   * flags followed by a repetition operator, and a range that ends where a character class begins.
   * None of them is valid in POSIX.
   */
  private static final Pattern AMBIGUOUS = Pattern.compile("\\\\Q|\\(\\?[a-zA-Z-]*\\)[*+?{]|-\\[:");

  /** A bracket expression, in which parentheses and braces are ordinary characters. */
  private static final Pattern BRACKETS =
      Pattern.compile("\\[\\^?\\]?(?:\\[:\\^?[a-z]+:\\]|\\\\.|[^\\]])*\\]", Pattern.DOTALL);

  private final Pattern pattern;

  private PosixPattern(Pattern pattern) {
    this.pattern = pattern;
  }

  /** Compiles an expression. Returns null if it is invalid or too complex. */
  public static PosixPattern compile(String expression, boolean ignoreCase) {
    if (isTooComplex(expression)) {
      return null;
    }
    int flags =
        Pattern.DOTALL | Pattern.LONGEST_MATCH | (ignoreCase ? Pattern.CASE_INSENSITIVE : 0);
    try {
      return new PosixPattern(Pattern.compile(expression, flags));
    } catch (PatternSyntaxException | StackOverflowError e) {
      return null;
    }
  }

  /**
   * Returns whether compiling an expression could take too much memory: it is too long with its
   * repetitions expanded, or uses a construct whose expansion cannot be determined.
   */
  public static boolean isTooComplex(String expression) {
    return expression.length() > MAX_LENGTH
        || AMBIGUOUS.matcher(expression).find()
        || length(expression) > MAX_LENGTH;
  }

  /**
   * Returns the length of an expression with repetitions expanded ({@code x{3}} counts as {@code
   * xxx}); infinite on overflow.
   */
  private static double length(String expression) {
    // One entry per open parenthesis: {length of the group so far, length of its last element}.
    Deque<double[]> groups = new ArrayDeque<>();
    groups.push(new double[2]);
    for (int i = 0; i < expression.length(); i++) {
      double[] group = groups.peek();
      char c = expression.charAt(i);
      if (c == '(') {
        groups.push(new double[2]);
        continue;
      }
      double part = 1;
      if (c == ')' && groups.size() > 1) {
        part += groups.pop()[0];
        group = groups.peek();
      } else if (c == '{') {
        part = group[1] * (maxRepetitions(expression, i) - 1);
      } else if (c == '\\') {
        i++;
      } else if (c == '[') {
        Matcher brackets = BRACKETS.matcher(expression.substring(i));
        i += brackets.lookingAt() ? brackets.end() - 1 : 0;
      }
      group[0] += part;
      group[1] = c == '{' ? group[1] + part : part;
    }
    return groups.stream().mapToDouble(group -> group[0]).sum();
  }

  /** Returns the largest number in the braces that start at a position, or 1 if there is none. */
  private static double maxRepetitions(String expression, int from) {
    double max = 1;
    double number = 0;
    for (int i = from + 1; i < expression.length() && expression.charAt(i) != '}'; i++) {
      char c = expression.charAt(i);
      number = Character.isDigit(c) ? 10 * number + c - '0' : 0;
      max = Math.max(max, number);
    }
    return max;
  }

  /** Returns whether the pattern matches anywhere in the text. */
  public boolean matchesAnywhere(String text) {
    return pattern.matcher(text).find();
  }

  /**
   * Returns the first match followed by its capture groups, or null if there is no match. A group
   * that did not participate is null.
   */
  public List<String> match(String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      return null;
    }
    return IntStream.rangeClosed(0, matcher.groupCount()).mapToObj(matcher::group).toList();
  }
}

package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.Messages;
import io.rulemaker.rules.check.RegexCheckpoints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IllegalFormatException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.drools.model.DSL;
import org.drools.model.functions.Operator;
import org.drools.model.operators.MatchesOperator;

/** Replaces the string methods that depend on the locale or could take unbounded time or memory. */
public final class SafeStrings {
  private static final int MAX_PATTERN_LENGTH = 1000;
  private static final long STEPS_PER_PATTERN_CHARACTER = 2;

  /** The maximum number of reads, and of checkpoints, when a regular expression is applied. */
  private static final int MAX_READS = 200_000;

  private static final int READS_PER_STEP = 10;

  /**
   * For every this many characters in a regular expression, each read is charged as one additional
   * read.
   */
  private static final int PATTERN_LENGTH_PER_READ = 50;

  /** The number of anchor repetitions that take as long as one checkpoint. */
  private static final int REPETITIONS_PER_CHECKPOINT = 50;

  private static final int COMPARISONS_PER_STEP = 256;

  /** The formats whose output is short and has no hash code or time zone in it. */
  private static final Pattern FORMAT =
      Pattern.compile("(?:[^%]|%%|%[-+ 0,]?\\d{0,2}(?:\\.\\d{1,2})?[sdfn])*+");

  private static final int MAX_CACHED_PATTERNS = 256;

  /**
   * Caches compiled regular expressions. A policy is charged for compilation on every use, so that
   * its limits do not depend on the content of the cache.
   */
  private static final Map<String, CompiledRegex> PATTERNS = new ConcurrentHashMap<>();

  private record CompiledRegex(Pattern withCheckpoints, int largestMinimum) {}

  private SafeStrings() {}

  @Replaces(owner = String.class)
  public static String toLowerCase(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  @Replaces(owner = String.class)
  public static String toUpperCase(String text) {
    return text.toUpperCase(Locale.ROOT);
  }

  @Replaces(owner = String.class)
  public static boolean contains(String text, CharSequence part) {
    return indexOf(text, part.toString()) >= 0;
  }

  @Replaces(owner = String.class)
  public static int indexOf(String text, String part) {
    chargeSearch(text, part);
    return text.indexOf(part);
  }

  @Replaces(owner = String.class)
  public static int lastIndexOf(String text, String part) {
    chargeSearch(text, part);
    return text.lastIndexOf(part);
  }

  /** Charges for the worst case of a substring search: a near match at every position. */
  private static void chargeSearch(String text, CharSequence part) {
    Meter.steps((long) text.length() * part.length() / COMPARISONS_PER_STEP);
  }

  @Replaces(owner = String.class)
  public static String replace(String text, CharSequence target, CharSequence replacement) {
    if ((text.length() + 1L) * (replacement.length() + 1L) > 100L * ValueLimits.MAX_LENGTH) {
      throw ValueLimits.tooLong();
    }
    chargeSearch(text, target);
    return text.replace(target, replacement);
  }

  @Replaces(owner = String.class)
  public static String join(CharSequence separator, CharSequence... parts) {
    return join(separator, Arrays.asList(parts));
  }

  @Replaces(owner = String.class)
  public static String join(CharSequence separator, Iterable<? extends CharSequence> parts) {
    List<CharSequence> all = new ArrayList<>();
    long length = -separator.length();
    for (CharSequence part : parts) {
      all.add(part);
      length += separator.length() + String.valueOf(part).length();
      if (length > ValueLimits.MAX_LENGTH) {
        throw ValueLimits.tooLong();
      }
    }
    return String.join(separator, all);
  }

  @Replaces(owner = String.class)
  public static String formatted(String format, Object... values) {
    return format(format, values);
  }

  @Replaces(owner = String.class)
  @SuppressWarnings("AnnotateFormatMethod") // Only instrumented code calls this method.
  public static String format(String format, Object... values) {
    String quoted = "'" + Messages.abbreviate(format) + "'";
    if (!FORMAT.matcher(format).matches()) {
      throw new EvaluationException("unsupported format " + quoted + "; use %s, %d or %.1f");
    }
    ValueLimits.print(Arrays.asList(values));
    try {
      return String.format(Locale.ROOT, format, values);
    } catch (IllegalFormatException e) {
      throw new EvaluationException("format " + quoted + " does not match its arguments; use %s");
    }
  }

  @Replaces(owner = String.class)
  public static boolean matches(String text, String expression) {
    return matches(matcher(expression, text));
  }

  @Replaces(owner = Matcher.class)
  public static boolean matches(Matcher matcher) {
    try {
      return matcher.matches();
    } catch (StackOverflowError e) {
      throw tooSlow();
    }
  }

  @Replaces(owner = String.class)
  public static String[] split(String text, String separator) {
    return split(text, separator, 0);
  }

  @Replaces(owner = String.class)
  public static String[] split(String text, String separator, int limit) {
    try {
      Matcher matcher = matcher(separator, text);
      while (matcher.find()) {
        // Pattern.split does not report checkpoints, so measure the same search first.
      }
      String[] parts = matcher.pattern().split(text, limit);
      Meter.steps(parts.length);
      return parts;
    } catch (StackOverflowError e) {
      throw tooSlow();
    }
  }

  @Replaces(owner = String.class)
  public static String replaceAll(String text, String expression, String replacement) {
    Matcher matcher = matcher(expression, text);
    StringBuilder result = new StringBuilder();
    while (matcher.find()) {
      // Each group reference in the replacement can repeat the whole text.
      Meter.steps(replacement.chars().filter(next -> next == '$').count() * text.length() / 16);
      matcher.appendReplacement(result, replacement);
      ValueLimits.created(result);
    }
    return matcher.appendTail(result).toString();
  }

  @Replaces(owner = Pattern.class)
  public static Pattern compile(String expression) {
    matcher(expression, ""); // Reject an invalid expression now rather than on its first use.
    return Pattern.compile(expression);
  }

  @Replaces(owner = Pattern.class)
  public static Matcher matcher(Pattern pattern, CharSequence text) {
    return matcher(pattern.pattern(), text.toString());
  }

  private static Matcher matcher(String expression, String text) {
    if (expression.length() > MAX_PATTERN_LENGTH) {
      throw new EvaluationException(
          "regular expression '%s' is too long; split it into several conditions"
              .formatted(Messages.abbreviate(expression)));
    }
    Meter.steps(STEPS_PER_PATTERN_CHARACTER * expression.length());
    try {
      CompiledRegex regex = compiled(expression);
      MeteredText input =
          new MeteredText(
              text,
              1 + expression.length() / PATTERN_LENGTH_PER_READ,
              1 + regex.largestMinimum() / REPETITIONS_PER_CHECKPOINT);
      return regex.withCheckpoints().matcher(input).useTransparentBounds(true);
    } catch (PatternSyntaxException e) {
      throw new EvaluationException(
          "invalid regular expression '%s': %s; correct it"
              .formatted(
                  Messages.abbreviate(expression), e.getDescription().toLowerCase(Locale.ROOT)));
    }
  }

  private static CompiledRegex compiled(String expression) {
    CompiledRegex regex = PATTERNS.get(expression);
    if (regex == null) {
      RegexCheckpoints checkpoints = new RegexCheckpoints(expression);
      regex = new CompiledRegex(checkpoints.compile(), checkpoints.largestMinimum());
      if (PATTERNS.size() >= MAX_CACHED_PATTERNS) {
        PATTERNS.clear(); // A policy can build any number of expressions.
      }
      PATTERNS.put(expression, regex);
    }
    return regex;
  }

  /** Evaluates an operator of DRL, such as {@code matches}, {@code contains} or {@code in}. */
  @Replaces(owner = DSL.class)
  public static boolean eval(Operator<?, ?> operator, Object left, Object... right) {
    if (operator instanceof MatchesOperator) {
      return left != null
          && right != null
          && right[0] != null
          && matches((String) left, (String) right[0]);
    }
    if (left instanceof String text && right != null && right[0] instanceof String part) {
      chargeSearch(text, part);
    }
    ValueLimits.scan(left);
    ValueLimits.scan(right);
    return DSL.eval(operator, left, right);
  }

  private static EvaluationException tooSlow() {
    return new EvaluationException("a regular expression is too slow; avoid nested repetition");
  }

  /**
   * A string that counts reads and {@link RegexCheckpoints checkpoints}, to abort regular
   * expressions that backtrack excessively.
   */
  private static final class MeteredText implements CharSequence {
    private final String text;
    private final int readCost;
    private final int checkpointWeight;
    private long reads;
    private long checkpoints;
    private long unpaidReads;

    MeteredText(String text, int readCost, int checkpointWeight) {
      this.text = text;
      this.readCost = readCost;
      this.checkpointWeight = checkpointWeight;
    }

    @Override
    public int length() {
      checkpoints += checkpointWeight;
      charge(checkpointWeight);
      return text.length();
    }

    @Override
    public char charAt(int index) {
      reads++;
      charge(1);
      return text.charAt(index);
    }

    private void charge(long count) {
      if (reads > MAX_READS || checkpoints > MAX_READS) {
        throw tooSlow();
      }
      unpaidReads += count * readCost;
      if (unpaidReads >= READS_PER_STEP) {
        Meter.steps(unpaidReads / READS_PER_STEP);
        unpaidReads %= READS_PER_STEP;
      }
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

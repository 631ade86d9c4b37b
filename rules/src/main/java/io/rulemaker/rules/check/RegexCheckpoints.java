package io.rulemaker.rules.check;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/**
 * Rewrites a regular expression so that its work can be counted. An expression such as {@code
 * (|)(|)(|)x} backtracks without reading its input, so counting reads is not enough. The rewritten
 * expression matches the same strings, but has a checkpoint at the start of each alternative and
 * after each quantifier. At a checkpoint, a matcher with transparent bounds asks its input for its
 * length.
 */
public final class RegexCheckpoints {
  /** A lookahead that always succeeds and reads nothing. */
  private static final String CHECKPOINT = "(?!\\z.)";

  private static final Pattern QUOTATION = Pattern.compile("(?s)\\\\Q(.*?)(?:\\\\E|\\z)|\\\\.");
  private static final String ESCAPE = "\\\\(?:[pPxN]\\{[^}]*}|b\\{g}|c?.)";

  private static final Pattern CLASS_TOKEN =
      Pattern.compile("(?s)" + ESCAPE + "|\\[\\^?]?|&&[&\\]]?|.");

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)"
              + ESCAPE
              + "|\\[\\^?]?"
              + "|(?<fork>\\||(?:[?*+]|\\{(?<minimum>\\d+)[,\\d]*})[?+]?"
              + "|\\((?!\\?)|\\(\\?(?:<?[=!]|>|<\\w+>))"
              + "|\\(\\?(?<flags>[\\w-]*)[:)]|.");

  private final String source;
  private final StringBuilder text = new StringBuilder(CHECKPOINT);
  private int openClasses;
  private int largestMinimum;

  /**
   * Rewrites an expression.
   *
   * @throws PatternSyntaxException if it is invalid, or uses syntax whose work cannot be counted
   */
  public RegexCheckpoints(String expression) {
    source = withoutQuotations(Pattern.compile(expression).pattern());
    Matcher token = TOKEN.matcher(source);
    for (int at = 0; at < source.length(); at = token.end()) {
      token.usePattern(openClasses > 0 ? CLASS_TOKEN : TOKEN).find(at);
      text.append(token.group());
      if (openClasses > 0 || token.group().startsWith("[")) {
        readInClass(token.group());
      } else {
        read(token);
      }
    }
  }

  /** Returns the expression with its checkpoints. */
  public Pattern compile() {
    return Pattern.compile(text.toString());
  }

  /**
   * Returns the largest {@code n} in a quantifier {@code {n}} or {@code {n,m}}. An anchor can be
   * repeated that often between two checkpoints.
   */
  public int largestMinimum() {
    return largestMinimum;
  }

  private static String withoutQuotations(String expression) {
    return QUOTATION.matcher(expression).replaceAll(RegexCheckpoints::unquote);
  }

  private static String unquote(MatchResult escape) {
    return Matcher.quoteReplacement(
        escape.group(1) == null
            ? escape.group()
            : escape
                .group(1)
                .codePoints()
                .mapToObj(code -> "\\x{" + Integer.toHexString(code) + "}")
                .collect(Collectors.joining()));
  }

  private void readInClass(String token) {
    if (token.startsWith("[")) {
      openClasses++;
    } else if (token.equals("]")) {
      openClasses--;
    } else if (token.equals("&&&") || token.equals("&&]")) {
      // Java intersects the class with itself, which doubles the cost of each read.
      throw new PatternSyntaxException("missing operand after &&", source, -1);
    }
  }

  private void read(Matcher token) {
    String flags = token.group("flags");
    // Comments could hide syntax from this class, and canonical equivalence bypasses the input.
    if (flags != null && (flags.contains("x") || flags.contains("c"))) {
      throw new PatternSyntaxException("the flags x and c are not supported", source, -1);
    }
    if (token.group("minimum") != null) {
      largestMinimum = Math.max(largestMinimum, Integer.parseInt(token.group("minimum")));
    }
    if (token.group("fork") != null || flags != null && token.group().endsWith(":")) {
      text.append(CHECKPOINT);
    }
  }
}

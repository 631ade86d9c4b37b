package io.rulemaker.common;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps text from files and agents from controlling the terminal that displays it. */
public final class TerminalText {
  /** Matches the characters that control a terminal or reorder text, except tabs and line ends. */
  private static final Pattern CONTROL =
      Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\t\n]](?<!\r(?=\n))");

  private TerminalText() {}

  /** Replaces control characters with escapes, which have the same meaning in a JSON string. */
  public static String printable(String text) {
    return CONTROL
        .matcher(text)
        .replaceAll(
            match -> Matcher.quoteReplacement("\\u%04x".formatted((int) match.group().charAt(0))));
  }
}

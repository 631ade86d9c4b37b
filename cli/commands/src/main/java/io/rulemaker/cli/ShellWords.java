package io.rulemaker.cli;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Splits a line into words with the quoting rules of a POSIX shell, but expands nothing. */
@NullMarked
final class ShellWords {
  private static final char UNQUOTED = 0;
  private static final String OPERATORS = "|&;<>";
  private static final String ESCAPED_IN_DOUBLE_QUOTES = "$`\"\\";

  private ShellWords() {}

  /** Returns the words. Fails if a quotation is not closed, or the line is not a single command. */
  static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    char quote = UNQUOTED;
    int next = 0;
    while (next < line.length()) {
      char c = line.charAt(next++);
      if (quote == UNQUOTED && Character.isWhitespace(c)) {
        if (inWord) {
          words.add(word.toString());
        }
        word.setLength(0);
        inWord = false;
        continue;
      }
      if (quote == UNQUOTED && c == '#' && !inWord) {
        throw unquoted(c); // A shell would drop the rest, which may be part of a rule.
      }
      inWord = true;
      if (c == '\\' && next < line.length() && escapes(quote, line.charAt(next))) {
        word.append(line.charAt(next++));
      } else if (quote == UNQUOTED && (c == '"' || c == '\'')) {
        quote = c;
      } else if (quote != UNQUOTED && c == quote) {
        quote = UNQUOTED;
      } else if (quote == UNQUOTED && OPERATORS.indexOf(c) >= 0) {
        throw unquoted(c);
      } else {
        word.append(c);
      }
    }
    if (quote != UNQUOTED) {
      throw INVALID_ARGUMENT.exception("The closing quotation mark (%s) is missing.", quote);
    }
    if (inWord) {
      words.add(word.toString());
    }
    return words;
  }

  private static boolean escapes(char quote, char escaped) {
    return quote == UNQUOTED || (quote == '"' && ESCAPED_IN_DOUBLE_QUOTES.indexOf(escaped) >= 0);
  }

  private static RuntimeException unquoted(char c) {
    return INVALID_ARGUMENT.exception(
        "Unexpected '%s': type a single command, and quote a word that contains this character.",
        c);
  }
}

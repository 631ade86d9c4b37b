package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits text into statements, one per line. A trailing backslash continues a line, lines that
 * start with {@code #} are comments, and quotes group words. Strips the prompt and command that
 * often precede a statement copied from documentation, as in {@code crm(live)configure# primitive
 * …} and {@code crm configure primitive …}.
 */
public final class Lexer {
  private static final Pattern PROMPT =
      Pattern.compile(
          "(?:crm\\(\\S*\\)\\S*#[ \\t]+)?"
              + "(?:(?:[$]|\\[?[\\w.@-]+(?:[: ][^\\s\\]]*)?\\]?[#$])[ \\t]+"
              + "(?=(?:sudo[ \\t]+)?(?:crm|pcs)\\b))?"
              + "(?:sudo[ \\t]+(?=pcs\\b))?"
              + "(?:(?:sudo[ \\t]+)?crm(?:[ \\t]+-\\S+)*[ \\t]+)?"
              + "(?:conf\\w*[ \\t]+(?=\\S))?");

  private final String text;
  private final List<Statement> statements = new ArrayList<>();
  private int at;
  private int line = 1;
  private int startLine;
  private int startAt;
  private List<String> words = new ArrayList<>();
  private StringBuilder word;

  private Lexer(String text) {
    this.text = text;
  }

  /** Returns the first word of the first statement, or an empty string if there is none. */
  public static String firstWord(String text) {
    return text.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .findFirst()
        .map(line -> PROMPT.matcher(line).replaceFirst("").split("\\s", 2)[0])
        .orElse("");
  }

  public static List<Statement> statements(String text) throws EditException {
    return new Lexer(text).read();
  }

  private List<Statement> read() throws EditException {
    beginStatement();
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '#' && words.isEmpty() && word == null) {
        skipLine();
      } else if (c == '\\' && isLineContinuation()) {
        endWord();
        continueOnNextLine();
      } else if (c == '\n') {
        endStatement();
        line++;
        at++;
        beginStatement();
      } else if (isBlank(c)) {
        endWord();
        at++;
      } else if (c == '"' || c == '\'') {
        quoted(c);
      } else {
        currentWord().append(c);
        at++;
      }
    }
    endStatement();
    return statements;
  }

  /** Advances to the continuation line, skipping any comment lines in between. */
  private void continueOnNextLine() {
    do {
      skipLine();
      line++;
      at++;
      at = endOfBlanks(at);
    } while (text.startsWith("# ", at));
  }

  private int endOfBlanks(int from) {
    int end = from;
    while (end < text.length() && text.charAt(end) != '\n' && isBlank(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private void beginStatement() {
    at = endOfBlanks(at);
    Matcher prompt = PROMPT.matcher(text).region(at, text.length());
    if (prompt.lookingAt()) {
      at = prompt.end();
    }
    startLine = line;
    startAt = at;
  }

  /**
   * Returns whether a character is whitespace, including the non-breaking spaces found in text
   * copied from web pages.
   */
  private static boolean isBlank(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c);
  }

  /** Returns whether only whitespace and an optional comment follow the backslash. */
  private boolean isLineContinuation() {
    int next = endOfBlanks(at + 1);
    return next >= text.length()
        || text.charAt(next) == '\n'
        || text.charAt(next) == '#' && next > at + 1;
  }

  private void skipLine() {
    while (at < text.length() && text.charAt(at) != '\n') {
      at++;
    }
  }

  private void quoted(char quote) throws EditException {
    int opened = line;
    StringBuilder value = currentWord();
    for (at++; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == quote) {
        at++;
        return;
      }
      if (quote == '"' && (text.startsWith("\\\"", at) || text.startsWith("\\\\", at))) {
        at++;
      }
      if (text.charAt(at) == '\n') {
        line++;
      }
      value.append(text.charAt(at));
    }
    throw new EditException("unterminated quote; close it with " + quote).atLine(opened);
  }

  private StringBuilder currentWord() {
    if (word == null) {
      word = new StringBuilder();
    }
    return word;
  }

  private void endWord() {
    if (word != null) {
      words.add(word.toString());
      word = null;
    }
  }

  private void endStatement() {
    endWord();
    if (!words.isEmpty()) {
      String raw = text.substring(startAt, Math.min(at, text.length()));
      statements.add(
          new Statement(startLine, words, raw.replaceAll("\\\\[ \\t\\r]*\\n", "\n").strip()));
      words = new ArrayList<>();
    }
  }
}

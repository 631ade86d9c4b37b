package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.value.Typography;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits text into statements, one per line. A trailing backslash continues a line, {@code #}
 * starts a comment, and plain or typographic quotes group words. Skips what surrounds pasted
 * statements: prompts, {@code crm configure}, here-document delimiters, Markdown fences and email
 * quote markers. Text between quotes is never corrected.
 */
final class Lexer {
  private static final Pattern EMAIL_QUOTE = Pattern.compile("(?m)^\\h*(?:>\\h?)+");
  private static final Pattern FENCE = Pattern.compile("(?:```|~~~)[`~]*\\h*[\\w-]*");

  private final String text;
  private final List<String> warnings = new ArrayList<>();

  /** The word that ends the current here-document; null outside one. */
  private String delimiter;

  private final List<Statement> statements = new ArrayList<>();
  private int at;
  private int line = 1;
  private int startLine;
  private int startAt;
  private List<String> words = new ArrayList<>();
  private StringBuilder word;

  Lexer(String written) {
    String lines = written.replace("\r\n", "\n").replace('\r', '\n');
    this.text =
        lines.stripLeading().startsWith(">") ? EMAIL_QUOTE.matcher(lines).replaceAll("") : lines;
  }

  /** Returns the first word of the first statement, or an empty string if there is none. */
  static String firstWord(String text) {
    Lexer lexer = new Lexer(text);
    for (; lexer.at < lexer.text.length(); lexer.at++) {
      lexer.beginStatement();
      String rest = lexer.restOfLine();
      if (!rest.isEmpty() && !rest.startsWith("#")) {
        return rest.split("\\h", 2)[0];
      }
      lexer.skipLine();
    }
    return "";
  }

  Script read() throws EditException {
    beginStatement();
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '#' && startsComment()) {
        endStatement();
        skipComment();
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
        quoted(String.valueOf(c));
      } else {
        unquoted(c);
      }
    }
    endStatement();
    return new Script(statements, warnings);
  }

  /** Within a statement, a blank must follow, because names such as {@code #uname} have none. */
  private boolean startsComment() {
    return word == null
        && (words.isEmpty()
            || (!isXml() && (at + 1 == text.length() || isBlank(text.charAt(at + 1)))));
  }

  private boolean isXml() {
    return !words.isEmpty() && words.get(0).equals("xml");
  }

  private void skipComment() {
    if (Prompts.mayBeCommand(restOfLine())) {
      warnings.add(
          "Ignored line %s as a comment. If '#' is the root prompt, remove it; to keep the comment, write '##'."
              .formatted(line));
    }
    skipLine();
  }

  private void unquoted(char c) throws EditException {
    boolean startsValue = !isXml() && (word == null || text.charAt(at - 1) == '=');
    if (startsValue && Typography.DOUBLE_QUOTES.indexOf(c) >= 0) {
      quoted('"' + Typography.DOUBLE_QUOTES);
    } else if (startsValue && Typography.SINGLE_QUOTES.indexOf(c) >= 0) {
      quoted('\'' + Typography.SINGLE_QUOTES);
    } else if ((startsValue && Typography.DASHES.indexOf(c) >= 0)
        || Character.isISOControl(c)
        || Character.getType(c) == Character.FORMAT) {
      throw new EditException(Typography.unexpected(c)).atLine(line);
    } else {
      currentWord().append(c);
      at++;
    }
  }

  private String restOfLine() {
    int end = text.indexOf('\n', at);
    return text.substring(at, end < 0 ? text.length() : end).strip();
  }

  /** Advances to the continuation line, skipping any comment lines in between. */
  private void continueOnNextLine() {
    do {
      skipLine();
      line++;
      at++;
      at = endOfBlanks(at);
    } while (text.startsWith("# ", at));
    if (text.startsWith("> ", at)) {
      at++; // The continuation prompt of a shell or of crm.
    }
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
    String rest = restOfLine();
    Matcher document = Prompts.HERE_DOCUMENT.matcher(rest);
    Matcher prompt = Prompts.PREFIX.matcher(text).region(at, text.length());
    if (delimiter == null && rest.contains("<<") && document.matches()) {
      delimiter = document.group(1);
      skipLine();
    } else if (rest.equals(delimiter)) {
      delimiter = null;
      skipLine();
    } else if (FENCE.matcher(rest).matches()) {
      skipLine();
    } else if (prompt.lookingAt()) {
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

  /** Reads a quoted text up to one of the given quotes, of which the first is the plain one. */
  private void quoted(String quotes) throws EditException {
    char quote = quotes.charAt(0);
    int opened = line;
    StringBuilder value = currentWord();
    for (at++; at < text.length(); at++) {
      char c = text.charAt(at);
      if (quotes.indexOf(c) >= 0) {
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

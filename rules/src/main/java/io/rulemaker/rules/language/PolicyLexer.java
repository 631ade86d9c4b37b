package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits policy source into tokens. Outside strings and comments it accepts only ASCII letters,
 * digits and symbols, and no escapes, so that code cannot be disguised.
 */
final class PolicyLexer {
  private static final List<String> SYMBOLS =
      List.of(
          "===", "!==", "<>", "=~", "&&", "||", "==", "!=", "<=", ">=", ":=", "->", "::", "++",
          "--", "+=", "-=");

  /** Typographic quotes that word processors substitute for plain ones. */
  private static final String TYPOGRAPHIC_QUOTES =
      "\u201C\u201D\u201E\u2018\u2019\u201A\u00AB\u00BB`\u00B4";

  /** The maximum file length in characters, which bounds parsing time. */
  private static final int MAX_FILE_LENGTH = 1_000_000;

  private static final int MAX_WORD_LENGTH = 200;

  /** Control and bidirectional characters that can disguise code. Rejected even in comments. */
  private static final Pattern MISLEADING_CHARACTERS =
      Pattern.compile(
          "[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]|\\r(?!\\n)");

  private static final String SINGLE_CHAR_SYMBOLS = "(){}[]<>=!+-*/%.,;:?&|^~@";

  private final String text;
  private final List<Token> tokens = new ArrayList<>();
  private int at;
  private int line = 1;

  private PolicyLexer(String text) {
    this.text = text;
  }

  /**
   * Returns the tokens of a source text, followed by an end-of-file token.
   *
   * @throws Diagnostic at the first invalid character
   */
  static List<Token> of(String text) {
    if (text.length() > MAX_FILE_LENGTH) {
      throw new Diagnostic(
          1,
          "file is too large ("
              + text.length()
              + " characters); split it into files of at most "
              + MAX_FILE_LENGTH);
    }
    Matcher misleading = MISLEADING_CHARACTERS.matcher(text);
    if (misleading.find()) {
      throw new Diagnostic(
          1 + (int) text.substring(0, misleading.start()).chars().filter(c -> c == '\n').count(),
          String.format(
              "character 'U+%04X' can make the displayed text differ from the executed code;"
                  + " remove it",
              (int) text.charAt(misleading.start())));
    }
    PolicyLexer reader = new PolicyLexer(text.startsWith("\uFEFF") ? text.substring(1) : text);
    while (reader.at < reader.text.length()) {
      reader.next();
    }
    reader.tokens.add(new Token(Kind.END_OF_FILE, "", reader.line));
    return reader.tokens;
  }

  private void next() {
    char c = text.charAt(at);
    if (c == '\n' || c == ' ' || c == '\t' || c == '\r') {
      skip(1);
    } else if (text.startsWith("//", at)) {
      skip(lengthUntil("\n"));
    } else if (text.startsWith("/*", at)) {
      if (text.indexOf("*/", at + 2) < 0) {
        throw new Diagnostic(line, "unterminated comment; close it with */");
      }
      skip(2);
      skip(lengthUntil("*/") + 2);
    } else if (c == '"' || c == '\'') {
      addText(c);
    } else if (isDigit(c)) {
      add(Kind.NUMBER, numberLength());
    } else if (isNamePart(c)) {
      add(Kind.NAME, endOfRun(at, PolicyLexer::isNamePart) - at);
    } else {
      addSymbol(c);
    }
  }

  private void addSymbol(char c) {
    for (String sign : SYMBOLS) {
      if (text.startsWith(sign, at)) {
        add(Kind.SIGN, sign.length());
        return;
      }
    }
    if (SINGLE_CHAR_SYMBOLS.indexOf(c) < 0) {
      String shown = c > ' ' && c < 127 ? String.valueOf(c) : String.format("U+%04X", (int) c);
      String remedy = c == '#' ? "start comments with //" : "strings must be quoted";
      if (TYPOGRAPHIC_QUOTES.indexOf(c) >= 0) {
        remedy = "use plain double quotes (\") around strings";
      }
      throw new Diagnostic(line, "unexpected character '" + shown + "'; " + remedy);
    }
    add(Kind.SIGN, 1);
  }

  private void add(Kind kind, int length) {
    if (length > MAX_WORD_LENGTH) {
      throw new Diagnostic(
          line,
          "token '%s…' is too long (%s characters); shorten it, or quote it if it is a string"
              .formatted(text.substring(at, at + 20), length));
    }
    tokens.add(new Token(kind, text.substring(at, at + length), line));
    at += length;
  }

  private void skip(int length) {
    for (int end = at + length; at < end; at++) {
      if (text.charAt(at) == '\n') {
        line++;
      }
    }
  }

  private int lengthUntil(String mark) {
    int end = text.indexOf(mark, at);
    return (end < 0 ? text.length() : end) - at;
  }

  /** Returns the index of the first character at or after {@code start} that does not match. */
  private int endOfRun(int start, IntPredicate matches) {
    int end = start;
    while (end < text.length() && matches.test(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private int numberLength() {
    int end = endOfRun(at, PolicyLexer::isDigit);
    if (end + 1 < text.length() && text.charAt(end) == '.' && isDigit(text.charAt(end + 1))) {
      end = endOfRun(end + 1, PolicyLexer::isDigit);
    }
    int rest = endOfRun(end, c -> isDigit(c) || c == '.');
    if (rest > end + 1) {
      String written = text.substring(at, rest);
      throw new Diagnostic(
          line,
          "invalid number '%s'; write %s"
              .formatted(PolicyStrings.abbreviate(written), written.replace(".", "")));
    }
    int digits = end;
    end = endOfRun(end, PolicyLexer::isNamePart);
    String suffix = text.substring(digits, end);
    if (!suffix.matches("[lLdDfF]?")) {
      throw new Diagnostic(
          line,
          "invalid number '"
              + text.substring(at, end)
              + "'; remove the suffix, or quote it if it is a string");
    }
    return end - at;
  }

  private void addText(char quote) {
    StringBuilder out = new StringBuilder();
    int i = at + 1;
    while (i < text.length() && text.charAt(i) != quote && text.charAt(i) != '\n') {
      char c = text.charAt(i++);
      if (c != '\\' || i >= text.length()) {
        out.append(c);
        continue;
      }
      char escaped = text.charAt(i++);
      switch (escaped) {
        case 'n' -> out.append('\n');
        case 't' -> out.append('\t');
        case 'r' -> out.append('\r');
        case '\\', '"', '\'' -> out.append(escaped);
        case 'u' -> {
          if (!text.substring(i, Math.min(i + 4, text.length())).matches("[0-9a-fA-F]{4}")) {
            throw new Diagnostic(
                line,
                "\\u requires four hexadecimal digits; write \\\\u for a literal backslash and u");
          }
          out.append((char) Integer.parseInt(text.substring(i, i + 4), 16));
          i += 4;
        }
        // Keep the backslash: it is part of a regular expression escape such as \d or \.
        default -> out.append('\\').append(escaped);
      }
    }
    if (i >= text.length() || text.charAt(i) != quote) {
      throw new Diagnostic(
          line,
          "unterminated string "
              + PolicyStrings.abbreviate(text.substring(at, i))
              + "; close it with "
              + quote
              + " on the same line");
    }
    tokens.add(new Token(Kind.TEXT, out.toString(), line));
    at = i + 1;
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isNamePart(int c) {
    return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || isDigit(c) || c == '_' || c == '$';
  }
}

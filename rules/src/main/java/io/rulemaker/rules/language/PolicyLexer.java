package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Token.Kind;
import java.util.ArrayList;
import java.util.List;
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

  /** Size limits that bound parsing time, far above what real policies need. */
  private static final int MAX_FILE_LENGTH = 1_000_000;

  private static final int MAX_WORD_LENGTH = 200;

  /**
   * Control and bidirectional characters that can disguise source text. Rejected even in comments.
   */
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
   * @throws Refusal at the first invalid character
   */
  static List<Token> of(String text) {
    if (text.length() > MAX_FILE_LENGTH) {
      throw new Refusal(
          1,
          "file is too large ("
              + text.length()
              + " characters); split it into files of at most "
              + MAX_FILE_LENGTH);
    }
    Matcher misleading = MISLEADING_CHARACTERS.matcher(text);
    if (misleading.find()) {
      throw new Refusal(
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
        throw new Refusal(line, "unterminated comment; close it with */");
      }
      skip(2);
      skip(lengthUntil("*/") + 2);
    } else if (c == '"' || c == '\'') {
      addText(c);
    } else if (isDigit(c)) {
      add(Kind.NUMBER, numberLength());
    } else if (isNamePart(c)) {
      int end = at;
      while (end < text.length() && isNamePart(text.charAt(end))) {
        end++;
      }
      add(Kind.NAME, end - at);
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
      throw new Refusal(
          line,
          "unexpected character '"
              + shown
              + "'; "
              + (c == '#'
                  ? "start comments with //"
                  : TYPOGRAPHIC_QUOTES.indexOf(c) >= 0
                      ? "use plain double quotes (\") around strings"
                      : "strings must be quoted"));
    }
    add(Kind.SIGN, 1);
  }

  private void add(Kind kind, int length) {
    if (length > MAX_WORD_LENGTH) {
      throw new Refusal(
          line,
          "token '"
              + text.substring(at, at + 20)
              + "…' is too long ("
              + length
              + " characters); shorten it, or quote it if it is a string");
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

  private int numberLength() {
    int end = at;
    while (end < text.length() && isDigit(text.charAt(end))) {
      end++;
    }
    if (end + 1 < text.length() && text.charAt(end) == '.' && isDigit(text.charAt(end + 1))) {
      end++;
      while (end < text.length() && isDigit(text.charAt(end))) {
        end++;
      }
    }
    int rest = end;
    while (rest < text.length() && (isDigit(text.charAt(rest)) || text.charAt(rest) == '.')) {
      rest++;
    }
    if (rest > end + 1) {
      String written = text.substring(at, rest);
      throw new Refusal(
          line,
          "invalid number '"
              + PolicyStrings.shortened(written)
              + "'; write "
              + written.replace(".", ""));
    }
    int digits = end;
    while (end < text.length() && isNamePart(text.charAt(end))) {
      end++;
    }
    String suffix = text.substring(digits, end);
    if (!suffix.matches("[lLdDfF]?")) {
      throw new Refusal(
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
            throw new Refusal(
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
      throw new Refusal(
          line,
          "unterminated string "
              + PolicyStrings.shortened(text.substring(at, i))
              + "; close it with "
              + quote
              + " on the same line");
    }
    tokens.add(new Token(Kind.TEXT, out.toString(), line));
    at = i + 1;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isNamePart(char c) {
    return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || isDigit(c) || c == '_' || c == '$';
  }
}

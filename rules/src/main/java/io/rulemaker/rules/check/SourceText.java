package io.rulemaker.rules.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.antlr.runtime.ANTLRStringStream;
import org.antlr.runtime.CommonToken;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.parser.lang.DRL6Lexer;

/** The text of a policy file, and its tokens according to Drools' lexer. */
final class SourceText {
  /** The maximum file length in characters, which bounds parsing time. */
  static final int MAX_LENGTH = 1_000_000;

  /** The maximum depth of parentheses. Each level triples the time that Drools takes to parse. */
  private static final int MAX_NESTING = 10;

  /** The maximum number of tokens inside parentheses. Parsing time is quadratic in this number. */
  private static final int MAX_ENCLOSED_TOKENS = 5000;

  private static final int MAX_WORD_LENGTH = 200;

  /** Control and bidirectional characters that can disguise code. Rejected even in comments. */
  private static final Pattern MISLEADING_CHARACTER =
      Pattern.compile(
          "[\\x00-\\x08\\x0B\\x0C\\x0E-\\x1F\\x7F-\\x9F\\u2028-\\u202E\\u2066-\\u2069]|\\r(?!\\n)");

  /** Unicode escapes of ASCII. Java expands them before it tokenizes, so they could hide code. */
  private static final Pattern ASCII_ESCAPE = Pattern.compile("\\\\u+00[0-7]\\p{XDigit}");

  /** Typographic quotes that word processors substitute for plain ones. */
  private static final String TYPOGRAPHIC_QUOTES = "“”„‘’‚«»`´";

  /** Typographic operators, and their spelling in a policy. */
  private static final Map<Character, String> OPERATORS =
      Map.of('≥', ">=", '≤', "<=", '≠', "!=", '−', "-", '×', "*", '÷', "/");

  /** A word, literal or symbol. The token after the last one has an empty text. */
  record Token(String text, int offset, int line) {
    boolean is(String other) {
      return text.equals(other);
    }

    boolean isWord() {
      return !text.isEmpty() && Character.isJavaIdentifierStart(text.charAt(0));
    }

    boolean isString() {
      return text.startsWith("\"");
    }

    @Override
    public String toString() {
      return text.isEmpty() ? "end of file" : text;
    }
  }

  private final String text;

  /** The text with single quotes replaced by double quotes, to match the lexer's output. */
  private final String normalized;

  private final int[] lineBreaks;
  private final List<Token> tokens = new ArrayList<>();

  /** Splits a text into tokens; throws a {@link Mistake} at the first invalid character. */
  SourceText(String text) {
    if (text.length() > MAX_LENGTH) {
      throw new Mistake(
          1,
          "file is too large (%s characters); split it into files of at most %s",
          text.length(),
          MAX_LENGTH);
    }
    this.text = text.startsWith("\uFEFF") ? text.substring(1) : text;
    this.normalized = this.text.replace('\'', '"');
    this.lineBreaks =
        IntStream.range(0, normalized.length()).filter(i -> normalized.charAt(i) == '\n').toArray();
    rejectDisguises();
    tokenize();
  }

  private void rejectDisguises() {
    if (text.indexOf('\0') >= 0) {
      throw new Mistake(
          line(text.indexOf('\0')),
          "character 'U+0000' is not text; remove it or, if the file is UTF-16, save it as UTF-8");
    }
    Matcher character = MISLEADING_CHARACTER.matcher(text);
    if (character.find()) {
      throw new Mistake(
          line(character.start()),
          "character %s can make the displayed text differ from the executed code; remove it",
          shown(text.charAt(character.start())));
    }
    Matcher escape = ASCII_ESCAPE.matcher(text);
    if (escape.find()) {
      throw new Mistake(
          line(escape.start()),
          "the escape '%s' can disguise code; write the character itself",
          escape.group());
    }
  }

  private void tokenize() {
    DRL6Lexer lexer = new DRL6Lexer(new ANTLRStringStream(text));
    int nesting = 0;
    int enclosed = 0;
    for (int at = 0; at < text.length(); ) {
      if (text.startsWith("\"\"\"", at)) {
        throw new Mistake(
            line(at),
            "text blocks (\"\"\") are not supported;"
                + " write each line as a \"string\", and join them with +");
      }
      if (text.startsWith("```", at) || text.startsWith("~~~", at)) {
        throw new Mistake(line(at), "unexpected Markdown code fence; remove this line");
      }
      if (text.charAt(at) == '`') {
        throw invalidCharacter(at); // The lexer would fail while it reports this character.
      }
      CommonToken next = (CommonToken) lexer.nextToken();
      if (!lexer.getErrors().isEmpty() || next.getStartIndex() != at) {
        throw invalidCharacter(at);
      }
      if (next.getChannel() == CommonToken.DEFAULT_CHANNEL) {
        Token token = new Token(next.getText(), at, line(at));
        if (token.isString() && token.text().contains("\n") || text.startsWith("/*", at)) {
          throw invalidCharacter(at);
        }
        nesting += token.is("(") ? 1 : token.is(")") ? -1 : 0;
        if (nesting > MAX_NESTING) {
          throw new Mistake(token.line(), "parentheses are nested too deeply; simplify the rule");
        }
        if (token.isWord() && token.text().length() > MAX_WORD_LENGTH) {
          throw new Mistake(
              token.line(), "a name has more than %s characters; shorten it", MAX_WORD_LENGTH);
        }
        enclosed = nesting > 0 ? enclosed + 1 : 0;
        if (enclosed > MAX_ENCLOSED_TOKENS) {
          throw new Mistake(
              token.line(),
              "a '(' is not closed, or encloses too much; close it or split the rule");
        }
        tokens.add(token);
      }
      at = next.getStopIndex() + 1;
    }
  }

  private Mistake invalidCharacter(int at) {
    char c = text.charAt(at);
    String rest = text.substring(at).lines().findFirst().orElse("");
    if (rest.startsWith("/*")) {
      return new Mistake(line(at), "unterminated comment; close it with */");
    }
    if (c == '"' || c == '\'') {
      return rest.indexOf(c, 1) > 0 && rest.contains("\\")
          ? new Mistake(line(at), "invalid escape in a string; write \\\\ for a backslash")
          : new Mistake(
              line(at), "unterminated string %s; close it with %s on the same line", rest, c);
    }
    return new Mistake(line(at), "unexpected character %s; %s", shown(c), remedyFor(c));
  }

  private static String remedyFor(char c) {
    if (TYPOGRAPHIC_QUOTES.indexOf(c) >= 0) {
      return "use plain double quotes (\") around strings";
    } else if (Character.isSpaceChar(c)) {
      return "replace it with a plain space";
    } else if (Character.getType(c) == Character.DASH_PUNCTUATION) {
      return "write -";
    }
    return OPERATORS.containsKey(c) ? "write " + OPERATORS.get(c) : "strings must be quoted";
  }

  private static String shown(char c) {
    return c > ' ' && c < 127
        ? "'" + c + "'"
        : "'U+%04X' (%s)".formatted((int) c, Character.getName(c));
  }

  String text() {
    return text;
  }

  /** Returns the 1-based line of a character offset. */
  int line(int offset) {
    int found = Arrays.binarySearch(lineBreaks, offset);
    return found >= 0 ? found + 1 : -found;
  }

  /** Returns the offset of a 1-based line and 0-based column; the end if there is no such line. */
  int offset(int line, int column) {
    if (line < 1 || line > lineBreaks.length + 1) {
      return text.length();
    }
    return (line == 1 ? 0 : lineBreaks[line - 2] + 1) + column;
  }

  /**
   * Returns the offset of a code fragment, searching from {@code from}. Returns {@code from} if the
   * fragment is not found.
   */
  int find(String fragment, int from) {
    return Math.max(from, normalized.indexOf(fragment.replace('\'', '"'), from));
  }

  /** Returns the token with the given index, or the empty token if there is none. */
  Token token(int index) {
    return index >= 0 && index < tokens.size()
        ? tokens.get(index)
        : new Token("", text.length(), line(Math.max(0, text.stripTrailing().length() - 1)));
  }

  /** Returns the index of the first token that starts at or after an offset. */
  int indexAt(int offset) {
    int found =
        Collections.binarySearch(
            tokens, new Token("", offset, 0), Comparator.comparingInt(Token::offset));
    return found >= 0 ? found : -found - 1;
  }

  /** Returns the tokens of a rule from {@code when} on, which identify it regardless of layout. */
  List<String> body(RuleDescr rule) {
    return tokens
        .subList(indexAt(rule.getStartCharacter()), indexAt(rule.getEndCharacter()))
        .stream()
        .map(Token::text)
        .dropWhile(word -> !word.equals("when") && !word.equals("then") && !word.equals("extends"))
        .toList();
  }
}

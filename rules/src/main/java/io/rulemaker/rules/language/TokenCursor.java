package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Token.Kind;
import java.util.List;
import java.util.Set;

/** The parser's position in the token stream of a policy. */
final class TokenCursor {
  private static final Set<String> STATEMENTS = Set.of("rule", "import", "package");

  /** The maximum nesting depth of parentheses and conditions, which prevents stack overflow. */
  private static final int MAX_DEPTH = 100;

  private final List<Token> tokens;
  private int at;
  private int depth;

  TokenCursor(List<Token> tokens) {
    this.tokens = tokens;
  }

  int position() {
    return at;
  }

  /** Returns the tokens from the given position up to the current one. */
  List<Token> from(int begin) {
    return tokens.subList(begin, at);
  }

  Token peek() {
    return peek(0);
  }

  Token peek(int ahead) {
    return tokens.get(Math.min(at + ahead, tokens.size() - 1));
  }

  Token next() {
    Token token = peek();
    at = Math.min(at + 1, tokens.size() - 1);
    return token;
  }

  /** Consumes the next token if it is the given word or symbol. */
  boolean take(String word) {
    boolean matches = peek().is(word);
    if (matches) {
      next();
    }
    return matches;
  }

  void expect(String word, String where) {
    if (!take(word)) {
      Token found = peek();
      throw found.error("missing '" + word + "' " + where + "; add it before '" + found + "'");
    }
  }

  /** Parses a dotted name that may end with an asterisk. */
  String parseDottedName(String what) {
    StringBuilder name = new StringBuilder();
    do {
      Token part = next();
      if (part.kind() != Kind.NAME && !(part.is("*") && name.length() > 0)) {
        throw part.error("unexpected '" + part + "'; expected " + what);
      }
      name.append(name.length() > 0 ? "." : "").append(part.text());
    } while (take("."));
    return name.toString();
  }

  /** Recovers from a syntax error by skipping to the likely start of the next statement. */
  void skipToStatement() {
    while (peek().kind() != Kind.END_OF_FILE
        && !(STATEMENTS.contains(peek().text())
            && peek().kind() == Kind.NAME
            && (at == 0 || tokens.get(at - 1).line() < peek().line()))) {
      next();
    }
  }

  void enter() {
    if (++depth > MAX_DEPTH) {
      throw peek().error("parentheses are nested too deeply; simplify the expression");
    }
  }

  void leave() {
    depth--;
  }
}

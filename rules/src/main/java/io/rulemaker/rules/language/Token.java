package io.rulemaker.rules.language;

/**
 * A lexical token of a policy: a name, string, number or symbol.
 *
 * @param kind the token type
 * @param text the source text; for a string, its value without quotes or escapes
 * @param line the 1-based line number
 */
record Token(Kind kind, String text, int line) {
  enum Kind {
    NAME,
    TEXT,
    NUMBER,
    SIGN,
    END_OF_FILE
  }

  boolean is(String word) {
    return (kind == Kind.NAME || kind == Kind.SIGN) && text.equals(word);
  }

  /** Creates a diagnostic for the line of this token. */
  Diagnostic error(String problem) {
    return new Diagnostic(line, problem);
  }

  @Override
  public String toString() {
    return switch (kind) {
      case TEXT -> "\"" + text + "\"";
      case END_OF_FILE -> "end of file";
      default -> text;
    };
  }
}

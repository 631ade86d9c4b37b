package io.rulemaker.rules.language;

/** A diagnostic for invalid or disallowed policy source, with its line number. */
final class Diagnostic extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int line;

  /** Creates a diagnostic for a 1-based line. The message states the problem and the remedy. */
  Diagnostic(int line, String problem) {
    super(PolicyStrings.printable(problem), null, false, false);
    this.line = line;
  }

  int line() {
    return line;
  }
}

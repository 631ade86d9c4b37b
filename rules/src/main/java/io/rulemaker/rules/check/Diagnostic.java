package io.rulemaker.rules.check;

/** A mistake in a policy. It is thrown to abandon the check of the enclosing rule. */
final class Diagnostic extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final int MAX_ARGUMENT_LENGTH = 300;

  private final int line;

  /** Creates a diagnostic for a 1-based line. The message states the problem and the remedy. */
  Diagnostic(int line, String message) {
    super(printable(message), null, false, false);
    this.line = line;
  }

  /** Creates a diagnostic from a format string. Long arguments are abbreviated. */
  static Diagnostic at(int line, String format, Object... arguments) {
    Object[] texts = new Object[arguments.length];
    for (int i = 0; i < texts.length; i++) {
      String text = String.valueOf(arguments[i]);
      texts[i] =
          text.length() > MAX_ARGUMENT_LENGTH ? text.substring(0, MAX_ARGUMENT_LENGTH) + "…" : text;
    }
    return new Diagnostic(line, format.formatted(texts));
  }

  /** Replaces line breaks and other control characters with spaces. */
  static String printable(String text) {
    return text.replaceAll("[\\p{Cntrl}\\x80-\\x9F\\u2028-\\u202E\\u2066-\\u2069]+", " ");
  }

  int line() {
    return line;
  }

  /** Returns the diagnostic as {@code file:line: problem; remedy}. */
  String format(String file) {
    return file + ":" + line + ": " + getMessage();
  }
}

package io.rulemaker.rules.check;

/** An error in a policy. It is thrown to abandon the check of the enclosing rule. */
final class Mistake extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private static final int MAX_ARGUMENT_LENGTH = 300;

  private final int line;

  /** Creates an error for a 1-based line. The message states the problem and the remedy. */
  Mistake(int line, String format, Object... arguments) {
    super(message(format, arguments), null, false, false);
    this.line = line;
  }

  /** Formats a message on a single line. Long arguments are abbreviated. */
  static String message(String format, Object... arguments) {
    Object[] texts = new Object[arguments.length];
    for (int i = 0; i < texts.length; i++) {
      String text = Messages.printable(String.valueOf(arguments[i]));
      texts[i] =
          text.length() > MAX_ARGUMENT_LENGTH ? text.substring(0, MAX_ARGUMENT_LENGTH) + "…" : text;
    }
    return format.formatted(texts);
  }

  Diagnostic diagnostic() {
    return new Diagnostic(line, getMessage());
  }
}

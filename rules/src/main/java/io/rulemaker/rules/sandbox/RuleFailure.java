package io.rulemaker.rules.sandbox;

/** Thrown when a rule fails at run time. The message states the facts, problem and remedy. */
public final class RuleFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final int line;
  private final String rule;

  /** Creates a failure. {@code what} is the text that follows the name of the rule. */
  public RuleFailure(String file, int line, String rule, String what, Throwable cause) {
    super(what, cause, false, false);
    this.file = file;
    this.line = line;
    this.rule = rule;
  }

  public String file() {
    return file;
  }

  /** Returns the 1-based number of the line that failed. */
  public int line() {
    return line;
  }

  public String rule() {
    return rule;
  }
}

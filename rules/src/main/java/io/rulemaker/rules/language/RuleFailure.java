package io.rulemaker.rules.language;

/** Thrown when a rule fails at run time. */
public final class RuleFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final int line;
  private final String rule;

  /**
   * Creates the failure of a rule at a line of a file. The message states the facts involved, the
   * problem and the remedy.
   */
  RuleFailure(String file, int line, String rule, String what, Throwable cause) {
    super(what, cause, false, false);
    this.file = file;
    this.line = line;
    this.rule = rule;
  }

  /** Returns the file of the rule. */
  public String file() {
    return file;
  }

  /** Returns the 1-based line that failed. */
  public int line() {
    return line;
  }

  /** Returns the name of the rule. */
  public String rule() {
    return rule;
  }
}

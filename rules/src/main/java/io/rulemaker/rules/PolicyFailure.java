package io.rulemaker.rules;

/**
 * Thrown when a custom rule fails during a decision because it cannot handle a value, draws an
 * invalid conclusion, or exceeds its evaluation budget. The decision has no result, and the leader
 * retries without the file. The message is a single line for the operator: {@code file:line: rule
 * 'name', fact '...': problem; remedy}.
 */
public final class PolicyFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String file;
  private final int line;
  private final String rule;

  /**
   * Creates the failure of a rule.
   *
   * @param line the 1-based line at which the rule, or the part that failed, begins
   * @param detail the text after the rule name: the fact, the problem and the remedy
   * @param cause the underlying exception, or null
   */
  public PolicyFailure(String file, int line, String rule, String detail, Throwable cause) {
    super(file + ":" + line + ": rule '" + rule + "'" + detail, cause);
    this.file = file;
    this.line = line;
    this.rule = rule;
  }

  public String file() {
    return file;
  }

  public int line() {
    return line;
  }

  public String rule() {
    return rule;
  }
}

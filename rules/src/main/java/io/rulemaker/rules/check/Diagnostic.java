package io.rulemaker.rules.check;

/**
 * An error or a warning about a policy.
 *
 * @param line the 1-based line in the policy
 * @param message the problem and its remedy, as {@code problem; remedy}
 */
public record Diagnostic(int line, String message) {

  /** Returns the diagnostic as {@code file:line: problem; remedy}. */
  public String in(String file) {
    return file + ":" + line + ": " + message;
  }
}

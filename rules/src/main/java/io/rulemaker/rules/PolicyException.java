package io.rulemaker.rules;

import java.util.List;

/**
 * Thrown when a user policy is invalid. Each problem is reported on one line, in the format {@code
 * file:line: problem; remedy}.
 */
public final class PolicyException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  PolicyException(List<String> problems) {
    super(String.join(System.lineSeparator(), problems));
    this.problems = List.copyOf(problems);
  }

  /** Returns the problems, ordered by file and line. */
  public List<String> problems() {
    return problems;
  }
}

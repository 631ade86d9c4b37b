package io.rulemaker.rules.check;

import java.util.List;
import java.util.function.UnaryOperator;

/** Finds the mistakes in user policies, without compiling or running them. */
public final class PolicyChecker {
  private PolicyChecker() {}

  /**
   * Checks one file.
   *
   * @param file the file path, used in messages
   * @param builtInTexts returns the source text of the built-in rules of a package
   */
  public static CheckedPolicy check(String file, String text, UnaryOperator<String> builtInTexts) {
    throw new UnsupportedOperationException();
  }

  /**
   * Checks files that are valid individually for duplicate rule names and for rules that trigger
   * each other forever.
   *
   * @return the errors, as {@code file:line: problem; remedy}
   */
  public static List<String> checkTogether(List<PolicySummary> policies) {
    throw new UnsupportedOperationException();
  }
}

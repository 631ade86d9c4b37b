package io.rulemaker.rules.check;

import java.util.function.UnaryOperator;

/** Finds the mistakes in user policies, without compiling or running them. */
public final class PolicyChecker {
  private PolicyChecker() {}

  /**
   * Checks one file.
   *
   * @param builtInTexts returns the source text of the built-in rules of a package
   */
  public static CheckedPolicy check(String text, UnaryOperator<String> builtInTexts) {
    throw new UnsupportedOperationException();
  }
}

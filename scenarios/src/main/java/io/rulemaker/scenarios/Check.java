package io.rulemaker.scenarios;

/**
 * The result of checking an expectation or an invariant.
 *
 * @param line the line of the expectation or invariant in the scenario file
 * @param expected the condition. For an invariant, it does not depend on the steps, so it
 *     identifies the same failure in different runs.
 * @param actual what happened
 */
public record Check(int line, String expected, String actual, boolean met) {
  /** Returns the result for a condition that is not met. */
  public static Check failed(int line, String expected, String actual) {
    return new Check(line, expected, actual, false);
  }
}

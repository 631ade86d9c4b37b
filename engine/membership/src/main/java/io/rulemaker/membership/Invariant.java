package io.rulemaker.membership;

import java.util.Arrays;

/**
 * Asserts the invariants of the protocol, also in production. A violation is a defect in this
 * program, so no message, command or stored state may be able to cause one: validate such input,
 * and reject it. A violation aborts the step. A leader then resigns, and any other node exits.
 */
public final class Invariant {
  /** The exit reason of a node that has violated an invariant. */
  public static final String EXIT_REASON = "an internal error has violated a protocol invariant";

  private Invariant() {}

  /** Thrown if an invariant does not hold. */
  public static final class ViolationException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private ViolationException(String message) {
      super(message);
    }
  }

  /**
   * Throws a {@link ViolationException} unless the condition holds.
   *
   * @param rule the condition, stated as a sentence
   * @param values the values that the condition compares, in the order in which the rule names them
   */
  public static void check(boolean condition, String rule, Object... values) {
    if (!condition) {
      String details = values.length == 0 ? "" : " " + Arrays.toString(values);
      throw new ViolationException("invariant violated: " + rule + details);
    }
  }
}

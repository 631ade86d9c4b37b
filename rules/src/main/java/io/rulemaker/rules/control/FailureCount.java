package io.rulemaker.rules.control;

/**
 * The amount that a failure adds to the fail count of its operation on its node (specification
 * L-15).
 */
public record FailureCount(Amount amount) {

  /** The possible fail count increments. */
  public enum Amount {
    /** The failure is not counted, but its time is recorded. */
    TIME_ONLY,
    ONE,
    INFINITY
  }
}

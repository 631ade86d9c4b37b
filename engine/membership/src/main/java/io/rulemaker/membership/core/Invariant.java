package io.rulemaker.membership.core;

/**
 * Checks invariants that must hold after each step. A violation fails the step: a leader resigns,
 * and the actions from that step are not dispatched.
 */
public final class Invariant {
  private Invariant() {}

  /** Throws unless the condition holds; {@code rule} states the condition as a sentence. */
  public static void check(boolean condition, String rule) {
    if (!condition) {
      throw new IllegalStateException("invariant violated: " + rule);
    }
  }
}

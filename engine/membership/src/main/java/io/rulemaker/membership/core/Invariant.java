package io.rulemaker.membership.core;

/**
 * Checks invariants that must hold after each step. A violation aborts the rest of the step, is
 * logged as an internal error, and makes a leader step down.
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

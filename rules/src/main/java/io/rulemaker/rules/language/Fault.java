package io.rulemaker.rules.language;

import java.util.Arrays;

/**
 * Thrown when an expression cannot be evaluated for certain facts, so that its rule cannot be
 * applied.
 */
final class Fault extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int[] places;

  /** Creates a fault whose message states the problem, the offending [value] and the remedy. */
  Fault(String message) {
    this(message, null);
  }

  /** Creates a fault caused only by the facts at the given indexes of the frame. */
  Fault(String message, int[] places) {
    super(PolicyStrings.printable(message), null, false, false);
    this.places = places;
  }

  /** Returns the facts that caused the fault. */
  Object[] causes(Object[] facts) {
    return places == null ? facts : Arrays.stream(places).mapToObj(at -> facts[at]).toArray();
  }
}

package io.rulemaker.rules.language;

import java.util.Arrays;

/**
 * Thrown when an expression cannot be evaluated for the matched facts. The enclosing rule then
 * fails.
 */
final class EvaluationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int[] indexes;

  /** Creates an exception whose message states the problem, the offending value and the remedy. */
  EvaluationException(String message) {
    this(message, null);
  }

  /** Creates an exception caused only by the facts at the given indexes of the frame. */
  EvaluationException(String message, int[] indexes) {
    super(PolicyStrings.printable(message), null, false, false);
    this.indexes = indexes;
  }

  /** Returns the facts that caused the failure. */
  Object[] causes(Object[] facts) {
    return indexes == null ? facts : Arrays.stream(indexes).mapToObj(at -> facts[at]).toArray();
  }
}

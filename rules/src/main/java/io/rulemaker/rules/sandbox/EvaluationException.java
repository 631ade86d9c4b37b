package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.Messages;

/**
 * Thrown when the code of a policy cannot be evaluated for the matched facts. The enclosing rule
 * then fails.
 */
public final class EvaluationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message states the problem, the offending value and the remedy. */
  public EvaluationException(String message) {
    super(Messages.printable(message), null, false, false);
  }
}

package io.rulemaker.scenarios.policy;

/** Thrown when a policy test file is invalid. The message is a single line for the user. */
public final class PolicyTestException extends Exception {
  private static final long serialVersionUID = 1L;

  PolicyTestException(String message) {
    super(message);
  }

  PolicyTestException(String message, Throwable cause) {
    super(message, cause);
  }
}

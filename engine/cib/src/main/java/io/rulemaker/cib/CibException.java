package io.rulemaker.cib;

/**
 * Thrown if input is not a usable CIB. The one-line message tells the user what is wrong, where,
 * and how to fix it.
 */
public class CibException extends Exception {
  private static final long serialVersionUID = 1L;

  public CibException(String message) {
    super(message);
  }

  public CibException(String message, Throwable cause) {
    super(message, cause);
  }
}

package io.rulemaker.cib.edit;

/**
 * Thrown if a configuration change cannot be made. The one-line message tells the operator what
 * failed, why, and what to do.
 */
public final class EditException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The machine-readable category of the failure. */
  public enum Kind {
    /** A value is invalid. */
    INVALID,
    /** A named element does not exist. */
    NO_SUCH_THING,
    /** The element to create already exists. */
    EXISTS
  }

  private final Kind kind;

  public EditException(String message) {
    this(Kind.INVALID, message);
  }

  public EditException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}

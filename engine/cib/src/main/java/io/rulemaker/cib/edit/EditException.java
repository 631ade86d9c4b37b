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
    NOT_FOUND,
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

  /** Creates the error for an element that does not exist. */
  public static EditException notFound(String message) {
    return new EditException(Kind.NOT_FOUND, message);
  }

  /** Creates the error for an element that already exists. */
  public static EditException exists(String message) {
    return new EditException(Kind.EXISTS, message);
  }

  /** Returns this error prefixed with a 1-based line number, or unchanged if the line is 0. */
  public EditException atLine(int line) {
    return line == 0 ? this : new EditException(kind, "line " + line + ": " + getMessage());
  }

  public Kind kind() {
    return kind;
  }
}

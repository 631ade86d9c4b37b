package io.rulemaker.cib;

/**
 * Thrown if input is not a usable CIB. The one-line message tells the user what is wrong, where,
 * and how to fix it.
 */
public class CibException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The category of the error, which determines the exit code of a command. */
  public enum Kind {
    /** The input cannot be read or is not a CIB. */
    UNREADABLE,
    /** The CIB specifies an unknown schema. */
    SCHEMA
  }

  private final Kind kind;

  public CibException(String message) {
    this(message, null, Kind.UNREADABLE);
  }

  public CibException(String message, Throwable cause) {
    this(message, cause, Kind.UNREADABLE);
  }

  public CibException(String message, Throwable cause, Kind kind) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }
}

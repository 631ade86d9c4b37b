package io.rulemaker.admin.common;

import com.google.common.collect.ImmutableMap;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.common.IoErrors;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.util.Map;

/** Thrown when an admin operation fails. The message states the problem and how to fix it. */
public final class AdminException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The reason for a failure, with its exit code and HTTP status. */
  public enum Kind {
    /** The operation ran, but the cluster is not in the requested state. */
    CONDITION_NOT_MET(1, 409),
    INVALID_ARGUMENT(64, 400),
    /** An input cannot be parsed, or the member rejected the request as invalid. */
    INVALID_INPUT(65, 400),
    /** An external system or program is unavailable. */
    UNAVAILABLE(69, 502),
    INTERNAL(70, 500),
    CANNOT_WRITE(74, 500),
    /** There is no leader, or another client made a conflicting change. */
    TRY_AGAIN(75, 503),
    DENIED(77, 403),
    INVALID_CONFIGURATION(78, 422),
    /** The member did not reply. The request may or may not have been executed. */
    UNREACHABLE(102, 504),
    /** The request is based on a configuration version that is no longer current. */
    OUTDATED(103, 409),
    NOT_FOUND(105, 404),
    NO_QUORUM(106, 503),
    /** The operation is dangerous and requires the force option. */
    UNCONFIRMED(107, 409),
    ALREADY_EXISTS(108, 409),
    TIMEOUT(124, 504);

    private final int exitCode;
    private final int httpStatus;

    Kind(int exitCode, int httpStatus) {
      this.exitCode = exitCode;
      this.httpStatus = httpStatus;
    }

    public int exitCode() {
      return exitCode;
    }

    public int httpStatus() {
      return httpStatus;
    }

    /**
     * Creates an exception of this kind; if there are arguments, the message is a format string.
     */
    public AdminException exception(String message, Object... arguments) {
      return new AdminException(this, message, arguments);
    }

    /** Like {@link #exception(String, Object...)}, with a cause. */
    public AdminException exception(Throwable cause, String message, Object... arguments) {
      return new AdminException(
          this, arguments.length == 0 ? message : message.formatted(arguments), cause);
    }

    /** Creates an exception of this kind with the message of its cause. */
    public AdminException exception(Throwable cause) {
      return new AdminException(this, cause.getMessage(), cause);
    }
  }

  private final Kind kind;
  private ImmutableMap<String, String> fields = ImmutableMap.of();

  /** Creates an exception; if there are arguments, the message is a format string. */
  public AdminException(Kind kind, String message, Object... arguments) {
    super(arguments.length == 0 ? message : message.formatted(arguments));
    this.kind = kind;
  }

  public AdminException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the problem of each named input that caused this failure; empty if none is known. */
  public Map<String, String> fields() {
    return fields;
  }

  /** Records which inputs caused this failure, so that a form can show each problem in place. */
  public AdminException causedBy(Map<String, String> problems) {
    fields = ImmutableMap.copyOf(problems);
    return this;
  }

  /** Creates an exception for a rejection or any other unexpected reply. */
  public static AdminException of(Reply reply) {
    if (!(reply instanceof Reply.Refused refused)) {
      return new AdminException(Kind.INTERNAL, "Unexpected reply from the member: %s", reply);
    }
    Kind kind =
        switch (refused.kind()) {
          case CONFLICT, NO_LEADER -> Kind.TRY_AGAIN;
          case ISOLATED -> Kind.UNREACHABLE;
          case NO_QUORUM -> Kind.NO_QUORUM;
          case INVALID -> Kind.INVALID_INPUT;
          case DENIED -> Kind.DENIED;
        };
    return new AdminException(kind, refused.text());
  }

  /** Creates an exception for a failed configuration edit. */
  public static AdminException of(EditException failure) {
    Kind kind =
        switch (failure.kind()) {
          case INVALID -> Kind.INVALID_ARGUMENT;
          case NOT_FOUND -> Kind.NOT_FOUND;
          case EXISTS -> Kind.ALREADY_EXISTS;
        };
    return new AdminException(kind, failure.getMessage(), failure);
  }

  /** Creates an exception for a file that cannot be read. */
  public static AdminException cannotRead(Object file, IOException cause) {
    return Kind.INVALID_INPUT.exception(
        cause, "Cannot read '%s': %s", file, IoErrors.reason(cause));
  }

  /** Creates an exception for a file that cannot be created or written. */
  public static AdminException cannotWrite(Object file, IOException cause) {
    return cause instanceof FileAlreadyExistsException
        ? Kind.ALREADY_EXISTS.exception(cause, "File '%s' already exists.", file)
        : Kind.CANNOT_WRITE.exception(cause, "Cannot write '%s': %s", file, IoErrors.reason(cause));
  }
}

package io.rulemaker.tools.cib;

import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.ToolException;

/** The ways in which an operation on a CIB fails, with the messages that clients expect. */
enum Failure {
  NOT_FOUND(ExitStatus.NOSUCH, "No such device or address"),
  EXISTS(ExitStatus.EXISTS, "File exists"),
  INVALID(ExitStatus.SOFTWARE, "Invalid argument"),
  OUTDATED(ExitStatus.OLD, "Update was older than existing configuration"),
  DENIED(ExitStatus.INSUFFICIENT_PRIV, "Permission denied"),
  PATCH_MISMATCH(ExitStatus.ERROR, "Application of update diff failed"),
  PATCH_TOO_NEW(ExitStatus.ERROR, "Application of update diff failed, requesting full refresh");

  private final ExitStatus status;
  private final String message;

  Failure(ExitStatus status, String message) {
    this.status = status;
    this.message = message;
  }

  String message() {
    return message;
  }

  ToolException exception() {
    return status.exception(message);
  }
}

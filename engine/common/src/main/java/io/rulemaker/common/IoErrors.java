package io.rulemaker.common;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Describes I/O failures for error messages. */
public final class IoErrors {
  private IoErrors() {}

  /**
   * Returns why an operation failed. For the most common failures, the JDK's own message contains
   * only the path, and for a truncated file there may be none.
   */
  public static String reason(IOException cause) {
    if (cause instanceof NoSuchFileException) {
      return "no such file or directory";
    } else if (cause instanceof EOFException) {
      return "unexpected end of file";
    } else if (cause instanceof FileAlreadyExistsException) {
      return "a file of that name exists";
    } else if (cause instanceof NotDirectoryException) {
      return "not a directory";
    }
    return cause instanceof AccessDeniedException ? "permission denied" : cause.getMessage();
  }
}

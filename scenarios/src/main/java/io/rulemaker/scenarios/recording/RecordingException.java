package io.rulemaker.scenarios.recording;

/**
 * Thrown when a recording cannot be read. The message is a single line that includes the file name
 * and line number.
 */
public final class RecordingException extends Exception {
  private static final long serialVersionUID = 1L;

  RecordingException(String message, Throwable cause) {
    super(message, cause);
  }
}

package io.rulemaker.cib.value;

import java.io.IOException;

/**
 * Thrown for data with an unknown {@link FormatVersion}. Unlike corrupt data, it must not be
 * discarded or replaced. The message is one line for the operator.
 */
public final class UnsupportedFormatException extends IOException {
  private static final long serialVersionUID = 1L;

  UnsupportedFormatException(String message) {
    super(message);
  }
}

package io.rulemaker.transport.integration;

import java.io.IOException;

/** A failure whose message has no text from a library or a peer, so every user may see it. */
public final class IntegrationException extends IOException {
  private static final long serialVersionUID = 1L;

  public IntegrationException(String message) {
    super(message);
  }

  IntegrationException(String message, Throwable cause) {
    super(message, cause);
  }
}

package io.rulemaker.agents.metadata;

/** Thrown when an agent provides no usable metadata. The message is one line for the operator. */
public final class MetadataException extends Exception {
  private static final long serialVersionUID = 1L;

  public MetadataException(String message) {
    super(message);
  }

  public MetadataException(String message, Throwable cause) {
    super(message, cause);
  }
}

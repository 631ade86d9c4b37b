package io.rulemaker.cib;

import java.util.Optional;

/**
 * The size limits of all inputs, which {@code docs/reference/security.md} lists. The parts of a CIB
 * together are smaller than a {@link #MESSAGE}, so that an accepted CIB can be replicated and
 * queried.
 */
public enum Limit {
  CONFIGURATION("configuration", 8),
  OPERATION_HISTORY("estimated operation history", 80),
  ATTRIBUTES("transient and ticket attributes", 8),
  MESSAGE("message between members, or reply to a client", 128),
  EXECUTOR_MESSAGE("message from an executor", 8),
  COMMAND("command", 32),
  USER_TOOL_INPUT("tool input of a user other than root", 4),
  HTTPS_REQUEST("HTTPS API request", 1),
  INTEGRATION_MESSAGE("message to an integration", 1),
  CIB_FILE("CIB file", 512),
  CRM_TEXT("crm text", 16),
  BACKUP("backup archive", 128);

  private final String subject;
  private final int mebibytes;

  Limit(String subject, int mebibytes) {
    this.subject = subject;
    this.mebibytes = mebibytes;
  }

  /** Returns the name of the limit in messages and in the documentation. */
  public String subject() {
    return subject;
  }

  public int bytes() {
    return mebibytes << 20;
  }

  /** Returns why an input of this size is refused; empty if it is within the limit. */
  public Optional<String> violation(long sizeBytes) {
    return sizeBytes <= bytes()
        ? Optional.empty()
        : Optional.of(
            "the size of the %s (%d bytes) exceeds the limit of %d MiB"
                .formatted(subject, sizeBytes, mebibytes));
  }
}

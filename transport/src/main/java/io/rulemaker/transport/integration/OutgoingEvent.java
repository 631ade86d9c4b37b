package io.rulemaker.transport.integration;

/**
 * An event as a {@link Sender} needs it.
 *
 * @param subject a one-line summary
 * @param json the payload, a JSON object
 */
public record OutgoingEvent(String subject, Severity severity, String json) {
  /** The severities of RFC 5424 that events use. */
  public enum Severity {
    CRITICAL(2),
    ERROR(3),
    WARNING(4),
    NOTICE(5),
    INFORMATIONAL(6);

    final int code;

    Severity(int code) {
      this.code = code;
    }
  }
}

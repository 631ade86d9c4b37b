package io.rulemaker.cib.integration;

import java.util.Locale;

/** The outcome of one attempt to deliver a message, to an external system or from one. */
public enum DeliveryOutcome {
  /** The destination has accepted the message. */
  DELIVERED,
  /** The destination accepts no messages at present. The message is kept and sent again. */
  RETRY,
  /** The destination has refused this message. It is reported and skipped. */
  REJECTED;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

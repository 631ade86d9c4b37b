package io.rulemaker.transport.integration;

import com.google.common.base.Ascii;
import io.rulemaker.cib.integration.DeliveryOutcome;
import org.jspecify.annotations.Nullable;

/**
 * The result of one attempt to deliver a message, in either direction.
 *
 * @param reason why the message was not delivered, as one line that every user may see; empty if it
 *     was delivered
 * @param cause the failure of the client library, whose message may contain secrets
 */
public record DeliveryResult(DeliveryOutcome outcome, String reason, @Nullable Throwable cause) {
  public static final DeliveryResult DELIVERED =
      new DeliveryResult(DeliveryOutcome.DELIVERED, "", null);

  private static final int MAX_REASON_LENGTH = 300;

  public DeliveryResult {
    // The reason for rejecting an incoming message quotes parts of that message.
    reason =
        Ascii.truncate(reason, MAX_REASON_LENGTH, "...").replaceAll("[\\p{Cc}\\p{Cs}\\p{Cn}]", "?");
  }

  /** Returns the result for a destination that accepts no messages at present. */
  public static DeliveryResult retry(String reason) {
    return new DeliveryResult(DeliveryOutcome.RETRY, reason, null);
  }

  /** Returns the result for a failure that says nothing about the message, such as a timeout. */
  public static DeliveryResult retry(Throwable failure) {
    return retry(FailureReason.of(failure)).causedBy(failure);
  }

  /** Returns the result for a message that the destination has refused. */
  public static DeliveryResult rejected(String reason) {
    return new DeliveryResult(DeliveryOutcome.REJECTED, reason, null);
  }

  DeliveryResult causedBy(Throwable failure) {
    return new DeliveryResult(outcome, reason, failure);
  }
}

package io.rulemaker.transport.integration;

/** The client side of one protocol. {@link Sender} creates it again after a temporary failure. */
interface Protocol extends AutoCloseable {
  int CONNECT_TIMEOUT_MS = 5_000;
  int RESPONSE_TIMEOUT_MS = 15_000;

  /**
   * Sends an event, and classifies the reply of the peer.
   *
   * @throws Exception if there is no reply to classify
   */
  DeliveryResult send(OutgoingEvent event) throws Exception;

  @Override
  default void close() {}
}

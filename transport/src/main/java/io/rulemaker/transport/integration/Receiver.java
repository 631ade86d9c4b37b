package io.rulemaker.transport.integration;

import io.rulemaker.cib.integration.Integration;

/** Consumes the messages of a topic. */
public interface Receiver {
  /** Handles what a receiver observes, on the thread that runs it. */
  interface Listener {
    /** Reports that the broker responds and that the subscription is active. May be repeated. */
    void connected();

    /**
     * Handles a message. It is acknowledged when this method returns; otherwise the broker sends it
     * again to the next receiver.
     */
    void received(String message) throws InterruptedException;

    /** Reports messages that were discarded because they arrived faster than they were handled. */
    void dropped(int count);
  }

  /**
   * Connects, and receives messages until the connection fails or the thread is interrupted. It
   * never returns normally.
   */
  void run(Listener listener) throws Exception;

  /**
   * Returns the receiver for an integration whose secrets are resolved.
   *
   * @param clusterId separates the subscription from those of other clusters at the same broker
   */
  static Receiver of(Integration integration, String clusterId) throws IntegrationException {
    String subscriber = "rulemaker-" + clusterId + "-" + integration.id();
    return switch (Sender.requireValid(integration).kind()) {
      case KAFKA -> new KafkaReceiver(integration, subscriber);
      case MQTT -> new MqttReceiver(integration, subscriber);
      case WEBHOOK, MAIL, SYSLOG ->
          throw new IllegalArgumentException(integration.kind().text() + " has no topics");
    };
  }
}

package io.rulemaker.transport;

import io.rulemaker.transport.kafka.SharedBroker;

/** Runs the Kafka link tests against a broker process on this machine. */
class KafkaLinkTest extends KafkaLinkTests {
  @Override
  String address() throws Exception {
    return SharedBroker.get().address();
  }

  @Override
  void disconnectBroker() throws Exception {
    SharedBroker.get().close();
  }

  @Override
  void reconnectBroker() throws Exception {
    SharedBroker.get().start();
  }
}

package io.rulemaker.transport;

import io.rulemaker.transport.kafka.SharedBroker;
import org.junit.jupiter.api.Tag;

/** Runs the Kafka link tests against a broker process on this machine. */
@Tag("system")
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

package io.rulemaker.transport;

import org.testcontainers.DockerClientFactory;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;

/** Uses the broker from Kafka's official image; skipped without a Docker engine. */
@Testcontainers(disabledWithoutDocker = true)
class KafkaContainerLinkTest extends KafkaLinkTests {
  @Container
  private static final KafkaContainer BROKER = new KafkaContainer("apache/kafka-native:4.1.0");

  @Override
  String address() {
    return BROKER.getBootstrapServers();
  }

  @Override
  void disconnectBroker() {
    DockerClientFactory.lazyClient().pauseContainerCmd(BROKER.getContainerId()).exec();
  }

  @Override
  void reconnectBroker() {
    DockerClientFactory.lazyClient().unpauseContainerCmd(BROKER.getContainerId()).exec();
  }
}

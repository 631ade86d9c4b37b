package io.rulemaker.transport;

import io.rulemaker.fixtures.PodmanService;
import io.rulemaker.transport.kafka.BrokerContainer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the Kafka link tests against a broker in a container. An outage pauses the container, so the
 * members see a broker that hangs, whereas {@link KafkaLinkTest} closes their connections.
 */
@Tag("system")
class KafkaContainerLinkTest extends KafkaLinkTests {
  @TempDir private static Path directory;

  private BrokerContainer broker;

  @Override
  String address() throws Exception {
    if (broker == null) {
      PodmanService.unmetRequirement().ifPresent(Assumptions::abort);
      // The service runs until this JVM exits, because Testcontainers uses it in a shutdown hook.
      System.setProperty("DOCKER_HOST", new PodmanService().address());
      broker = new BrokerContainer(directory);
      broker.start();
    }
    return broker.address();
  }

  @AfterAll
  void removeBroker() {
    if (broker != null) {
      broker.stop();
    }
  }

  @Override
  void disconnectBroker() {
    broker.pause();
  }

  @Override
  void reconnectBroker() {
    broker.unpause();
  }
}

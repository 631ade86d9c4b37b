package io.rulemaker.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.identity.NodeKey;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the name that separates a cluster from others on the same Kafka brokers. */
class BusTest {
  @TempDir Path directory;

  private String nameOnBrokers(String idSetting) throws ConfigException {
    String yaml = "node: a\ncluster: demo\nmembers: [a]\nbus: {kafka: {bootstrap: 'k:1'%s}}\n";
    NodeConfig config =
        NodeConfigReader.parse(directory.resolve("node.yaml"), yaml.formatted(idSetting));
    return ((Bus.Kafka) config.bus()).qualifiedName(config);
  }

  private void createKey() throws IOException {
    NodeKey.create("00000000000000aa", "a", Certificates.newKeyPair())
        .write(directory.resolve("node.key"));
  }

  @Test
  void takesClusterIdFromNodeKeyByDefault() throws Exception {
    createKey();
    assertEquals("demo.00000000000000aa", nameOnBrokers(""));
  }

  @Test
  void prefersConfiguredClusterId() throws Exception {
    createKey();
    assertEquals("demo.00000000000000bb", nameOnBrokers(", cluster-id: '00000000000000bb'"));
  }

  @Test
  void reportsMissingNodeKey() {
    String message = assertThrows(ConfigException.class, () -> nameOnBrokers("")).getMessage();
    assertTrue(message.contains("node.key' does not exist"), message);
  }
}

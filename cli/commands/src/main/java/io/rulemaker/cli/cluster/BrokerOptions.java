package io.rulemaker.cli.cluster;

import io.rulemaker.node.config.Bus;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Options of {@code cluster init} for members that are connected through Kafka brokers. */
final class BrokerOptions {
  @Option(
      names = "--bootstrap",
      paramLabel = "HOST:PORT,…",
      description = "Connect the members through these Kafka brokers instead of directly.")
  private String bootstrap;

  @Option(
      names = "--replication",
      defaultValue = "" + KafkaSettings.DEFAULT_REPLICATION_FACTOR,
      paramLabel = "N",
      description =
          "With --bootstrap, set the replication factor of each Kafka topic (default:"
              + " ${DEFAULT-VALUE}).")
  private int replication;

  @Option(
      names = "--bus-property",
      paramLabel = "NAME=VALUE",
      description =
          "With --bootstrap, set a Kafka client property, such as security.protocol=SSL. May be"
              + " repeated.")
  private Map<String, String> properties = new TreeMap<>();

  /** Returns the bus of a new cluster, which gets a random ID on Kafka. */
  Bus bus() {
    return bootstrap == null
        ? new Bus.JGroups()
        : new Bus.Kafka(bootstrap, replication, properties, KeyFiles.newClusterId());
  }

  /**
   * Returns whether any Kafka property is secret, in which case node.yaml must be readable only by
   * root.
   */
  boolean containSecrets() {
    return properties.keySet().stream().anyMatch(KafkaSettings::isSecret);
  }
}

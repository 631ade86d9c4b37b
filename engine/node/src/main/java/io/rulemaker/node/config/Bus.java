package io.rulemaker.node.config;

import io.rulemaker.node.config.NodeConfig.ConfigException;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.LinkSettings;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.jgroups.ExecutorChannel;
import io.rulemaker.transport.jgroups.JGroupsChannel;
import io.rulemaker.transport.kafka.KafkaChannel;
import io.rulemaker.transport.kafka.KafkaSettings;
import java.io.IOException;
import java.util.Map;

/** The bus that carries the messages between members. */
public sealed interface Bus {
  String JGROUPS = "jgroups";

  String KAFKA = "kafka";

  /** Creates a node's channel, with the default loss detection time, without opening it. */
  MemberChannel channel(NodeConfig config) throws ConfigException;

  /** Returns the minimum configurable failure detection timeout in milliseconds. */
  int minFailureDetectionMs();

  /** A bus with direct connections between members. */
  record JGroups() implements Bus {
    @Override
    public MemberChannel channel(NodeConfig config) {
      LinkSettings settings =
          new LinkSettings(
              config.node(),
              config.cluster(),
              config.addresses(),
              config.members(),
              config.key(),
              (int) LossDetection.DEFAULT.ms());
      return config.role().isExecutor()
          ? new ExecutorChannel(settings)
          : new JGroupsChannel(settings);
    }

    @Override
    public int minFailureDetectionMs() {
      return (int) LossDetection.MIN_MS;
    }
  }

  /**
   * A bus that connects members through Kafka brokers.
   *
   * @param bootstrap the bootstrap broker addresses, as {@code host:port,…}
   * @param replication the replication factor of each topic
   * @param properties additional Kafka client properties, such as those for TLS and SASL
   * @param clusterId the random ID that separates clusters of the same name; null for that of the
   *     node key
   */
  record Kafka(String bootstrap, int replication, Map<String, String> properties, String clusterId)
      implements Bus {
    public Kafka {
      properties = Map.copyOf(properties);
    }

    @Override
    public MemberChannel channel(NodeConfig config) throws ConfigException {
      return new KafkaChannel(
          new KafkaSettings(
              config.node(),
              qualifiedName(config),
              bootstrap,
              properties,
              replication,
              config.key(),
              (int) LossDetection.DEFAULT.ms(),
              config.role().isExecutor()));
    }

    /** Returns the cluster's name and ID, after which its topics are named. */
    String qualifiedName(NodeConfig config) throws ConfigException {
      try {
        String id =
            clusterId != null ? clusterId : NodeKey.read(config.key()).publicKey().cluster();
        return config.cluster() + "." + id;
      } catch (IOException e) {
        throw new ConfigException(e.getMessage(), e);
      }
    }

    @Override
    public int minFailureDetectionMs() {
      return KafkaSettings.MIN_LOSS_DETECTION_MS;
    }
  }
}

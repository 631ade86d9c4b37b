package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates missing topics, and checks the settings of existing ones. */
final class KafkaTopics {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaTopics.class);

  /**
   * The maximum record size in bytes: larger than any Rulemaker message, and below the size that
   * brokers reject.
   */
  static final int MAX_RECORD_BYTES = 64 << 20;

  private static final int MESSAGE_PARTITIONS = 16;
  private static final int NEW_TOPIC_MAX_ATTEMPTS = 50;
  private static final int NEW_TOPIC_WAIT_MS = 200;

  /**
   * Retention is short because old records are not needed: the members persist the configuration.
   */
  private static final String RETENTION_MS = "3600000";

  private final KafkaSettings settings;
  private final int timeoutMs;

  /** The operation in progress, as named in Kafka ACLs. */
  private AclOperation operation = AclOperation.DESCRIBE;

  /**
   * Creates the checker.
   *
   * @param timeoutMs the timeout for broker requests, in ms
   */
  KafkaTopics(KafkaSettings settings, int timeoutMs) {
    this.settings = settings;
    this.timeoutMs = timeoutMs;
  }

  /**
   * Creates any missing topics and validates all of them.
   *
   * @return the partition count of the message topic, which equals that of the leader's topic
   * @throws LinkException if the settings in node.yaml are unusable
   * @throws RetriableBrokerException if no broker responds, the brokers reject a request, or a
   *     topic is misconfigured
   */
  int ensureTopics() throws LinkException, RetriableBrokerException {
    Map<String, Object> properties = settings.common();
    properties.put("request.timeout.ms", String.valueOf(timeoutMs));
    properties.put("default.api.timeout.ms", String.valueOf(timeoutMs));
    new BrokerProbe(settings).checkTls();
    try (Admin admin = Admin.create(properties)) {
      Map<String, TopicDescription> there = describe(admin, 0);
      if (there.size() < names().size()) {
        create(admin, there.keySet());
        there = describe(admin, NEW_TOPIC_MAX_ATTEMPTS);
      }
      new KafkaAclChecker(settings).check(there.values());
      operation = AclOperation.DESCRIBE_CONFIGS;
      Map<String, Config> configs = configs(admin, there.keySet());
      check(there, configs, settings.presenceTopic(), 1);
      check(there, configs, settings.executorsTopic(), 1);
      int partitions = check(there, configs, settings.messagesTopic(), 0);
      check(there, configs, settings.actionsTopic(), partitions);
      warnIfUnderReplicated(there.values());
      if (!settings.executor()) {
        new TransactionCheck(settings, timeoutMs).check(admin);
      }
      return partitions;
    } catch (ExecutionException | KafkaException e) {
      throw BrokerErrors.of(settings, e, operation);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LinkException("interrupted while creating the topics", e);
    }
  }

  /**
   * Looks up the topics with an existing client. Executors, of which there may be hundreds, use
   * this and leave validation of the settings to members.
   *
   * @return the partition count of the message topic; 0 if a topic is missing or has the wrong
   *     partition count
   */
  static int find(KafkaSettings settings, Consumer<byte[], byte[]> client) {
    int partitions = client.partitionsFor(settings.messagesTopic()).size();
    boolean complete =
        client.partitionsFor(settings.actionsTopic()).size() == partitions
            && client.partitionsFor(settings.presenceTopic()).size() == 1
            && client.partitionsFor(settings.executorsTopic()).size() == 1;
    return complete ? partitions : 0;
  }

  /** Returns the settings that each topic must have. */
  private static Map<String, String> required() {
    Map<String, String> required = new TreeMap<>();
    required.put("cleanup.policy", "delete");
    // Use broker timestamps, so that the times being compared come from one clock.
    required.put("message.timestamp.type", "LogAppendTime");
    return required;
  }

  private List<String> names() {
    return List.of(
        settings.presenceTopic(),
        settings.executorsTopic(),
        settings.messagesTopic(),
        settings.actionsTopic());
  }

  private void create(Admin admin, Set<String> there)
      throws ExecutionException, InterruptedException {
    operation = AclOperation.CREATE;
    for (String name : names()) {
      if (there.contains(name)) {
        continue;
      }
      boolean shared =
          name.equals(settings.presenceTopic()) || name.equals(settings.executorsTopic());
      NewTopic topic =
          new NewTopic(name, shared ? 1 : MESSAGE_PARTITIONS, (short) settings.replication());
      try {
        admin.createTopics(List.of(topic.configs(newTopicSettings()))).all().get();
      } catch (ExecutionException e) {
        if (!(e.getCause()
            instanceof
            TopicExistsException)) { // Ignore this error: another member created the topic first.
          throw e;
        }
      }
    }
  }

  private Map<String, String> newTopicSettings() {
    Map<String, String> configs = required();
    configs.put("retention.ms", RETENTION_MS);
    configs.put("segment.ms", RETENTION_MS); // Retention deletes only whole segments.
    configs.put("max.message.bytes", String.valueOf(MAX_RECORD_BYTES));
    configs.put("min.insync.replicas", String.valueOf(settings.replication() / 2 + 1));
    return configs;
  }

  /**
   * Describes the existing topics, retrying up to {@code tries} times because a new topic takes
   * time to propagate to all brokers.
   */
  private Map<String, TopicDescription> describe(Admin admin, int tries)
      throws ExecutionException, InterruptedException {
    operation = AclOperation.DESCRIBE;
    DescribeTopicsOptions andRights = new DescribeTopicsOptions().includeAuthorizedOperations(true);
    for (int left = tries; ; left--) {
      Map<String, TopicDescription> there = new TreeMap<>();
      for (var answer : admin.describeTopics(names(), andRights).topicNameValues().entrySet()) {
        try {
          there.put(answer.getKey(), answer.getValue().get());
        } catch (ExecutionException e) {
          if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
            throw e;
          }
        }
      }
      if (there.size() == names().size() || left <= 0) {
        return there;
      }
      Thread.sleep(NEW_TOPIC_WAIT_MS);
    }
  }

  private static Map<String, Config> configs(Admin admin, Set<String> topics)
      throws ExecutionException, InterruptedException {
    Map<String, Config> configs = new TreeMap<>();
    admin
        .describeConfigs(
            topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList())
        .all()
        .get()
        .forEach((resource, config) -> configs.put(resource.name(), config));
    return configs;
  }

  private int check(
      Map<String, TopicDescription> topics,
      Map<String, Config> configs,
      String name,
      int partitions)
      throws RetriableBrokerException {
    TopicDescription topic = topics.get(name);
    if (topic == null) {
      throw wrong(name, "was created, but is not visible", "check the broker logs");
    }
    int there = topic.partitions().size();
    if (partitions != 0 && there != partitions) {
      throw wrong(
          name,
          "has [" + there + "] partitions, but must have [" + partitions + "]",
          "stop all members and delete the topic; it is recreated automatically");
    }
    Config config = configs.get(name);
    for (Map.Entry<String, String> must : required().entrySet()) {
      if (!must.getValue().equals(value(config, must.getKey()))) {
        throw wrongSetting(name, config, must.getKey(), must.getValue());
      }
    }
    int copies = copies(topic);
    int inSync = Integer.parseInt(value(config, "min.insync.replicas"));
    if (copies > 2 && inSync < 2) {
      // Otherwise acknowledged records could be lost.
      throw wrongSetting(name, config, "min.insync.replicas", "2");
    }
    if (inSync > copies) {
      throw wrongSetting(name, config, "min.insync.replicas", String.valueOf(copies / 2 + 1));
    }
    if (Integer.parseInt(value(config, "max.message.bytes")) < MAX_RECORD_BYTES) {
      throw wrongSetting(name, config, "max.message.bytes", String.valueOf(MAX_RECORD_BYTES));
    }
    return there;
  }

  private static int copies(TopicDescription topic) {
    return topic.partitions().stream().mapToInt(each -> each.replicas().size()).min().orElse(0);
  }

  /**
   * Warns about topics whose replication factor is lower than configured: the cluster works, but is
   * less fault-tolerant than expected.
   */
  private void warnIfUnderReplicated(Collection<TopicDescription> topics) {
    int fewest = topics.stream().mapToInt(KafkaTopics::copies).min().orElse(0);
    if (fewest < settings.replication()) {
      LOG.warn(
          "Topics {} have replication factor [{}], but node.yaml specifies [{}]:"
              + " losing a broker may stop the cluster; add replicas with"
              + " kafka-reassign-partitions.sh, or set replication to [{}]",
          topics.stream()
              .filter(topic -> copies(topic) == fewest)
              .map(TopicDescription::name)
              .sorted()
              .toList(),
          fewest,
          settings.replication(),
          fewest);
    }
  }

  private static String value(Config config, String name) {
    ConfigEntry entry = config.get(name);
    return entry == null ? "" : entry.value();
  }

  private RetriableBrokerException wrongSetting(
      String topic, Config config, String name, String must) {
    return wrong(
        topic,
        "has [" + name + "=" + value(config, name) + "], but must have [" + must + "]",
        String.format(
            "run: kafka-configs.sh --bootstrap-server %s --alter --entity-type topics"
                + " --entity-name %s --add-config %s=%s",
            settings.brokers(), topic, name, must));
  }

  private static RetriableBrokerException wrong(String topic, String what, String remedy) {
    return new RetriableBrokerException("topic [" + topic + "] " + what + "; " + remedy, null);
  }
}

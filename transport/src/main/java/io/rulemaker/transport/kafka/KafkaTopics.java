package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates missing topics, and checks the settings of existing ones. */
final class KafkaTopics {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaTopics.class);

  /** The maximum record size in bytes, set on both the topics and the producers. */
  static final int MAX_RECORD_BYTES = 64 << 20;

  private static final int MESSAGE_PARTITIONS = 16;
  private static final int NEW_TOPIC_MAX_ATTEMPTS = 50;
  private static final int NEW_TOPIC_WAIT_MS = 200;

  /**
   * The topic retention in ms. It is short because members persist the configuration and need no
   * old records.
   */
  private static final String RETENTION_MS = "3600000";

  private final KafkaSettings settings;
  private final int timeoutMs;

  /** The operation in progress, as named in Kafka ACLs. */
  private AclOperation operation = AclOperation.DESCRIBE;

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
      Map<String, TopicDescription> existing = describe(admin, 0);
      if (existing.size() < names().size()) {
        create(admin, existing.keySet());
        existing = describe(admin, NEW_TOPIC_MAX_ATTEMPTS);
      }
      new KafkaAclChecker(settings).check(existing.values());
      operation = AclOperation.DESCRIBE_CONFIGS;
      check(admin, existing, settings.presenceTopic(), 1);
      check(admin, existing, settings.executorsTopic(), 1);
      int partitions = check(admin, existing, settings.messagesTopic(), 0);
      check(admin, existing, settings.actionsTopic(), partitions);
      warnIfUnderReplicated(existing.values());
      if (!settings.executor()) {
        checkTransactions(admin);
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
   * Checks that this node could use transactions as leader, and makes the brokers create their
   * transaction state before a failover needs it. Taking the leader's transactional ID would depose
   * the leader, so the check uses this node's own ID. The same ACL covers both IDs.
   */
  private void checkTransactions(Admin admin)
      throws RetriableBrokerException, ExecutionException, InterruptedException {
    try {
      getUnless(
          TransactionalIdNotFoundException.class,
          admin.describeTransactions(List.of(settings.leaderTransactionalId())).all());
      Map<String, String> properties =
          Map.of(
              "transactional.id", settings.nodeTransactionalId(), "max.block.ms", "" + timeoutMs);
      Producer<byte[], byte[]> producer = MessageSender.producer(settings, properties);
      try {
        producer.initTransactions();
      } finally {
        producer.close(Duration.ZERO);
      }
    } catch (TimeoutException | ExecutionException e) {
      if (e instanceof ExecutionException && !(e.getCause() instanceof TimeoutException)) {
        throw e;
      }
      throw new RetriableBrokerException(
          settings,
          "are reachable, but no transaction coordinator is available; check that topic"
              + " '__transaction_state' has a leader, and that"
              + " transaction.state.log.replication.factor does not exceed the number of brokers",
          e);
    }
  }

  /** Returns the result of a request; null if it failed with the expected error. */
  private static <T> T getUnless(Class<? extends KafkaException> expected, Future<T> request)
      throws ExecutionException, InterruptedException {
    try {
      return request.get();
    } catch (ExecutionException e) {
      if (expected.isInstance(e.getCause())) {
        return null;
      }
      throw e;
    }
  }

  /**
   * Returns the message topic's partition count, or 0 if any topic is missing or has the wrong
   * number of partitions.
   */
  static int find(KafkaSettings settings, Consumer<byte[], byte[]> client) {
    int partitions = client.partitionsFor(settings.messagesTopic()).size();
    boolean complete =
        client.partitionsFor(settings.actionsTopic()).size() == partitions
            && client.partitionsFor(settings.presenceTopic()).size() == 1
            && client.partitionsFor(settings.executorsTopic()).size() == 1;
    return complete ? partitions : 0;
  }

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

  private void create(Admin admin, Set<String> existing)
      throws ExecutionException, InterruptedException {
    operation = AclOperation.CREATE;
    for (String name : names()) {
      if (existing.contains(name)) {
        continue;
      }
      boolean singlePartition =
          name.equals(settings.presenceTopic()) || name.equals(settings.executorsTopic());
      NewTopic topic =
          new NewTopic(
              name, singlePartition ? 1 : MESSAGE_PARTITIONS, (short) settings.replication());
      topic.configs(newTopicSettings());
      // Another member may create the topic first.
      getUnless(TopicExistsException.class, admin.createTopics(List.of(topic)).all());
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

  /** Describes the existing topics. Retries, because a new topic takes time to propagate. */
  private Map<String, TopicDescription> describe(Admin admin, int retries)
      throws ExecutionException, InterruptedException {
    operation = AclOperation.DESCRIBE;
    DescribeTopicsOptions withPermissions =
        new DescribeTopicsOptions().includeAuthorizedOperations(true);
    for (int left = retries; ; left--) {
      Map<String, TopicDescription> existing = new TreeMap<>();
      for (var response :
          admin.describeTopics(names(), withPermissions).topicNameValues().entrySet()) {
        TopicDescription topic =
            getUnless(UnknownTopicOrPartitionException.class, response.getValue());
        if (topic != null) {
          existing.put(response.getKey(), topic);
        }
      }
      if (existing.size() == names().size() || left <= 0) {
        return existing;
      }
      Thread.sleep(NEW_TOPIC_WAIT_MS);
    }
  }

  /**
   * Validates a topic and returns its partition count. If {@code partitions} is 0, any count is
   * accepted.
   */
  private int check(Admin admin, Map<String, TopicDescription> topics, String name, int partitions)
      throws RetriableBrokerException, ExecutionException, InterruptedException {
    TopicDescription topic = topics.get(name);
    if (topic == null) {
      throw invalidTopic(name, "was created, but is not visible", "check the broker logs");
    }
    int actual = topic.partitions().size();
    if (partitions != 0 && actual != partitions) {
      throw invalidTopic(
          name,
          "has " + actual + " partitions, but must have " + partitions,
          "stop all members and delete the topic; it is recreated automatically");
    }
    ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
    Config config = admin.describeConfigs(List.of(resource)).all().get().get(resource);
    for (Map.Entry<String, String> expected : required().entrySet()) {
      if (!expected.getValue().equals(value(config, expected.getKey()))) {
        throw invalidSetting(name, config, expected.getKey(), expected.getValue());
      }
    }
    int replicas = replicas(topic);
    int inSync = Integer.parseInt(value(config, "min.insync.replicas"));
    if (replicas > 2 && inSync < 2) {
      // With one in-sync replica, acknowledged records could be lost.
      throw invalidSetting(name, config, "min.insync.replicas", "2");
    }
    if (inSync > replicas) {
      throw invalidSetting(name, config, "min.insync.replicas", String.valueOf(replicas / 2 + 1));
    }
    if (Integer.parseInt(value(config, "max.message.bytes")) < MAX_RECORD_BYTES) {
      throw invalidSetting(name, config, "max.message.bytes", String.valueOf(MAX_RECORD_BYTES));
    }
    return actual;
  }

  private static int replicas(TopicDescription topic) {
    return topic.partitions().stream().mapToInt(each -> each.replicas().size()).min().orElse(0);
  }

  /** Warns about topics that work, but have fewer replicas than configured. */
  private void warnIfUnderReplicated(Collection<TopicDescription> topics) {
    int fewest = topics.stream().mapToInt(KafkaTopics::replicas).min().orElse(0);
    if (fewest < settings.replication()) {
      List<String> names =
          topics.stream()
              .filter(topic -> replicas(topic) == fewest)
              .map(TopicDescription::name)
              .toList();
      LOG.warn(
          "Topics {} have replication factor {}, but node.yaml specifies {}: losing a broker may"
              + " stop the cluster; add replicas with kafka-reassign-partitions.sh, or set"
              + " replication to {}",
          names,
          fewest,
          settings.replication(),
          fewest);
    }
  }

  private static String value(Config config, String name) {
    ConfigEntry entry = config.get(name);
    return entry == null ? "" : entry.value();
  }

  private RetriableBrokerException invalidSetting(
      String topic, Config config, String name, String expected) {
    return invalidTopic(
        topic,
        "has '" + name + "=" + value(config, name) + "', but must have '" + expected + "'",
        String.format(
            "run: kafka-configs.sh --bootstrap-server %s --alter --entity-type topics"
                + " --entity-name %s --add-config %s=%s",
            settings.brokers(), topic, name, expected));
  }

  private static RetriableBrokerException invalidTopic(String topic, String what, String remedy) {
    return new RetriableBrokerException("topic '" + topic + "' " + what + "; " + remedy, null);
  }
}

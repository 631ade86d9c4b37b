package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates missing topics, and repairs the settings of existing ones. A Kafka producer always asks
 * the brokers to create a missing topic, so after a loss of data, topics may have default settings.
 */
final class KafkaTopics {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaTopics.class);

  /** Replaces a record limit that is too low, in bytes. Hosted services allow this much. */
  static final int RECORD_LIMIT = 1_000_000;

  private static final String MIN_IN_SYNC = "min.insync.replicas";
  private static final String TIMESTAMP_TYPE = "message.timestamp.type";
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
   * Creates any missing topics and repairs the others.
   *
   * @return the number of partitions that both the message topic and the leader's topic have
   * @throws LinkException if the settings in node.yaml are unusable
   * @throws RetriableBrokerException if no broker responds, the brokers reject a request, or a
   *     misconfigured topic cannot be repaired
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
        existing = describeAll(admin);
      }
      new KafkaAclChecker(settings).check(existing.values());
      for (TopicDescription topic : existing.values()) {
        repair(admin, topic);
      }
      existing = describeAll(admin); // This node or another may have added partitions.
      warnIfUnderReplicated(existing.values());
      if (!settings.executor()) {
        checkTransactions(admin);
      }
      return Math.min(
          existing.get(settings.messagesTopic()).partitions().size(),
          existing.get(settings.actionsTopic()).partitions().size());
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
   * Returns what {@link #ensureTopics} would, without checking any settings; 0 if a topic is
   * missing or may still get more partitions.
   */
  static int find(KafkaSettings settings, Consumer<byte[], byte[]> client) {
    int partitions =
        Math.min(
            client.partitionsFor(settings.messagesTopic()).size(),
            client.partitionsFor(settings.actionsTopic()).size());
    boolean complete =
        partitions >= MESSAGE_PARTITIONS
            && !client.partitionsFor(settings.presenceTopic()).isEmpty()
            && !client.partitionsFor(settings.executorsTopic()).isEmpty();
    return complete ? partitions : 0;
  }

  /** Returns how many partitions of a topic are used if the message topic has a given number. */
  static int usedPartitions(KafkaSettings settings, String topic, int messagePartitions) {
    boolean presence =
        topic.equals(settings.presenceTopic()) || topic.equals(settings.executorsTopic());
    return presence ? 1 : messagePartitions;
  }

  private static Map<String, String> required() {
    // With a node's timestamps, the brokers would reject or expire records if its clock is wrong.
    return new TreeMap<>(Map.of("cleanup.policy", "delete", TIMESTAMP_TYPE, "LogAppendTime"));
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
      int partitions = usedPartitions(settings, name, MESSAGE_PARTITIONS);
      NewTopic topic = new NewTopic(name, partitions, (short) settings.replication());
      topic.configs(newTopicSettings(settings.replication()));
      // Another member may create the topic first.
      getUnless(TopicExistsException.class, admin.createTopics(List.of(topic)).all());
    }
  }

  private static Map<String, String> newTopicSettings(int replicas) {
    Map<String, String> configs = required();
    configs.put("retention.ms", RETENTION_MS);
    configs.put("segment.ms", RETENTION_MS); // Retention deletes only whole segments.
    configs.put(MIN_IN_SYNC, String.valueOf(minInSync(replicas)));
    return configs;
  }

  /** Returns a majority of the replicas, unless the loss of one broker would then block writes. */
  private static int minInSync(int replicas) {
    return Math.max(1, Math.min(replicas - 1, replicas / 2 + 1));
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

  private Map<String, TopicDescription> describeAll(Admin admin)
      throws RetriableBrokerException, ExecutionException, InterruptedException {
    Map<String, TopicDescription> existing = describe(admin, NEW_TOPIC_MAX_ATTEMPTS);
    for (String name : names()) {
      if (!existing.containsKey(name)) {
        throw invalidTopic(name, "was created, but is not visible", "check the broker logs");
      }
    }
    return existing;
  }

  /** Corrects the unsuitable settings of a topic, and waits until the brokers report them. */
  private void repair(Admin admin, TopicDescription topic)
      throws RetriableBrokerException, ExecutionException, InterruptedException {
    Config config = config(admin, topic);
    Map<String, String> corrections = corrections(config, replicas(topic));
    if (corrections.isEmpty()) {
      return;
    }
    try {
      alter(admin, topic, corrections);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RetriableException) {
        throw e;
      }
      RetriableBrokerException refused = invalidSettings(topic.name(), config, corrections);
      // Such a topic works while all brokers are up, so it is no reason to stay disconnected.
      if (corrections.size() == 1
          && value(config, MIN_IN_SYNC).equals("" + replicas(topic))
          && corrections.containsKey(MIN_IN_SYNC)) {
        LOG.warn("The loss of one broker will block the cluster: {}", refused.getMessage());
        return;
      }
      throw refused;
    }
    for (int left = NEW_TOPIC_MAX_ATTEMPTS;
        !corrections(config(admin, topic), replicas(topic)).isEmpty();
        left--) {
      if (left == 0) {
        throw invalidSettings(topic.name(), config, corrections);
      }
      Thread.sleep(NEW_TOPIC_WAIT_MS);
    }
    LOG.warn("Repaired topic '{}' by setting {}", topic.name(), corrections);
  }

  private void alter(Admin admin, TopicDescription topic, Map<String, String> corrections)
      throws ExecutionException, InterruptedException {
    Map<String, String> changes = corrections;
    // No node uses a topic with the default timestamp type, so it can be set up like a new one.
    // The partitions come first, because nodes begin to use it once its settings are correct.
    if (corrections.containsKey(TIMESTAMP_TYPE)) {
      changes = newTopicSettings(replicas(topic));
      changes.putAll(corrections);
      int partitions = usedPartitions(settings, topic.name(), MESSAGE_PARTITIONS);
      if (topic.partitions().size() < partitions) {
        getUnless(
            InvalidPartitionsException.class, // Another node has added them.
            admin
                .createPartitions(Map.of(topic.name(), NewPartitions.increaseTo(partitions)))
                .all());
      }
    }
    List<AlterConfigOp> operations = new ArrayList<>();
    changes.forEach(
        (name, value) ->
            operations.add(
                new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
    admin.incrementalAlterConfigs(Map.of(resource(topic), operations)).all().get();
  }

  private Config config(Admin admin, TopicDescription topic)
      throws ExecutionException, InterruptedException {
    operation = AclOperation.DESCRIBE_CONFIGS;
    return admin.describeConfigs(List.of(resource(topic))).all().get().get(resource(topic));
  }

  private static ConfigResource resource(TopicDescription topic) {
    return new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
  }

  /** Returns the correct value of each unsuitable setting. */
  private static Map<String, String> corrections(Config config, int replicas) {
    Map<String, String> corrections = required();
    corrections.entrySet().removeIf(each -> each.getValue().equals(value(config, each.getKey())));
    int inSync = Integer.parseInt(value(config, MIN_IN_SYNC));
    // With one in-sync replica of three, acknowledged records could be lost.
    if ((replicas > 2 && inSync < 2) || inSync > Math.max(1, replicas - 1)) {
      corrections.put(MIN_IN_SYNC, String.valueOf(minInSync(replicas)));
    }
    if (Integer.parseInt(value(config, "max.message.bytes")) < MessageParts.MIN_RECORD_LIMIT) {
      corrections.put("max.message.bytes", String.valueOf(RECORD_LIMIT));
    }
    return corrections;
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

  private RetriableBrokerException invalidSettings(
      String topic, Config config, Map<String, String> corrections) {
    StringJoiner actual = new StringJoiner(",");
    StringJoiner expected = new StringJoiner(",");
    corrections.forEach(
        (name, value) -> {
          actual.add(name + "=" + value(config, name));
          expected.add(name + "=" + value);
        });
    return invalidTopic(
        topic,
        "has '" + actual + "', which the brokers do not let this node change",
        String.format(
            "run: kafka-configs.sh --bootstrap-server %s --alter --entity-type topics"
                + " --entity-name %s --add-config %s",
            settings.brokers(), topic, expected));
  }

  private static RetriableBrokerException invalidTopic(String topic, String what, String remedy) {
    return new RetriableBrokerException("topic '" + topic + "' " + what + "; " + remedy, null);
  }
}

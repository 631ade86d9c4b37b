package io.rulemaker.transport.kafka;

import io.rulemaker.scheduler.config.LossDetection;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * The settings with which a member connects to the others through Kafka brokers.
 *
 * @param node the name of this member, unique in the cluster
 * @param cluster the name and ID of the cluster, used in topic names and transactional IDs
 * @param brokers the bootstrap servers, {@code host:port,…}
 * @param client additional Kafka client properties, such as those for TLS and SASL
 * @param replication the replication factor of newly created topics
 * @param key the file with this node's private key
 * @param lossDetectionMs the loss detection time; see {@link #silenceLimitMs}
 * @param executor whether this node is an executor, which has no vote
 */
public record KafkaSettings(
    String node,
    String cluster,
    String brokers,
    Map<String, String> client,
    int replication,
    Path key,
    int lossDetectionMs,
    boolean executor) {

  /**
   * The minimum loss detection time. With a lower value, a broker pause would look like a member
   * failure.
   */
  public static final int MIN_LOSS_DETECTION_MS = 1_000;

  public static final int DEFAULT_REPLICATION_FACTOR = 3;

  /** The longest heartbeat interval of a member, in ms. */
  private static final int MAX_HEARTBEAT_MS = 375;

  /** The time that a client may need after a disturbance: a retransmitted SYN and its requests. */
  private static final int RECOVERY_MS = 1_650;

  /** Allows for a retransmitted SYN and a TLS handshake. */
  private static final int MIN_REQUEST_TIMEOUT_MS = 2_000;

  /** The client properties that operators cannot override, because safety depends on them. */
  private static final Set<String> RESERVED_PROPERTIES =
      Set.of(
          "bootstrap.servers",
          "acks",
          "enable.idempotence",
          "transactional.id",
          "transaction.timeout.ms",
          "isolation.level",
          "enable.auto.commit",
          "auto.offset.reset",
          "group.id",
          "key.serializer",
          "value.serializer",
          "key.deserializer",
          "value.deserializer",
          "linger.ms",
          "retries",
          "max.in.flight.requests.per.connection",
          "max.block.ms",
          "request.timeout.ms",
          "delivery.timeout.ms",
          "default.api.timeout.ms",
          "max.request.size",
          "interceptor.classes");

  public KafkaSettings {
    client = Map.copyOf(client);
  }

  /** Returns the reason why operators may not set a client property; empty if they may. */
  public static Optional<String> whyNot(String property) {
    if (RESERVED_PROPERTIES.contains(property)) {
      return Optional.of("is managed by Rulemaker; remove it");
    }
    Set<String> known = new HashSet<>(AdminClientConfig.configNames());
    known.addAll(ProducerConfig.configNames());
    known.addAll(ConsumerConfig.configNames());
    // Accept any sasl.* or ssl.* property, because Kafka's lists of names omit some of them.
    if (known.contains(property) || property.startsWith("sasl.") || property.startsWith("ssl.")) {
      return Optional.empty();
    }
    return Optional.of("is not a Kafka client property; see the Kafka documentation");
  }

  public static boolean isSecret(String property) {
    return property.endsWith("password")
        || Set.of("sasl.jaas.config", "ssl.keystore.key").contains(property);
  }

  Map<String, Object> common() {
    Map<String, Object> properties = new HashMap<>(client);
    properties.put("bootstrap.servers", brokers);
    properties.putIfAbsent("client.id", "rulemaker-" + cluster + "-" + node);
    // TCP doubles its retransmission interval, which would double the length of a disturbance, so
    // a client replaces a connection that does not respond.
    long timeoutMs = requestTimeoutMs();
    properties.put("request.timeout.ms", String.valueOf(timeoutMs));
    properties.putIfAbsent("socket.connection.setup.timeout.ms", String.valueOf(timeoutMs));
    properties.putIfAbsent(
        "socket.connection.setup.timeout.max.ms",
        properties.get("socket.connection.setup.timeout.ms"));
    properties.putIfAbsent("reconnect.backoff.max.ms", "500");
    properties.putIfAbsent("retry.backoff.max.ms", "200");
    // Disable client metrics: nothing reads them, and each client registers a hundred or more.
    properties.putIfAbsent("metric.reporters", "");
    properties.putIfAbsent("enable.metrics.push", "false");
    return properties;
  }

  /**
   * Returns the clients' request timeout in ms. A change replaces the clients, so it is the same
   * for all usual loss detection times, up to 10 s.
   */
  long requestTimeoutMs() {
    return Math.max(MIN_REQUEST_TIMEOUT_MS, new LossDetection(lossDetectionMs).leaseMs());
  }

  /**
   * Returns the heartbeat interval in ms, which is longer for executors, because they are numerous,
   * if they still tolerate a disturbance. It has an upper limit, because other nodes may use a
   * shorter loss detection time.
   */
  int heartbeatMs() {
    return heartbeatMs(lossDetectionMs, executor);
  }

  /** Returns the interval between the heartbeats of a member or an executor, in ms. */
  public static int heartbeatMs(int lossDetectionMs, boolean executor) {
    int memberMs = Math.min(lossDetectionMs / 8, MAX_HEARTBEAT_MS);
    // A silence begins with the last heartbeat before the disturbance.
    long spareMs =
        silenceLimitMs(lossDetectionMs)
            - new LossDetection(lossDetectionMs).toleratedMs()
            - RECOVERY_MS;
    return executor && spareMs >= 2 * memberMs ? 2 * memberMs : memberMs;
  }

  /**
   * Returns how long a node or the brokers may be silent, in ms: the loss detection time, and one
   * lease in which the clients reconnect.
   */
  public static long silenceLimitMs(int lossDetectionMs) {
    return lossDetectionMs + new LossDetection(lossDetectionMs).leaseMs();
  }

  long silenceLimitMs() {
    return silenceLimitMs(lossDetectionMs);
  }

  /** Returns these settings with another loss detection time, in ms. */
  KafkaSettings withLossDetectionMs(int ms) {
    return new KafkaSettings(node, cluster, brokers, client, replication, key, ms, executor);
  }

  String prefix() {
    return "rulemaker." + cluster + ".";
  }

  String presenceTopic() {
    return prefix() + "presence";
  }

  String executorsTopic() {
    return prefix() + "executors";
  }

  String messagesTopic() {
    return prefix() + "messages";
  }

  /** Returns the topic that the leader writes in transactions. */
  String actionsTopic() {
    return prefix() + "orders";
  }

  /** Returns the transactional id with which this node checks that it may use transactions. */
  String nodeTransactionalId() {
    return prefix() + "member." + node;
  }

  /**
   * Returns the leader's transactional ID. Only the producer that initialized this ID most recently
   * can write with it.
   */
  String leaderTransactionalId() {
    return prefix() + "leader";
  }
}

package io.rulemaker.transport.integration;

import com.google.common.base.Splitter;
import io.rulemaker.cib.integration.Integration;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Consumes Kafka topics, and commits the offset of each message once it is handled. It uses the
 * client directly, because Camel's consumer does not report that it has lost the brokers.
 */
record KafkaReceiver(Integration integration, String group) implements Receiver {
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMillis(Protocol.CONNECT_TIMEOUT_MS);

  /** How long the partitions stay with a leader that has failed. */
  private static final int SESSION_TIMEOUT_MS = 10_000;

  @Override
  public void run(Listener listener) throws IntegrationException, InterruptedException {
    List<String> topics =
        Splitter.on(',').omitEmptyStrings().splitToList(integration.get("topic", ""));
    KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(properties(), new StringDeserializer(), new StringDeserializer());
    try {
      consumer.subscribe(topics);
      Set<TopicPartition> started = Set.of();
      while (true) {
        for (ConsumerRecord<String, String> each : consumer.poll(POLL_TIMEOUT)) {
          listener.connected();
          listener.received(Objects.requireNonNullElse(each.value(), ""));
          TopicPartition partition = new TopicPartition(each.topic(), each.partition());
          consumer.commitSync(Map.of(partition, new OffsetAndMetadata(each.offset() + 1)));
        }
        Set<TopicPartition> assigned = consumer.assignment();
        if (!assigned.equals(started)) {
          commitPositions(consumer, assigned);
          started = assigned;
        }
        // A poll returns normally while the brokers are down, so ask for something.
        if (assigned.isEmpty()) {
          requireTopics(consumer, topics);
        } else {
          consumer.endOffsets(assigned);
          listener.connected();
        }
      }
    } finally {
      boolean interrupted = Thread.interrupted(); // Leaving the group needs the network.
      consumer.close(CloseOptions.timeout(POLL_TIMEOUT));
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Without a committed offset, the next leader would skip what arrives before it subscribes. */
  private static void commitPositions(
      KafkaConsumer<String, String> consumer, Set<TopicPartition> partitions) {
    Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
    partitions.forEach(each -> positions.put(each, new OffsetAndMetadata(consumer.position(each))));
    consumer.commitSync(positions);
  }

  private static void requireTopics(KafkaConsumer<String, String> consumer, List<String> topics)
      throws IntegrationException {
    if (topics.stream().allMatch(topic -> consumer.partitionsFor(topic).isEmpty())) {
      throw new IntegrationException("the topic does not exist");
    }
    consumer.listTopics(); // The partitions may have come from the client's cache.
  }

  private Map<String, Object> properties() throws IntegrationException {
    Map<String, Object> properties = new HashMap<>();
    properties.put("bootstrap.servers", integration.get("brokers", ""));
    properties.put("group.id", group);
    properties.put("auto.offset.reset", "latest");
    properties.put("enable.auto.commit", false);
    properties.put("session.timeout.ms", SESSION_TIMEOUT_MS);
    properties.put("default.api.timeout.ms", (int) RESPONSE_TIMEOUT.toMillis());
    properties.putAll(KafkaProperties.of(integration));
    return properties;
  }
}

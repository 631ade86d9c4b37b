package io.rulemaker.transport.kafka;

import com.google.common.collect.Iterables;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Opens and closes the consumer and the producers of a {@link KafkaChannel}. */
final class KafkaClients {
  static final int BROKER_CONNECT_TIMEOUT_MS = 5_000;
  private static final String TOPICS_LOST =
      "have lost records or topics of this cluster, which the nodes create or repair";

  private final Supplier<KafkaSettings> currentSettings;
  private final RepeatedWarnings warnings;
  private volatile KafkaConsumer<byte[], byte[]> consumer;
  private PresencePolling polling;
  private PresencePublisher presencePublisher;
  private Producer<byte[], byte[]> plainProducer;
  private volatile MessageSender sender;
  private int messagePartitions;
  private long wallClockMs;

  /** The request timeout of the open clients, in ms. */
  private long requestTimeoutMs;

  /** Whether the topics are used without validating their settings; see {@link #partitions}. */
  private boolean skipValidation;

  KafkaClients(Supplier<KafkaSettings> currentSettings, RepeatedWarnings warnings) {
    this.currentSettings = currentSettings;
    this.warnings = warnings;
    this.skipValidation = currentSettings.get().executor();
  }

  /**
   * Opens all clients, or none if that fails.
   *
   * @param outranked receives the reason when the brokers reject this node as the leader
   */
  void connect(
      EncryptedRecordCodec records,
      Supplier<PresencePublisher> newPublisher,
      Consumer<String> outranked)
      throws LinkException, RetriableBrokerException {
    KafkaSettings settings = currentSettings.get();
    try {
      requestTimeoutMs = settings.requestTimeoutMs();
      TopicPartition presence = new TopicPartition(settings.presenceTopic(), 0);
      openConsumer(settings, records, presence);
      presencePublisher = newPublisher.get();
      presencePublisher.setReadOffset(consumer.position(presence));
      plainProducer = plainProducer(settings);
      sender = new MessageSender(currentSettings, outranked, records, plainProducer, warnings);
    } catch (KafkaException e) {
      reset();
      throw BrokerErrors.of(settings, e, AclOperation.READ);
    } catch (LinkException | RetriableBrokerException e) {
      disconnect();
      throw e;
    }
  }

  /** To limit the load on the brokers, an executor uses one producer for all its records. */
  private Producer<byte[], byte[]> plainProducer(KafkaSettings settings) {
    return settings.executor()
        ? presencePublisher.producer()
        : MessageSender.messageProducer(settings, Map.of());
  }

  /**
   * Applies a new loss detection time. An open client keeps its timeouts, so this may replace the
   * clients. The node stays present, keeps its leadership, and loses no message.
   */
  void apply(KafkaSettings settings) {
    presencePublisher.setSettings(settings);
    if (settings.requestTimeoutMs() == requestTimeoutMs) {
      return;
    }
    Map<TopicPartition, Long> positions = new HashMap<>();
    consumer.assignment().forEach(part -> positions.put(part, consumer.position(part)));
    KafkaConsumer<byte[], byte[]> previous = consumer;
    consumer = consumer(settings);
    previous.close(CloseOptions.timeout(Duration.ZERO));
    consumer.assign(positions.keySet());
    positions.forEach(consumer::seek);
    polling = polling(settings);
    requestTimeoutMs = settings.requestTimeoutMs();

    Producer<byte[], byte[]> heartbeats = presencePublisher.replaceProducer();
    if (!settings.executor()) { // An executor's may still have messages to write.
      heartbeats.close(Duration.ofMillis(settings.heartbeatMs()));
    }
    plainProducer = plainProducer(settings);
    sender.reopen(plainProducer);
  }

  private PresencePolling polling(KafkaSettings settings) {
    return settings.executor()
        ? new PresencePolling(
            consumer,
            new TopicPartition(settings.presenceTopic(), 0),
            () -> 2 * currentSettings.get().heartbeatMs())
        : new PresencePolling(
            consumer,
            new TopicPartition(settings.executorsTopic(), 0),
            () -> currentSettings.get().heartbeatMs() / 4);
  }

  private void openConsumer(
      KafkaSettings settings, EncryptedRecordCodec records, TopicPartition presence)
      throws LinkException, RetriableBrokerException {
    consumer = consumer(settings);
    messagePartitions = partitions(settings);
    records.setPartitions(messagePartitions);
    polling = polling(settings);
    List<TopicPartition> read = new ArrayList<>();
    read.add(presence);
    int own = records.partition(settings.node());
    read.add(new TopicPartition(settings.messagesTopic(), own));
    read.add(new TopicPartition(settings.actionsTopic(), own));
    if (!settings.executor()) {
      read.add(new TopicPartition(settings.executorsTopic(), 0));
    }
    consumer.assign(read);
    consumer.seekToEnd(read);
    // Fetch the start offsets now, so that records written before the first poll are not missed.
    read.forEach(part -> records.setStartOffset(part.topic(), consumer.position(part)));
  }

  boolean isConnected() {
    return consumer != null;
  }

  PresencePublisher presence() {
    return presencePublisher;
  }

  /** Returns the sender; null while disconnected. Any thread may call this method. */
  MessageSender sender() {
    return sender;
  }

  /**
   * Waits up to half a heartbeat interval for records.
   *
   * @throws RetriableBrokerException if a topic was deleted or replaced, or has lost records
   */
  ConsumerRecords<byte[], byte[]> poll() throws RetriableBrokerException {
    KafkaSettings settings = currentSettings.get();
    Duration timeout = Duration.ofMillis(settings.heartbeatMs() / 2);
    try {
      ConsumerRecords<byte[], byte[]> arrived = consumer.poll(presencePublisher.pollTimeout());
      if (hasBrokerTimestamps(arrived) && !arePartitionsMissing(settings, timeout)) {
        return arrived;
      }
    } catch (WakeupException e) {
      return ConsumerRecords.empty();
    } catch (OffsetOutOfRangeException e) {
      throw new RetriableBrokerException(settings, TOPICS_LOST, e);
    }
    throw new RetriableBrokerException(settings, TOPICS_LOST, null);
  }

  /**
   * Ends a poll if the system clock was set back. Kafka's consumer measures its timeout with that
   * clock, and would delay this node's heartbeats by the length of the step.
   */
  void wakeUpAfterClockStep() {
    long beforeMs = wallClockMs;
    wallClockMs = System.currentTimeMillis();
    KafkaConsumer<byte[], byte[]> open = consumer;
    if (wallClockMs < beforeMs && open != null) {
      open.wakeup();
    }
  }

  private static boolean hasBrokerTimestamps(ConsumerRecords<byte[], byte[]> arrived) {
    return Iterables.all(arrived, each -> each.timestampType() == TimestampType.LOG_APPEND_TIME);
  }

  /** Checks the consumer's cached metadata, which it refreshes when a read fails. */
  private boolean arePartitionsMissing(KafkaSettings settings, Duration timeout) {
    try {
      return consumer.assignment().stream()
          .map(TopicPartition::topic)
          .anyMatch(
              topic ->
                  consumer.partitionsFor(topic, timeout).size()
                      < KafkaTopics.usedPartitions(settings, topic, messagePartitions));
    } catch (TimeoutException | WakeupException e) {
      return false; // The brokers are unavailable, which the missing heartbeats show.
    }
  }

  /** Limits how often this node fetches the heartbeats of the other kind of node. */
  void afterPoll(ConsumerRecords<byte[], byte[]> arrived) {
    polling.afterPoll(arrived, System.nanoTime());
  }

  /** Closes all clients, and makes the next connection validate the topics. */
  void reset() {
    skipValidation = false;
    disconnect();
  }

  /**
   * Announces that this node leaves, and closes the clients.
   *
   * @param pollingEnded whether the consumer can be closed, which is not thread-safe
   */
  void leave(boolean pollingEnded) {
    closeSender();
    if (presencePublisher != null) {
      presencePublisher.leave();
    }
    if (consumer != null && pollingEnded) {
      consumer.close();
    }
  }

  /**
   * Checks the topics and returns the partition count of the message topic. Executors, of which
   * there may be hundreds, skip the full validation until a connection has failed.
   */
  private int partitions(KafkaSettings settings) throws LinkException, RetriableBrokerException {
    int found = 0;
    if (skipValidation) {
      new BrokerProbe(settings).checkTls();
      found = KafkaTopics.find(settings, consumer);
    }
    return found > 0 ? found : new KafkaTopics(settings, BROKER_CONNECT_TIMEOUT_MS).ensureTopics();
  }

  private void disconnect() {
    if (consumer != null) {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
      consumer = null;
    }
    closeSender();
    if (presencePublisher != null) {
      presencePublisher.close();
      presencePublisher = null;
    }
  }

  private void closeSender() {
    MessageSender open = sender;
    if (open != null) {
      sender = null;
      open.close();
      if (!currentSettings.get().executor()) {
        plainProducer.close(Duration.ofSeconds(1));
      }
    }
  }

  static KafkaConsumer<byte[], byte[]> consumer(KafkaSettings settings) {
    Map<String, Object> properties = settings.common();
    properties.put("isolation.level", "read_committed");
    properties.put("enable.auto.commit", "false");
    // Report an invalid offset, because it shows that the brokers have lost data.
    properties.put("auto.offset.reset", "none");
    // Auto-created topics would get the brokers' default settings.
    properties.put("allow.auto.create.topics", "false");
    properties.put("default.api.timeout.ms", String.valueOf(BROKER_CONNECT_TIMEOUT_MS));
    // Keep the default fetch.max.wait.ms, also on executors. After reconnecting, the first fetches
    // may omit a partition, whose records are delayed until those fetches end.
    return new KafkaConsumer<>(
        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }
}

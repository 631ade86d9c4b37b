package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Opens and closes the consumer and the producers of a {@link KafkaChannel}. */
final class KafkaClients {
  private static final int BROKER_CONNECT_TIMEOUT_MS = 5_000;

  private final Supplier<KafkaSettings> currentSettings;
  private final RepeatedWarnings warnings;
  private KafkaConsumer<byte[], byte[]> consumer;
  private PresencePolling polling;
  private PresencePublisher presencePublisher;
  private Producer<byte[], byte[]> plainProducer;
  private volatile MessageSender sender;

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
      TopicPartition presence = new TopicPartition(settings.presenceTopic(), 0);
      openConsumer(settings, records, presence);
      presencePublisher = newPublisher.get();
      presencePublisher.setReadOffset(consumer.position(presence));
      // To limit the load on the brokers, an executor uses one producer for heartbeats and
      // messages.
      plainProducer =
          settings.executor()
              ? presencePublisher.producer()
              : MessageSender.producer(settings, Map.of());
      sender = new MessageSender(currentSettings, outranked, records, plainProducer, warnings);
    } catch (KafkaException e) {
      disconnectAfterRejection();
      throw BrokerErrors.of(settings, e, AclOperation.READ);
    } catch (LinkException | RetriableBrokerException e) {
      disconnect();
      throw e;
    }
  }

  private void openConsumer(
      KafkaSettings settings, EncryptedRecordCodec records, TopicPartition presence)
      throws LinkException, RetriableBrokerException {
    consumer = consumer(settings);
    records.setPartitions(partitions(settings));
    polling =
        new PresencePolling(consumer, presence, () -> 2 * currentSettings.get().heartbeatMs());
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

  /** Waits up to half a heartbeat interval for records. */
  ConsumerRecords<byte[], byte[]> poll() {
    return consumer.poll(Duration.ofMillis(currentSettings.get().heartbeatMs() / 2));
  }

  /** Lets an executor limit how often it fetches presence records. */
  void afterPoll(ConsumerRecords<byte[], byte[]> arrived) {
    if (currentSettings.get().executor()) {
      polling.afterPoll(arrived, System.nanoTime());
    }
  }

  /** Closes all clients, and makes the next connection validate the topics. */
  void disconnectAfterRejection() {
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
   * there may be hundreds, skip the full validation unless the brokers have rejected a request from
   * this node.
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
      consumer.close();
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
    properties.put("auto.offset.reset", "latest");
    // Auto-created topics would get the brokers' default settings.
    properties.put("allow.auto.create.topics", "false");
    properties.put("default.api.timeout.ms", String.valueOf(BROKER_CONNECT_TIMEOUT_MS));
    return new KafkaConsumer<>(
        properties, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }
}

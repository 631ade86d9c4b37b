package io.rulemaker.transport.kafka;

import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Writes this node's heartbeats, and rejoins if the other nodes consider this node failed. A member
 * detects this by reading its own heartbeats from the presence topic. An executor does not read
 * executor heartbeats; it checks the gaps between the acknowledgements of its own writes.
 */
final class PresencePublisher implements AutoCloseable {
  private volatile KafkaSettings settings;
  private final String instance;
  private final EncryptedRecordCodec records;
  private final PresenceTracker members;
  private final PresenceTracker executors;
  private final RepeatedWarnings warnings;
  private final Runnable acknowledged;
  private volatile Producer<byte[], byte[]> producer;
  private long joinedNs;
  private long lastHeartbeatNs;
  private boolean joining;

  private volatile boolean rejected;
  private volatile boolean closed;
  private volatile long rank = -1;

  /** The offset up to which the presence topic was read. */
  private volatile long readOffset;

  /** The offset of the last record that this executor wrote. */
  private volatile long lastWrittenOffset;

  private long lastAckMs;

  /**
   * Creates the publisher and its producer.
   *
   * @param acknowledged called when the brokers acknowledge an executor's heartbeat
   */
  PresencePublisher(
      KafkaSettings settings,
      String instance,
      EncryptedRecordCodec records,
      PresenceTracker members,
      PresenceTracker executors,
      RepeatedWarnings warnings,
      Runnable acknowledged) {
    this.settings = settings;
    this.instance = instance;
    this.records = records;
    this.members = members;
    this.executors = executors;
    this.warnings = warnings;
    this.acknowledged = acknowledged;
    this.producer = newProducer();
  }

  private Producer<byte[], byte[]> newProducer() {
    return MessageSender.producer(
        settings, Map.of("max.block.ms", String.valueOf(settings.heartbeatMs())));
  }

  /** Continues with a producer that has the current timeouts, and returns the previous one. */
  Producer<byte[], byte[]> replaceProducer() {
    Producer<byte[], byte[]> previous = producer;
    producer = newProducer();
    return previous;
  }

  Producer<byte[], byte[]> producer() {
    return producer;
  }

  void setReadOffset(long offset) {
    readOffset = offset;
  }

  /** Joins the cluster as the newest member. */
  void join() {
    joining = true;
    joinedNs = System.nanoTime();
    lastHeartbeatNs = joinedNs;
    rank = -1;
    write(-1, false);
  }

  /** Returns whether the other nodes may not have read this node's join record yet. */
  boolean isJoining() {
    return joining;
  }

  /** Returns whether the other nodes consider this node present, judging by its own heartbeats. */
  boolean isPresent() {
    if (settings.executor()) {
      return rank >= 0;
    }
    return instance.equals(members.instance(settings.node()))
        && members.rank(settings.node()) >= 0
        && members.members().contains(settings.node());
  }

  /** Returns how long a read may block: half an interval, or until the next heartbeat is due. */
  Duration pollTimeout() {
    long intervalMs = settings.heartbeatMs();
    long dueInMs = intervalMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastHeartbeatNs);
    return Duration.ofMillis(dueInMs > 0 ? Math.min(dueInMs, intervalMs / 2) : intervalMs / 2);
  }

  /**
   * Writes a heartbeat when one is due, and rejoins if the other nodes consider this node failed.
   */
  void heartbeatIfDue(long now) {
    if (now - lastHeartbeatNs < TimeUnit.MILLISECONDS.toNanos(settings.heartbeatMs())) {
      return;
    }
    boolean waiting =
        joining && now - joinedNs < TimeUnit.MILLISECONDS.toNanos(settings.lossDetectionMs());
    if (isPresent()) {
      joining = false;
      lastHeartbeatNs = now;
      write(settings.executor() ? rank : members.rank(settings.node()), false);
    } else if (!waiting) {
      join();
    }
  }

  private void write(long ownRank, boolean leaving) {
    long after = settings.executor() && ownRank >= 0 ? lastWrittenOffset : readOffset;
    Map<String, String> duplicates = new HashMap<>();
    if (!settings.executor()) {
      duplicates.putAll(members.duplicates());
      duplicates.putAll(executors.duplicates());
    }
    Presence presence =
        new Presence(
            settings.node(), instance, ownRank, leaving, settings.executor(), after, duplicates);
    if (settings.executor()) {
      send(records.executorPresence(presence), metadata -> onAcknowledged(metadata, ownRank < 0));
      return;
    }
    sendStamped(records.presence(presence), members);
    if (executors.hasKnownNodes()) {
      // Also write to the executors' topic, so that its readers can distinguish failed executors
      // from a broker outage.
      sendStamped(records.executorPresence(presence), executors);
    }
  }

  private void sendStamped(ProducerRecord<byte[], byte[]> heartbeat, PresenceTracker topic) {
    send(
        EncryptedRecordCodec.stamped(heartbeat, topic.nextStampMs()), metadata -> rejected = false);
  }

  /** Writes a key announcement. It does not count as a heartbeat. */
  void announce(byte[] announcement) {
    send(records.announcement(announcement), metadata -> {});
  }

  private void send(ProducerRecord<byte[], byte[]> record, Consumer<RecordMetadata> onWritten) {
    try {
      producer.send(
          record,
          (metadata, failure) -> {
            if (failure != null) {
              logWriteFailure(failure);
            } else {
              onWritten.accept(metadata);
            }
          });
    } catch (KafkaException e) {
      logWriteFailure(e);
    }
  }

  /** Handles an acknowledged record; called in record order. */
  private void onAcknowledged(RecordMetadata metadata, boolean joins) {
    rejected = false;
    acknowledged.run();
    lastWrittenOffset = metadata.hasOffset() ? metadata.offset() : lastWrittenOffset;
    if (joins) {
      rank = metadata.hasOffset() ? metadata.offset() : -1;
    } else if (KafkaChannel.monotonicMs() - lastAckMs >= settings.silenceLimitMs()) {
      rank = -1; // The members have considered this executor lost in the meantime.
    }
    lastAckMs = KafkaChannel.monotonicMs();
  }

  /** Logs a rejected record. Unresponsive brokers are reported by {@link KafkaChannel} instead. */
  private void logWriteFailure(Exception failure) {
    // A broker failure can cause out-of-sequence errors, from which the producer recovers itself.
    boolean temporary =
        failure instanceof RetriableException || failure instanceof OutOfOrderSequenceException;
    if (!temporary && !closed) {
      if (BrokerErrors.isAuthFailure(failure)) {
        rejected = true;
      }
      warnings.warn(BrokerErrors.text(settings, failure, AclOperation.WRITE));
    }
  }

  /**
   * Returns whether the brokers denied access for a heartbeat. The producer may then need
   * replacing.
   */
  boolean isRejected() {
    return rejected;
  }

  /** Writes a leave record for this node and closes the producer. */
  void leave() {
    write(settings.executor() ? Math.max(0, rank) : members.rank(settings.node()), true);
    producer.close(Duration.ofSeconds(1));
  }

  @Override
  public void close() {
    closed = true;
    producer.close(Duration.ZERO);
  }

  /** Applies a new loss detection time, except to the open producer. */
  void setSettings(KafkaSettings changed) {
    settings = changed;
  }
}

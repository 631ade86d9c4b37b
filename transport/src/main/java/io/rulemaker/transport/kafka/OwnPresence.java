package io.rulemaker.transport.kafka;

import io.rulemaker.transport.kafka.Presences.Presence;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Writes this node's heartbeats, and detects that the others count it as lost: then it joins again.
 * A member reads the presence topic, as all others do. An executor, of which there are many, does
 * not read the heartbeats of other executors: it compares the times that the brokers gave to its
 * own records, and so notices its loss no later than the members do.
 */
final class OwnPresence implements AutoCloseable {
  private volatile KafkaSettings settings;
  private final String instance;
  private final SealedRecords records;
  private final Presences members;
  private final Presences executors;
  private final RepeatedWarnings warnings;
  private final Producer<byte[], byte[]> producer;
  private long joinedNs;
  private long beatNs;
  private boolean joining;

  private volatile boolean refused;
  private volatile boolean closed;
  private volatile long rank = -1;

  /** The offset up to which the presence topic was read. */
  private volatile long seen;

  /** The offset of the last record that this executor wrote. */
  private volatile long wrote;

  private volatile long answeredNs = System.nanoTime();
  private long answeredBrokerMs;

  OwnPresence(
      KafkaSettings settings,
      String instance,
      SealedRecords records,
      Presences members,
      Presences executors,
      RepeatedWarnings warnings) {
    this.settings = settings;
    this.instance = instance;
    this.records = records;
    this.members = members;
    this.executors = executors;
    this.warnings = warnings;
    this.producer =
        MessageSender.producer(
            settings, Map.of("max.block.ms", String.valueOf(settings.heartbeatMs())));
  }

  /** Returns the producer of the heartbeats. */
  Producer<byte[], byte[]> producer() {
    return producer;
  }

  /** Notes the offset up to which the presence topic was read. */
  void saw(long offset) {
    seen = offset;
  }

  /** Joins as the most junior member. */
  void join() {
    joining = true;
    joinedNs = System.nanoTime();
    beatNs = joinedNs;
    rank = -1;
    write(-1, false);
  }

  /** Returns whether the others may not have read the record yet with which this node joins. */
  boolean isJoining() {
    return joining;
  }

  /** Returns whether the others count this node as present, as far as it knows. */
  boolean isPresent() {
    if (settings.executor()) {
      return rank >= 0;
    }
    return instance.equals(members.instance(settings.node()))
        && members.members().contains(settings.node());
  }

  /** Returns when the brokers last confirmed a heartbeat, by {@link System#nanoTime}. */
  long answeredNs() {
    return answeredNs;
  }

  /** Writes a heartbeat when it is due, and joins again if the others count this node as lost. */
  void stay(long now) {
    if (now - beatNs < TimeUnit.MILLISECONDS.toNanos(settings.heartbeatMs())) {
      return;
    }
    boolean waiting =
        joining && now - joinedNs < TimeUnit.MILLISECONDS.toNanos(settings.lossDetectionMs());
    if (isPresent()) {
      joining = false;
      beatNs = now;
      write(settings.executor() ? rank : members.rank(settings.node()), false);
    } else if (!waiting) {
      join();
    }
  }

  private void write(long ownRank, boolean leaving) {
    long after = settings.executor() && ownRank >= 0 ? wrote : seen;
    Presence presence =
        new Presence(settings.node(), instance, ownRank, leaving, settings.executor(), after);
    if (settings.executor()) {
      write(records.attendance(presence), ownRank < 0);
      return;
    }
    write(records.presence(presence), false);
    if (executors.knowsAny()) {
      // shows that the brokers work while executors are silent
      write(records.attendance(presence), false);
    }
  }

  private void write(ProducerRecord<byte[], byte[]> record, boolean joins) {
    try {
      producer.send(
          record,
          (metadata, failure) -> {
            if (failure != null) {
              notWritten(failure);
              return;
            }
            refused = false;
            if (settings.executor()) {
              written(metadata, joins);
            }
          });
    } catch (KafkaException e) {
      notWritten(e);
    }
  }

  /** Handles a confirmed record; called in the order of records. */
  private void written(RecordMetadata metadata, boolean joins) {
    answeredNs = System.nanoTime();
    wrote = metadata.hasOffset() ? metadata.offset() : wrote;
    if (joins) {
      rank = metadata.hasOffset() ? metadata.offset() : -1;
    } else if (metadata.timestamp() - answeredBrokerMs >= settings.lossDetectionMs()) {
      rank = -1; // the members ignore this heartbeat, because it came too late
    }
    answeredBrokerMs = metadata.timestamp();
  }

  /** Logs a refused record. {@link KafkaChannel} reports brokers that do not answer. */
  private void notWritten(Exception failure) {
    // After the loss of a broker, records may be out of order: the producer recovers by itself.
    boolean passes =
        failure instanceof RetriableException || failure instanceof OutOfOrderSequenceException;
    if (!passes && !closed) {
      if (BrokerErrors.isRefusal(failure)) {
        refused = true;
      }
      warnings.say(BrokerErrors.text(settings, failure, AclOperation.WRITE));
    }
  }

  /** Returns whether the brokers refused a heartbeat; the producer may have to be made anew. */
  boolean isRefused() {
    return refused;
  }

  /** Writes that this node leaves. */
  void leave() {
    write(settings.executor() ? Math.max(0, rank) : members.rank(settings.node()), true);
    producer.close(Duration.ofSeconds(1));
  }

  @Override
  public void close() {
    closed = true;
    producer.close(Duration.ZERO);
  }

  /** Takes settings with another failure timeout. Open producers keep their request timeouts. */
  void use(KafkaSettings changed) {
    settings = changed;
  }
}

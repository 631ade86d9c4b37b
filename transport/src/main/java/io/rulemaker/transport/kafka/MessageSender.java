package io.rulemaker.transport.kafka;

import io.rulemaker.common.DaemonThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages in order on a dedicated thread. The leader writes in Kafka transactions under a
 * single cluster-wide transactional id: when a member takes over the id, the brokers reject further
 * writes by its previous holder. A paused leader that has not yet noticed its replacement therefore
 * reaches no node, and its local actions also wait for such a transaction to commit.
 *
 * <p>The leader writes to a separate topic, because consumers cannot read a partition past the
 * start of an open transaction. If all messages shared one topic and a leader or broker failed
 * during a transaction, the members could not read each other's messages or elect a leader until
 * the brokers aborted the transaction many seconds later. With two topics only the leader's
 * messages are blocked, and the next leader aborts the open transaction when it takes over the id.
 */
final class MessageSender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MessageSender.class);

  /** A task for the sender thread. Tasks are executed in order. */
  private sealed interface Task {
    /** Writes a message to each of several receivers. */
    record Write(Map<String, String> receivers, byte[] body, long atNs) implements Task {}

    /** Runs a local action, unless this member has lost its leadership. */
    record Confirm(Runnable act, long atNs) implements Task {}

    /** Sets whether this member is the leader. */
    record Lead(boolean leads) implements Task {}

    /** Stops the thread. */
    record Stop() implements Task {}
  }

  private volatile KafkaSettings settings;
  private final Consumer<String> outranked;
  private final EncryptedRecordCodec records;
  private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
  private final Producer<byte[], byte[]> plainProducer;
  private final RepeatedWarnings warnings;
  private final DaemonThread thread = new DaemonThread(this::run, "kafka-messages");
  private Producer<byte[], byte[]> leader;
  private boolean leads;

  /**
   * Creates the sender and starts its thread.
   *
   * @param outranked called if the brokers did not confirm a write made as leader
   * @param records seals the outgoing records
   * @param plainProducer the producer for writes not made as leader; not closed by this class
   * @param warnings logs requests that the brokers reject
   */
  MessageSender(
      KafkaSettings settings,
      Consumer<String> outranked,
      EncryptedRecordCodec records,
      Producer<byte[], byte[]> plainProducer,
      RepeatedWarnings warnings) {
    this.settings = settings;
    this.outranked = outranked;
    this.records = records;
    this.plainProducer = plainProducer;
    this.warnings = warnings;
    thread.start();
  }

  /**
   * Creates a producer that delivers each record once and in order, or drops it after the failure
   * timeout.
   */
  static Producer<byte[], byte[]> producer(KafkaSettings settings, Map<String, String> further) {
    Map<String, Object> properties = settings.common();
    properties.put("acks", "all");
    properties.put("enable.idempotence", "true");
    properties.put("linger.ms", "0");
    properties.put("max.request.size", String.valueOf(KafkaTopics.MAX_RECORD_BYTES));
    properties.put("max.block.ms", String.valueOf(settings.lossDetectionMs()));
    properties.put("request.timeout.ms", String.valueOf(settings.lossDetectionMs()));
    properties.put("delivery.timeout.ms", String.valueOf(settings.lossDetectionMs()));
    properties.putAll(further);
    return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /**
   * Sends a message. If this member is the leader, all receivers get it in one transaction.
   *
   * @param receivers the instance of each receiver, by name
   */
  void send(Map<String, String> receivers, byte[] body) {
    tasks.add(new Task.Write(receivers, body, System.nanoTime()));
  }

  /** Sets whether this member is the leader. */
  void lead(boolean isLeader) {
    tasks.add(new Task.Lead(isLeader));
  }

  /**
   * Runs an action. If this member is the leader, waits until the brokers have confirmed its
   * leadership.
   */
  void confirm(Runnable act) {
    tasks.add(new Task.Confirm(act, System.nanoTime()));
  }

  private void run() {
    try {
      List<Task> batch = new ArrayList<>();
      while (true) {
        batch.add(tasks.take());
        tasks.drainTo(batch);
        if (!perform(batch)) {
          discardLeaderProducer();
          return;
        }
        batch.clear();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Executes a batch, with one transaction for the tasks between two leadership changes. Returns
   * false after a stop task.
   */
  private boolean perform(List<Task> batch) {
    List<Task.Write> writes = new ArrayList<>();
    List<Runnable> acts = new ArrayList<>();
    for (Task task : batch) {
      if (task instanceof Task.Write write) {
        if (!isObsolete(write.atNs())) {
          writes.add(write);
        }
      } else if (task instanceof Task.Confirm confirm) {
        if (!isObsolete(confirm.atNs())) {
          acts.add(confirm.act());
        }
      } else {
        write(writes, acts);
        writes.clear();
        acts.clear();
        if (!(task instanceof Task.Lead change)) {
          return false;
        }
        change(change.leads());
      }
    }
    write(writes, acts);
    return true;
  }

  /**
   * Returns whether a task has expired while waiting for unavailable brokers. A leader whose
   * messages expire must step down on its own, since no other member would notify it.
   */
  private boolean isObsolete(long atNs) {
    boolean late = isStale(atNs);
    if (late && leader != null) {
      lost(new KafkaException("the messages expired in the send queue"));
    }
    return late;
  }

  private boolean isStale(long atNs) {
    return System.nanoTime() - atNs > TimeUnit.MILLISECONDS.toNanos(settings.lossDetectionMs());
  }

  private void change(boolean isLeader) {
    leads = isLeader;
    discardLeaderProducer();
    if (!isLeader) {
      return;
    }
    plainProducer.flush();
    try {
      leader =
          producer(
              settings,
              Map.of(
                  "transactional.id",
                  settings.leaderTransactionalId(),
                  "transaction.timeout.ms",
                  String.valueOf(2 * settings.lossDetectionMs())));
      leader.initTransactions();
    } catch (KafkaException e) {
      lost(e);
    }
  }

  private void write(List<Task.Write> writes, List<Runnable> acts) {
    if (writes.isEmpty() && acts.isEmpty()) {
      return;
    }
    try {
      if (leads && leader == null) {
        return; // This member has lost its leadership but has not stepped down yet.
      }
      if (!leads) {
        forEach(
            writes,
            (to, instance, body) ->
                plainProducer.send(records.message(to, instance, body), this::done));
        acts.forEach(Runnable::run);
        return;
      }
      long startNs = System.nanoTime();
      leader.beginTransaction();
      forEach(writes, (to, instance, body) -> leader.send(records.order(to, instance, body)));
      if (!acts.isEmpty()) {
        leader.send(records.proof());
      }
      leader.commitTransaction();
      if (isStale(startNs)) {
        lost(new KafkaException("the brokers did not acknowledge in time"));
        return;
      }
      acts.forEach(Runnable::run);
    } catch (KafkaException e) {
      lost(e);
    } catch (RuntimeException e) {
      LOG.error("Unexpected error while sending messages", e);
      lost(new KafkaException("an internal error occurred", e));
    }
  }

  /** Writes one message to one receiver. */
  @FunctionalInterface
  private interface RecordWriter {
    void write(String to, String toInstance, byte[] body);
  }

  private static void forEach(List<Task.Write> writes, RecordWriter writer) {
    for (Task.Write write : writes) {
      write.receivers().forEach((to, instance) -> writer.write(to, instance, write.body()));
    }
  }

  private void done(Object metadata, Exception failure) {
    if (failure == null) {
      return;
    }
    if (BrokerErrors.isAuthFailure(failure)) {
      warnings.warn(BrokerErrors.text(settings, failure, AclOperation.WRITE));
    } else {
      LOG.debug("Failed to deliver a message: {}", failure.getMessage());
    }
  }

  /**
   * Handles a failed write. Losing messages is acceptable, but a leader whose write is unconfirmed
   * steps down.
   */
  private void lost(KafkaException e) {
    if (leader == null) {
      LOG.debug("Failed to deliver messages: {}", e.getMessage());
      return;
    }
    discardLeaderProducer();
    outranked.accept(
        e instanceof ProducerFencedException || e instanceof InvalidProducerEpochException
            ? "the brokers fenced its producer because another member is the leader"
            : BrokerErrors.isAuthFailure(e)
                ? BrokerErrors.text(settings, e, AclOperation.WRITE)
                : "the brokers did not acknowledge its messages: " + e.getMessage());
  }

  private void discardLeaderProducer() {
    if (leader != null) {
      leader.close(Duration.ZERO);
      leader = null;
    }
  }

  @Override
  public void close() {
    tasks.add(new Task.Stop());
    thread.await(settings.lossDetectionMs());
    thread.interrupt();
  }

  /**
   * Applies settings with a different failure timeout. Open producers keep their request timeouts.
   */
  void use(KafkaSettings changed) {
    settings = changed;
  }
}

package io.rulemaker.transport.kafka;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages in order on a dedicated thread. The leader writes in Kafka transactions under a
 * single cluster-wide transactional id: when a member takes over the id, the brokers reject further
 * writes by its previous holder. A paused leader that has not yet noticed its replacement therefore
 * cannot send messages to any node. Local actions that can affect a service are blocked too,
 * because they wait for a transaction to commit.
 *
 * <p>The leader writes to a separate topic, because consumers cannot read a partition past the
 * start of an open transaction. If all messages shared one topic and a leader or broker failed
 * during a transaction, the members could not read each other's messages or elect a leader until
 * the brokers aborted the transaction many seconds later. With two topics only the leader's
 * messages are blocked, and the next leader aborts the open transaction when it takes over the id.
 */
final class MessageSender implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MessageSender.class);

  /** How long a producer retries at least, in ms. */
  private static final long MIN_DELIVERY_TIMEOUT_MS = 30_000;

  /** Kafka's default for {@code transaction.max.timeout.ms}. */
  private static final long MAX_TRANSACTION_TIMEOUT_MS = 900_000;

  /** How long a call to a producer blocks before the sender checks whether its task has expired. */
  private static final long MAX_BLOCK_MS = 1_000;

  /** Lets a member write a large configuration with few requests. */
  private static final int BATCH_BYTES = 128 << 10;

  /** A task for the sender thread. Tasks are executed in order. */
  private sealed interface Task {
    /** Writes a message to each of several receivers. */
    record Write(Map<String, String> receivers, byte[] body, long atNs) implements Task {}

    /** Runs a local action, unless this member has lost its leadership. */
    record Confirm(Runnable action, long atNs) implements Task {}

    record Lead(boolean leads) implements Task {}

    /** Continues with another plain producer, and renews the leader's. */
    record Reopen(Producer<byte[], byte[]> plainProducer) implements Task {}

    record Stop() implements Task {}
  }

  private final Supplier<KafkaSettings> settings;
  private final Consumer<String> outranked;
  private final EncryptedRecordCodec records;
  private final BlockingQueue<Task> tasks = new LinkedBlockingQueue<>();
  private final RepeatedWarnings warnings;
  private final DaemonThread thread = new DaemonThread(this::run, "kafka-messages").vital();
  private final Deque<Future<?>> unacknowledged = new ArrayDeque<>();
  private final AtomicBoolean repairing = new AtomicBoolean();
  private Producer<byte[], byte[]> plainProducer;
  private Producer<byte[], byte[]> leaderProducer;
  private boolean leads;

  /**
   * Creates the sender and starts its thread.
   *
   * @param settings returns the current settings; open producers keep their timeouts until {@link
   *     #reopen}
   * @param outranked called if this member cannot write as leader, or the brokers did not confirm
   *     such a write
   * @param plainProducer the producer for writes not made as leader; closed here only if it is
   *     replaced
   */
  MessageSender(
      Supplier<KafkaSettings> settings,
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

  /** Creates a producer that delivers records once and in order, across reconnections. */
  static Producer<byte[], byte[]> producer(KafkaSettings settings, Map<String, String> overrides) {
    Map<String, Object> properties = settings.common();
    properties.put("acks", "all");
    properties.put("enable.idempotence", "true");
    properties.put("linger.ms", "0");
    if (!settings.executor()) {
      properties.putIfAbsent("batch.size", String.valueOf(BATCH_BYTES));
    }
    properties.put("max.block.ms", String.valueOf(MAX_BLOCK_MS));
    properties.put("delivery.timeout.ms", String.valueOf(deliveryTimeoutMs(settings)));
    properties.putAll(overrides);
    return new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
  }

  /**
   * Creates a member's producer for messages. It sends one request at a time: if the brokers reject
   * its first batch as too large, they accept the next one, and never the parts of the first.
   */
  static Producer<byte[], byte[]> messageProducer(
      KafkaSettings settings, Map<String, String> overrides) {
    Map<String, String> properties = new HashMap<>(overrides);
    properties.put("max.in.flight.requests.per.connection", "1");
    return producer(settings, properties);
  }

  private static long deliveryTimeoutMs(KafkaSettings settings) {
    return Math.max(MIN_DELIVERY_TIMEOUT_MS, settings.silenceLimitMs());
  }

  /**
   * Queues a message for the receivers, which map node names to instance IDs. The leader writes all
   * copies in one transaction.
   */
  void send(Map<String, String> receivers, byte[] body) {
    tasks.add(new Task.Write(receivers, body, System.nanoTime()));
  }

  /** Switches to producers with the current timeouts, once the queued messages are written. */
  void reopen(Producer<byte[], byte[]> replacement) {
    tasks.add(new Task.Reopen(replacement));
  }

  void lead(boolean isLeader) {
    tasks.add(new Task.Lead(isLeader));
  }

  /**
   * Queues an action. On the leader, it runs only after the brokers confirm that this node is still
   * the leader.
   */
  void confirm(Runnable action) {
    tasks.add(new Task.Confirm(action, System.nanoTime()));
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
   * Executes a batch of tasks. Consecutive writes and actions share one transaction if this member
   * is the leader. Returns false if the batch contains a stop task.
   */
  private boolean perform(List<Task> batch) {
    List<Task.Write> writes = new ArrayList<>();
    List<Runnable> actions = new ArrayList<>();
    for (Task task : batch) {
      if (task instanceof Task.Write write) {
        if (!isObsolete(write.atNs())) {
          writes.add(write);
        }
      } else if (task instanceof Task.Confirm confirm) {
        if (!isObsolete(confirm.atNs())) {
          actions.add(confirm.action());
        }
      } else {
        write(writes, actions);
        writes.clear();
        actions.clear();
        if (task instanceof Task.Lead change) {
          setLeader(change.leads());
        } else if (task instanceof Task.Reopen reopen) {
          replaceProducers(reopen.plainProducer());
        } else {
          return false;
        }
      }
    }
    write(writes, actions);
    return true;
  }

  /**
   * Returns whether a task expired while the brokers were unavailable. An expired task also makes a
   * leader step down, because it may have been replaced without being notified.
   */
  private boolean isObsolete(long atNs) {
    boolean late = isStale(atNs);
    if (late && leaderProducer != null) {
      onWriteFailure(new KafkaException("the messages expired in the send queue"));
    }
    return late;
  }

  private boolean isStale(long atNs) {
    return remainingNs(atNs) < 0;
  }

  private long remainingNs(long atNs) {
    return atNs
        + TimeUnit.MILLISECONDS.toNanos(settings.get().silenceLimitMs())
        - System.nanoTime();
  }

  /** Repeats a call to a producer while it times out, until a task of the given age expires. */
  private void await(long atNs, Runnable call) {
    while (true) {
      try {
        call.run();
        return;
      } catch (TimeoutException e) {
        if (isStale(atNs)) {
          throw e;
        }
      }
    }
  }

  /**
   * Waits until each sent record is acknowledged or has failed. Unlike a producer's flush, it has a
   * timeout. A failure in a transaction is reported by the commit.
   */
  private void awaitAcknowledgements(long startNs) {
    while (!unacknowledged.isEmpty()) {
      try {
        unacknowledged.remove().get(remainingNs(startNs), TimeUnit.NANOSECONDS);
      } catch (ExecutionException | java.util.concurrent.TimeoutException e) {
        LOG.debug("A message was not acknowledged: {}", e.toString());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void replaceProducers(Producer<byte[], byte[]> replacement) {
    awaitAcknowledgements(System.nanoTime());
    plainProducer.close(Duration.ZERO);
    plainProducer = replacement;
    if (leads) {
      // A deposed leader must not take the transactional ID back, so the brokers confirm it first.
      write(List.of(), List.of(() -> setLeader(true)));
    }
  }

  private void setLeader(boolean isLeader) {
    leads = isLeader;
    discardLeaderProducer();
    if (!isLeader) {
      return;
    }
    awaitAcknowledgements(System.nanoTime()); // Earlier messages precede the leader's.
    String id = settings.get().leaderTransactionalId();
    String timeoutMs =
        String.valueOf(Math.min(2 * deliveryTimeoutMs(settings.get()), MAX_TRANSACTION_TIMEOUT_MS));
    try {
      leaderProducer =
          messageProducer(
              settings.get(), Map.of("transactional.id", id, "transaction.timeout.ms", timeoutMs));
    } catch (KafkaException e) {
      outranked.accept(
          "it cannot create a Kafka producer. "
              + BrokerErrors.text(settings.get(), e, AclOperation.WRITE));
      return;
    }
    try {
      await(System.nanoTime(), leaderProducer::initTransactions);
    } catch (KafkaException e) {
      onWriteFailure(e);
    }
  }

  private void write(List<Task.Write> writes, List<Runnable> actions) {
    if (writes.isEmpty() && actions.isEmpty()) {
      return;
    }
    try {
      if (leads && leaderProducer == null) {
        return; // This member has lost its leadership but has not stepped down yet.
      }
      if (!leads) {
        writes.forEach(this::produce);
        actions.forEach(Runnable::run);
        return;
      }
      long startNs = System.nanoTime();
      leaderProducer.beginTransaction();
      writes.forEach(this::produce);
      if (!actions.isEmpty()) {
        produce(records.leadershipCheck(), startNs);
      }
      // The client checks for unsent records before it looks for a commit request. If both arrive
      // in between, it commits first, and the brokers reject the empty transaction.
      awaitAcknowledgements(startNs);
      await(startNs, leaderProducer::commitTransaction);
      if (isStale(startNs)) {
        onWriteFailure(new KafkaException("the brokers did not acknowledge in time"));
        return;
      }
      actions.forEach(Runnable::run);
    } catch (KafkaException e) {
      onWriteFailure(e);
    } catch (RuntimeException e) {
      LOG.error(
          "Internal error while sending {} message(s) to Kafka; they may be lost",
          writes.size(),
          e);
      onWriteFailure(new KafkaException("an internal error occurred", e));
    }
  }

  private void produce(Task.Write write) {
    List<byte[]> parts = MessageParts.split(write.body());
    for (Map.Entry<String, String> to : write.receivers().entrySet()) {
      try {
        for (byte[] part : parts) {
          Optional<ProducerRecord<byte[], byte[]>> record =
              leads
                  ? records.action(to.getKey(), to.getValue(), part)
                  : records.message(to.getKey(), to.getValue(), part);
          record.ifPresent(it -> produce(it, write.atNs()));
        }
      } catch (TimeoutException e) {
        if (leads) {
          throw e;
        }
        onCompletion(null, e);
      }
    }
  }

  private void produce(ProducerRecord<byte[], byte[]> record, long atNs) {
    Producer<byte[], byte[]> producer = leads ? leaderProducer : plainProducer;
    // A producer that has lost all connections discards its metadata, and would drop the record.
    await(atNs, () -> producer.partitionsFor(record.topic()));

    while (!unacknowledged.isEmpty() && unacknowledged.peek().isDone()) {
      unacknowledged.remove();
    }
    unacknowledged.add(producer.send(record, this::onCompletion));
  }

  private void onCompletion(Object metadata, Exception failure) {
    if (failure == null) {
      return;
    }
    boolean tooLarge = failure instanceof RecordTooLargeException;
    if (tooLarge || BrokerErrors.isAuthFailure(failure)) {
      warnings.warn(BrokerErrors.text(settings.get(), failure, AclOperation.WRITE));
    } else {
      LOG.debug("Dropped a message that the brokers did not acknowledge: {}", failure.getMessage());
    }
    if (tooLarge && !repairing.getAndSet(true)) {
      ElasticPool.shared().execute(this::repairTopics);
    }
  }

  /** Restores the record limit. The node stays connected, because heartbeats still fit. */
  private void repairTopics() {
    try {
      new KafkaTopics(settings.get(), KafkaClients.BROKER_CONNECT_TIMEOUT_MS).ensureTopics();
    } catch (LinkException | RetriableBrokerException e) {
      warnings.warn("Cannot repair the topics: {}", e.getMessage());
    } finally {
      repairing.set(false);
    }
  }

  /** Handles a failed write. A follower drops the messages; a leader also steps down. */
  private void onWriteFailure(KafkaException e) {
    if (leaderProducer == null) {
      LOG.debug("Dropped messages that could not be written to Kafka: {}", e.getMessage());
      return;
    }
    discardLeaderProducer();
    outranked.accept(
        e instanceof ProducerFencedException || e instanceof InvalidProducerEpochException
            ? "the brokers fenced its producer because another member is the leader"
            : BrokerErrors.isAuthFailure(e)
                ? BrokerErrors.text(settings.get(), e, AclOperation.WRITE)
                : "the brokers did not acknowledge its messages: " + e.getMessage());
  }

  private void discardLeaderProducer() {
    if (leaderProducer != null) {
      leaderProducer.close(Duration.ZERO);
      leaderProducer = null;
    }
  }

  @Override
  public void close() {
    tasks.add(new Task.Stop());
    thread.await(settings.get().lossDetectionMs());
    thread.interrupt();
  }
}

package io.rulemaker.transport.kafka;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.identity.KeyExchange;
import io.rulemaker.transport.identity.MessageAuthenticator;
import io.rulemaker.transport.identity.NodeIdentity;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects members through Kafka brokers. A single thread reads presence records and messages,
 * writes heartbeats and reports views. A member that stops receiving records considers itself
 * isolated. If the other members consider this member failed, it loses any leadership and rejoins
 * as the newest member.
 */
public final class KafkaChannel implements MemberChannel {
  private static final Logger LOG = LoggerFactory.getLogger(KafkaChannel.class);
  private static final int BROKER_CONNECT_TIMEOUT_MS = 5_000;
  private static final long MAX_BACKOFF_MS = 30_000;

  private volatile KafkaSettings settings;
  private final String instance = UUID.randomUUID().toString();
  private final PresenceTracker presenceTracker;
  private final PresenceTracker executors;
  private final RepeatedWarnings warnings = new RepeatedWarnings(LOG);
  private final DaemonThread thread = new DaemonThread(this::run, "kafka-members");
  private Consumer<Arrival> arrivalListener;
  private EncryptedRecordCodec records;
  private KeyExchange keys;

  /** The key announcement that this channel's thread must write next; null if there is none. */
  private final AtomicReference<byte[]> announcement = new AtomicReference<>();

  private KafkaConsumer<byte[], byte[]> consumer;
  private PresencePolling polling;
  private PresencePublisher presencePublisher;
  private Producer<byte[], byte[]> plainProducer;
  private volatile MessageSender sender;
  private volatile boolean closing;
  private volatile ClusterView view = new ClusterView(0, List.of());
  private volatile Map<String, String> instances = Map.of();

  private long openedNs;
  private long lastReceivedNs;
  private long backoffMs;

  /**
   * Whether the brokers have denied access to this node after it had connected. The other nodes may
   * then be reconnecting too.
   */
  private boolean previouslyConnected;

  /** Whether the topics are used without validating their settings; see {@link #partitions}. */
  private boolean skipValidation;

  public KafkaChannel(KafkaSettings settings) {
    this.settings = settings;
    this.presenceTracker = new PresenceTracker(settings.lossDetectionMs());
    this.executors = new PresenceTracker(settings.lossDetectionMs());
    this.skipValidation = settings.executor();
  }

  @Override
  public void open(Consumer<Arrival> arrivalListener) throws LinkException {
    this.arrivalListener = arrivalListener;
    NodeIdentity identity = NodeIdentity.open(settings.key(), settings.node());
    keys = new KeyExchange(identity, new MessageAuthenticator(identity));
    RecordCipher cipher = new RecordCipher(identity, settings.cluster());
    cipher.warmUp();
    records = new EncryptedRecordCodec(settings, instance, cipher);
    // The first signature check is slow. After joining, it would delay this node's heartbeats.
    keys.receive(settings.node(), keys.announcement());
    try {
      connect();
    } catch (RetriableBrokerException e) {
      handleBrokersUnavailable(e);
    } catch (LinkException e) {
      close();
      throw e;
    }
    thread.start();
    keys.start(announcement::set, () -> {}, () -> arrivalListener.accept(new Arrival.Removed()));
  }

  private void connect() throws LinkException, RetriableBrokerException {
    try {
      consumer = consumer(settings);
      records.setPartitions(partitions());
      TopicPartition presence = new TopicPartition(settings.presenceTopic(), 0);
      polling = new PresencePolling(consumer, presence, () -> 2 * settings.heartbeatMs());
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
      presencePublisher =
          new PresencePublisher(settings, instance, records, presenceTracker, executors, warnings);
      presencePublisher.setReadOffset(consumer.position(presence));
      // To limit the load on the brokers, an executor uses one producer for heartbeats and
      // messages.
      plainProducer =
          settings.executor()
              ? presencePublisher.producer()
              : MessageSender.producer(settings, Map.of());
      sender = new MessageSender(() -> settings, this::outranked, records, plainProducer, warnings);
    } catch (KafkaException e) {
      skipValidation = false;
      disconnect();
      throw BrokerErrors.of(settings, e, AclOperation.READ);
    } catch (LinkException | RetriableBrokerException e) {
      disconnect();
      throw e;
    }
    presencePublisher.announce(keys.announcement());
    openedNs = System.nanoTime();
    lastReceivedNs = openedNs;
    backoffMs = 0;
    presencePublisher.join();
  }

  /**
   * Checks the topics and returns the partition count of the message topic. Executors, of which
   * there may be hundreds, skip the full validation unless the brokers have rejected a request from
   * this node.
   */
  private int partitions() throws LinkException, RetriableBrokerException {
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
      if (!settings.executor()) {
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

  private void run() {
    while (!closing) {
      try {
        if (consumer == null) {
          backOff();
          connect();
        }
        applySettings();
        read();
        long now = System.nanoTime();
        Optional.ofNullable(announcement.getAndSet(null)).ifPresent(presencePublisher::announce);
        presencePublisher.heartbeatIfDue(now);
        checkView(now);
        if (presencePublisher.isRejected()) {
          disconnectIfRejected();
        } else {
          backoffMs = 0;
        }
      } catch (RetriableBrokerException e) {
        handleBrokersUnavailable(e);
      } catch (LinkException e) {
        LOG.error("Cannot connect to Kafka: {}; retrying", e.getMessage());
        reportView(List.of(settings.node()), true);
      } catch (KafkaException e) {
        warnings.warn(BrokerErrors.text(settings, e, AclOperation.READ));
        checkView(System.nanoTime());
        if (!BrokerErrors.isAuthFailure(e) || !disconnectIfRejected()) {
          backOff();
        }
      } catch (RuntimeException e) {
        // Keep this thread alive; otherwise the node would stop receiving messages.
        LOG.error(
            "Internal error while exchanging records with brokers '{}'; retrying",
            settings.brokers(),
            e);
        backOff();
      }
    }
  }

  /**
   * Handles a denial of access by the brokers. If this node is isolated, disconnects and returns
   * true. The Kafka clients may never recover from a denial, so reconnecting replaces them. It also
   * reports any missing permissions.
   */
  private boolean disconnectIfRejected() {
    if (view.cutOff()) {
      disconnect();
      previouslyConnected = true;
      skipValidation = false;
    }
    return view.cutOff();
  }

  @Override
  public void setFailureTimeout(int ms) {
    settings = settings.withFailureTimeoutMs(Math.max(ms, KafkaSettings.MIN_FAILURE_TIMEOUT_MS));
  }

  /** Passes a changed failure timeout to the presence trackers and the heartbeat publisher. */
  private void applySettings() {
    KafkaSettings current = settings;
    presenceTracker.setFailureTimeoutMs(current.lossDetectionMs());
    executors.setFailureTimeoutMs(current.lossDetectionMs());
    presencePublisher.setSettings(current);
  }

  private void read() {
    var arrived = consumer.poll(Duration.ofMillis(settings.heartbeatMs() / 2));
    for (ConsumerRecord<byte[], byte[]> record : arrived) {
      read(record);
      // A slow batch must not delay heartbeats. Rejoining waits until the whole batch is read.
      if (presencePublisher.isPresent()) {
        presencePublisher.heartbeatIfDue(System.nanoTime());
      }
    }
    if (settings.executor()) {
      polling.afterPoll(arrived, System.nanoTime());
    }
  }

  private void read(ConsumerRecord<byte[], byte[]> record) {
    Optional<String> announcer = EncryptedRecordCodec.announcer(record);
    if (announcer.isPresent()) {
      keys.receive(announcer.get(), record.value());
    } else if (record.topic().equals(settings.messagesTopic())) {
      records.message(record).ifPresent(arrivalListener);
    } else if (record.topic().equals(settings.actionsTopic())) {
      records.action(record).ifPresent(arrivalListener);
    } else if (record.topic().equals(settings.presenceTopic())) {
      presencePublisher.setReadOffset(record.offset());
      checked(records.presence(record)).ifPresent(presence -> onMemberPresence(presence, record));
    } else {
      checked(records.executorPresence(record))
          .ifPresent(presence -> onExecutorPresence(presence, record));
    }
  }

  /**
   * Announces this node's keys to a node that is joining. A member also answers a rejected
   * heartbeat, because its sender may have outdated keys or may have been removed.
   */
  private Optional<Presence> checked(Optional<Presence> heartbeat) {
    if (heartbeat.map(presence -> presence.rank() < 0).orElse(!settings.executor())) {
      keys.requestAnnouncement();
    }
    return heartbeat;
  }

  private void onMemberPresence(Presence presence, ConsumerRecord<?, ?> record) {
    presenceTracker.recordPresence(presence, record.offset(), record.timestamp());
    lastReceivedNs = System.nanoTime();
  }

  private void onExecutorPresence(Presence presence, ConsumerRecord<?, ?> record) {
    if (presence.executor()) {
      executors.recordPresence(presence, record.offset(), record.timestamp());
    } else {
      executors.tick(record.timestamp());
    }
  }

  /** Logs why the brokers cannot be used yet, and reports this node as isolated. */
  private void handleBrokersUnavailable(RetriableBrokerException e) {
    warnings.warn("Cannot connect to Kafka: {}; retrying", e.getMessage());
    reportView(List.of(settings.node()), true);
  }

  private void outranked(String reason) {
    arrivalListener.accept(new Arrival.Outranked(reason));
  }

  private void checkView(long now) {
    // After connecting, wait for the other members' heartbeats; otherwise each member would see
    // only itself. Wait longer after a rejection by the brokers, because the other members may
    // still be backing off.
    int graceMs = previouslyConnected ? 2 * settings.lossDetectionMs() : 3 * settings.heartbeatMs();
    if (now - openedNs < nanos(graceMs)) {
      return;
    }
    long lastAckNs = settings.executor() ? presencePublisher.lastAckNs() : lastReceivedNs;
    if (now - Math.max(lastReceivedNs, lastAckNs) > nanos(settings.lossDetectionMs())) {
      reportView(List.of(settings.node()), true);
    } else if (presencePublisher.isPresent()) {
      reportView(present(), false);
    } else if (!settings.executor()
        && !presencePublisher.isJoining()
        && view.members().size() > 1) {
      outranked("its heartbeats timed out, so the other members consider it lost");
    }
  }

  /**
   * Returns the names of the present nodes: members in join order, then executors sorted by name.
   * On an executor, the list omits all other executors.
   */
  private List<String> present() {
    List<String> all = new ArrayList<>(presenceTracker.members());
    List<String> others = settings.executor() ? List.of(settings.node()) : executors.members();
    others.stream().filter(name -> !all.contains(name)).sorted().forEach(all::add);
    return all;
  }

  private static long nanos(int ms) {
    return TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private String instanceOf(String member) {
    if (member.equals(settings.node())) {
      return instance;
    }
    String known = presenceTracker.instance(member);
    return known != null ? known : executors.instance(member);
  }

  /** Reports a view. If a node has restarted, a view without that node is reported first. */
  private void reportView(List<String> members, boolean cutOff) {
    List<String> unchanged = new ArrayList<>(members);
    unchanged.removeIf(
        name -> instances.containsKey(name) && !instances.get(name).equals(instanceOf(name)));
    if (!unchanged.equals(members)) {
      publishView(unchanged, cutOff);
    }
    publishView(members, cutOff);
  }

  private void publishView(List<String> members, boolean cutOff) {
    Map<String, String> current = new HashMap<>();
    members.forEach(member -> current.put(member, instanceOf(member)));
    instances = Map.copyOf(current);
    if (members.equals(view.members()) && cutOff == view.cutOff()) {
      return;
    }
    if (cutOff && !view.cutOff()) {
      LOG.warn(
          "Disconnected from brokers '{}': resources keep running, but no decisions are made;"
              + " no-quorum-policy applies in {} ms. Reconnecting",
          settings.brokers(),
          2L * settings.lossDetectionMs());
    } else if (!cutOff && view.cutOff()) {
      LOG.info("Connection to brokers '{}' restored", settings.brokers());
    }
    view = new ClusterView(view.number() + 1, members, cutOff);
    arrivalListener.accept(new Arrival.View(view));
  }

  @Override
  public synchronized void send(String member, byte[] body) {
    MessageSender open = sender;
    Map<String, String> receivers = new LinkedHashMap<>();
    for (String to : view.members()) {
      if (member != null && !member.equals(to)) {
        continue;
      }
      String toInstance = instances.get(to);
      if (to.equals(settings.node())) {
        arrivalListener.accept(new Arrival.Bytes(to, body));
      } else if (toInstance != null) {
        receivers.put(to, toInstance);
      }
    }
    if (open != null && !receivers.isEmpty()) {
      open.send(receivers, body);
    }
  }

  @Override
  public void lead(boolean leads) {
    MessageSender open = sender;
    if (open != null) {
      open.lead(leads);
    }
  }

  @Override
  public void confirm(Runnable action) {
    MessageSender open = sender;
    if (open != null) {
      open.confirm(action);
    }
  }

  /**
   * Sleeps with exponential backoff. The delay is capped at 30 s, or at the failure timeout if
   * other members may be waiting for this node to reconnect.
   */
  private void backOff() {
    long longestMs = previouslyConnected ? settings.lossDetectionMs() : MAX_BACKOFF_MS;
    backoffMs = Math.min(longestMs, Math.max(settings.heartbeatMs(), 2 * backoffMs));
    long untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoffMs);
    try {
      while (!closing && System.nanoTime() < untilNs) {
        Thread.sleep(Math.min(100, backoffMs));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closing = true;
    if (keys != null) {
      keys.close();
    }
    thread.await(settings.lossDetectionMs());
    closeSender();
    if (presencePublisher != null) {
      presencePublisher.leave();
    }
    if (consumer != null && !thread.isAlive()) {
      consumer.close();
    }
  }
}

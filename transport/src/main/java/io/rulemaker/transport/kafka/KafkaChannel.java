package io.rulemaker.transport.kafka;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.MemberChannel;
import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.identity.KeyExchange;
import io.rulemaker.transport.identity.MessageAuthenticator;
import io.rulemaker.transport.identity.NodeIdentity;
import io.rulemaker.transport.kafka.BrokerErrors.RetriableBrokerException;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.acl.AclOperation;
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
  private static final long MAX_BACKOFF_MS = 30_000;

  /**
   * How long this node may hear nothing before it replaces its clients. A Kafka client ignores
   * brokers whose metadata is older than its own, as after they were restored from a snapshot.
   */
  private static final int MAX_SILENCE_MS = 60_000;

  private volatile KafkaSettings settings;
  private final String instance;
  private final RepeatedWarnings warnings = new RepeatedWarnings(LOG);
  private final MessageParts messageParts = new MessageParts(warnings);
  private final MessageParts actionParts = new MessageParts(warnings);
  private final KafkaViewTracker views;
  private final KafkaClients clients;
  private final DaemonThread thread = new DaemonThread(this::run, "kafka-members").vital();
  private final BrokerSilence silence = new BrokerSilence(KafkaChannel::monotonicMs);
  private final SilenceDiagnosis diagnosis = new SilenceDiagnosis();
  private Consumer<Arrival> arrivalListener;
  private EncryptedRecordCodec records;
  private NodeIdentity identity;
  private KeyExchange keys;
  private KeyRejections rejections;
  private long forgottenNs = System.nanoTime();

  /** The key announcement that this channel's thread must write next; null if there is none. */
  private final AtomicReference<byte[]> announcement = new AtomicReference<>();

  private volatile boolean closing;
  private long openedNs;
  private long backoffMs;

  /** Whether the brokers have denied access to a node that has never been connected. */
  private boolean deniedAtStartup;

  public KafkaChannel(KafkaSettings settings) {
    this.settings = settings;
    this.instance = InstanceNames.next(settings.key());
    this.views =
        new KafkaViewTracker(
            () -> this.settings, instance, arrival -> arrivalListener.accept(arrival));
    this.clients = new KafkaClients(() -> this.settings, warnings);
  }

  static long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public void open(Consumer<Arrival> arrivalListener) throws LinkException {
    this.arrivalListener = arrivalListener;
    identity = NodeIdentity.open(settings.key(), settings.node());
    keys = new KeyExchange(identity, new MessageAuthenticator(identity));
    RecordCipher cipher = new RecordCipher(identity, settings.cluster());
    cipher.warmUp();
    records = new EncryptedRecordCodec(settings, instance, cipher);
    rejections = new KeyRejections(identity, KafkaChannel::monotonicMs);
    records.setRejectionListener(rejections::reject);
    try {
      connect();
    } catch (RetriableBrokerException e) {
      handleBrokersUnavailable(e);
    } catch (LinkException e) {
      close();
      throw e;
    }
    thread.start();
    new DaemonThread(this::detectStalls, "kafka-stalls").vital().start();
    keys.start(announcement::set, () -> {}, () -> arrivalListener.accept(new Arrival.Removed()));
  }

  private void connect() throws LinkException, RetriableBrokerException {
    clients.connect(
        records,
        () ->
            new PresencePublisher(
                settings,
                instance,
                records,
                views.members(),
                views.executors(),
                warnings,
                this::onBrokersHeard),
        this::outranked);
    if (keys.hasKeysToAnnounce()) {
      clients.presence().announce(keys.announcement());
    }
    views.members().resume();
    views.executors().resume();
    deniedAtStartup = false;
    openedNs = System.nanoTime();
    silence.restart();
    backoffMs = 0;
    clients.presence().join();
  }

  /** Runs on its own thread, because the clients block while the brokers are unavailable. */
  private void detectStalls() {
    while (!closing) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(BrokerSilence.TICK_MS));
      silence.tick();
      clients.wakeUpAfterClockStep();
    }
  }

  private void run() {
    while (!closing) {
      try {
        if (!clients.isConnected()) {
          backOff();
          connect();
        }
        applySettings();
        read();
        long now = System.nanoTime();
        Optional.ofNullable(announcement.getAndSet(null)).ifPresent(clients.presence()::announce);
        clients.presence().heartbeatIfDue(now);
        checkView(now);
        forgetRemovedNodes(now);
        if (clients.presence().isRejected()) {
          disconnectIfRejected();
        } else if (views.view().cutOff() && silence.ms() > MAX_SILENCE_MS) {
          clients.reset();
        } else {
          backoffMs = 0;
        }
      } catch (RetriableBrokerException e) {
        handleBrokersUnavailable(e);
      } catch (LinkException e) {
        LOG.error("Cannot connect to Kafka: {}; retrying", e.getMessage());
        views.reportIsolated(e.getMessage());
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
    if (views.view().cutOff()) {
      clients.reset();
    }
    return views.view().cutOff();
  }

  @Override
  public void setLossDetection(int ms) {
    settings = settings.withLossDetectionMs(Math.max(ms, KafkaSettings.MIN_LOSS_DETECTION_MS));
  }

  /** Passes a changed loss detection time to the presence trackers and the clients. */
  private void applySettings() {
    KafkaSettings current = settings;
    views.setLossDetectionMs(current.lossDetectionMs());
    clients.apply(current);
  }

  private void read() throws RetriableBrokerException {
    var arrived = clients.poll();
    for (ConsumerRecord<byte[], byte[]> record : arrived) {
      read(record);
      // A slow batch must not delay heartbeats. Rejoining waits until the whole batch is read.
      if (clients.presence().isPresent()) {
        clients.presence().heartbeatIfDue(System.nanoTime());
      }
    }
    clients.afterPoll(arrived);
  }

  private void read(ConsumerRecord<byte[], byte[]> record) {
    Optional<String> announcer = EncryptedRecordCodec.announcer(record);
    if (announcer.isPresent()) {
      keys.receive(announcer.get(), record.value());
    } else if (record.topic().equals(settings.messagesTopic())) {
      records
          .message(record)
          .filter(any -> !views.isFromRival(record))
          .ifPresent(part -> onPart(messageParts, part));
    } else if (record.topic().equals(settings.actionsTopic())) {
      records
          .action(record)
          .filter(any -> !views.isFromRival(record))
          .ifPresent(part -> onPart(actionParts, part));
    } else if (record.topic().equals(settings.presenceTopic())) {
      clients.presence().setReadOffset(record.offset());
      checked(records.presence(record)).ifPresent(presence -> onMemberPresence(presence, record));
    } else {
      checked(records.executorPresence(record))
          .ifPresent(presence -> views.onExecutorPresence(presence, record));
    }
  }

  private void onPart(MessageParts topic, Arrival.Bytes part) {
    boolean member = identity.isMember(part.sender());
    topic
        .join(part, member ? MAX_MESSAGE_BYTES : MAX_EXECUTOR_MESSAGE_BYTES)
        .ifPresent(arrivalListener);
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
    views.onMemberPresence(presence, record);
    onBrokersHeard();
  }

  /** Called when the brokers deliver a member's heartbeat or acknowledge this executor's. */
  private void onBrokersHeard() {
    silence
        .end(settings.lossDetectionMs())
        .filter(miss -> !views.view().cutOff())
        .ifPresent(miss -> arrivalListener.accept(new Arrival.NearlyLost(miss)));
  }

  /** Logs why the brokers cannot be used, reports this node as isolated, and disconnects. */
  private void handleBrokersUnavailable(RetriableBrokerException e) {
    warnings.warn("Cannot connect to Kafka: {}; retrying", e.getMessage());
    views.reportIsolated(e.getMessage());
    deniedAtStartup = openedNs == 0 && BrokerErrors.isAuthFailure(e);
    clients.reset();
  }

  private void outranked(String reason) {
    arrivalListener.accept(new Arrival.Outranked(reason));
  }

  private void forgetRemovedNodes(long now) {
    if (now - forgottenNs > TimeUnit.MINUTES.toNanos(1)) {
      forgottenNs = now;
      Predicate<String> revoked =
          node -> identity.list().find(node).filter(key -> !key.isValid()).isPresent();
      views.forget(revoked);
      records.forget(revoked);
    }
  }

  private void checkView(long now) {
    // After connecting, wait for the other members' heartbeats; otherwise each member would see
    // only itself.
    if (now - openedNs < TimeUnit.MILLISECONDS.toNanos(3L * settings.heartbeatMs())) {
      return;
    }
    if (silence.ms() > settings.silenceLimitMs()) {
      if (identity.isOutdated()) { // It rejects its own heartbeats, whatever the brokers do.
        views.reportIsolated(rejections.links(List.of(), settings));
      } else {
        views.reportIsolated(diagnosis.latest(settings));
      }
      return;
    }
    diagnosis.reset();
    if (clients.presence().isPresent()) {
      views.reportPresent(rejections.links(views.view().members(), settings));
      return;
    }
    if (identity.isOutdated()) {
      views.reportLinks(rejections.links(List.of(), settings));
    }
    if (!settings.executor()
        && !clients.presence().isJoining()
        && views.view().members().size() > 1) {
      outranked("its heartbeats timed out, so the other members consider it lost");
    }
  }

  @Override
  public synchronized void send(String member, byte[] body) {
    MessageSender open = clients.sender();
    Map<String, String> receivers = new LinkedHashMap<>();
    for (String to : member == null ? views.view().members() : List.of(member)) {
      String toInstance = views.instanceInView(to);
      if (toInstance != null && to.equals(settings.node())) {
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
    MessageSender open = clients.sender();
    if (open != null) {
      open.lead(leads);
    }
  }

  @Override
  public boolean fencesLeaders() {
    return true;
  }

  @Override
  public void confirm(Runnable action) {
    MessageSender open = clients.sender();
    if (open != null) {
      open.confirm(action);
    }
  }

  /**
   * Sleeps with exponential backoff. The delay is capped at the loss detection time, because the
   * other nodes wait only briefly for this one after an outage, or at 30 s if access was never
   * granted.
   */
  private void backOff() {
    long longestMs = deniedAtStartup ? MAX_BACKOFF_MS : settings.lossDetectionMs();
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
    clients.leave(!thread.isAlive());
  }
}

package io.rulemaker.transport.kafka;

import static com.google.common.primitives.Bytes.concat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.primitives.Longs;
import io.rulemaker.transport.MemberChannel.Arrival;
import io.rulemaker.transport.identity.PublicNodeKey;
import io.rulemaker.transport.kafka.HeartbeatChain.Link;
import io.rulemaker.transport.kafka.PresenceTracker.Presence;
import io.rulemaker.transport.kafka.RecordCipher.Label;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encodes and decodes encrypted Kafka records, whose headers name the sender and receiver in clear
 * text. Ignores records that were not written by a node of the cluster, are addressed to another
 * node or to an earlier instance of this node, or were already read.
 */
final class EncryptedRecordCodec {
  private static final Logger LOG = LoggerFactory.getLogger(EncryptedRecordCodec.class);
  private static final String PRESENCE = "presence";
  private static final String EXECUTOR_PRESENCE = "attendance";
  private static final String MESSAGE = "message";
  private static final String ACTION = "order";
  private static final String KEYS = "keys-of";
  private static final String STAMP = "stamp";
  private static final String FORMAT = "5";
  private static final ObjectMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private final KafkaSettings settings;
  private final String instance;
  private final byte[] node;
  private final byte[] instanceBytes;
  private final RecordCipher cipher;
  private final HeartbeatChain chain = new HeartbeatChain();
  private final RepeatedWarnings warnings = new RepeatedWarnings(LOG);

  /**
   * The highest sequence number read so far, by record type, sender and sender instance. The sender
   * is part of the key, because a node can specify any instance ID.
   */
  private final Map<List<String>, Long> highestNumbers = new HashMap<>();

  /** The offset at which reading began, by topic. */
  private final Map<String, Long> startOffsets = new HashMap<>();

  /** The latest heartbeat of each member. */
  private final Map<String, Link> heartbeats = new HashMap<>();

  private Consumer<String> rejectionListener = sender -> {};
  private long heartbeatsWritten;
  private volatile int partitions = 1;

  EncryptedRecordCodec(KafkaSettings settings, String instance, RecordCipher cipher) {
    this.settings = settings;
    this.instance = instance;
    this.node = settings.node().getBytes(StandardCharsets.UTF_8);
    this.instanceBytes = instance.getBytes(StandardCharsets.UTF_8);
    this.cipher = cipher;
  }

  /** Sets the receiver of the names in the member heartbeats that fail authentication. */
  void setRejectionListener(Consumer<String> listener) {
    rejectionListener = listener;
  }

  void setPartitions(int partitions) {
    this.partitions = partitions;
  }

  /**
   * Sets the offset at which this node starts reading a topic. A replayed copy of an older record
   * is rejected based on this offset, and a copy of a newer record based on its sequence number. If
   * called again, keeps the lower offset, because the offsets of a recreated topic restart at 0.
   */
  void setStartOffset(String topic, long offset) {
    startOffsets.merge(topic, offset, Math::min);
  }

  /** Keeps the sequence numbers of removed nodes, because their keys can be enrolled again. */
  void forget(Predicate<String> removed) {
    heartbeats.keySet().removeIf(removed);
  }

  /** Returns a node's partition, which it may share with other nodes. */
  int partition(String node) {
    return Math.floorMod(node.hashCode(), partitions);
  }

  /** Creates a heartbeat record for the presence topic. */
  synchronized ProducerRecord<byte[], byte[]> presence(Presence presence) {
    Label label = new Label(PRESENCE, settings.node(), instance, "", "", ++heartbeatsWritten);
    byte[] body = concat(bytes(presence), chain.nextToken(presence));
    return record(settings.presenceTopic(), 0, label, cipher.sign(label, body));
  }

  /** Creates a heartbeat record for the executors' topic. */
  ProducerRecord<byte[], byte[]> executorPresence(Presence presence) {
    Label label = nextLabel(EXECUTOR_PRESENCE, "", "");
    return record(
        settings.executorsTopic(), 0, label, cipher.tagForMembers(label, bytes(presence)));
  }

  /**
   * Adds the stamp of a {@link TopicClock} to a heartbeat. A {@link HeartbeatChain} cannot
   * authenticate it, but it counts only in the first copy of an authentic heartbeat.
   */
  static ProducerRecord<byte[], byte[]> stamped(
      ProducerRecord<byte[], byte[]> heartbeat, long stampMs) {
    put(heartbeat, STAMP, String.valueOf(stampMs));
    return heartbeat;
  }

  static long stampMs(ConsumerRecord<?, ?> heartbeat) {
    return Objects.requireNonNullElse(Longs.tryParse(header(heartbeat, STAMP)), 0L);
  }

  private byte[] bytes(Presence presence) {
    try {
      return JSON.writeValueAsBytes(presence);
    } catch (IOException e) {
      throw new IllegalStateException("cannot serialize record: " + presence, e);
    }
  }

  /** Creates a record for a key announcement, which is already signed. */
  ProducerRecord<byte[], byte[]> announcement(byte[] signed) {
    String topic = settings.executor() ? settings.executorsTopic() : settings.presenceTopic();
    ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, 0, node, signed);
    put(record, "format", FORMAT);
    put(record, KEYS, settings.node());
    return record;
  }

  /** Returns the node that claims to have written a key announcement; empty for other records. */
  static Optional<String> announcer(ConsumerRecord<byte[], byte[]> record) {
    return Optional.of(header(record, KEYS))
        .filter(it -> !it.isEmpty() && record.value() != null && hasKnownFormat(record));
  }

  private static boolean hasKnownFormat(ConsumerRecord<byte[], byte[]> record) {
    return header(record, "format").equals(FORMAT);
  }

  /**
   * Creates a message record; empty if the receiver's key is revoked. Call from one thread, so that
   * sequence numbers increase in send order.
   */
  Optional<ProducerRecord<byte[], byte[]>> message(String to, String toInstance, byte[] body) {
    return encrypted(settings.messagesTopic(), nextLabel(MESSAGE, to, toInstance), body);
  }

  /** Creates a message record for the leader to write in a transaction. */
  Optional<ProducerRecord<byte[], byte[]>> action(String to, String toInstance, byte[] body) {
    return encrypted(settings.actionsTopic(), nextLabel(ACTION, to, toInstance), body);
  }

  /** Creates an empty record whose commit confirms that this member is still the leader. */
  ProducerRecord<byte[], byte[]> leadershipCheck() {
    return new ProducerRecord<>(
        settings.actionsTopic(), partition(settings.node()), null, new byte[0]);
  }

  private Label nextLabel(String kind, String to, String toInstance) {
    return new Label(kind, settings.node(), instance, to, toInstance, cipher.nextNumber());
  }

  private Optional<ProducerRecord<byte[], byte[]>> encrypted(
      String topic, Label label, byte[] body) {
    return cipher
        .encrypt(label, body)
        .map(value -> record(topic, partition(label.to()), label, value));
  }

  private ProducerRecord<byte[], byte[]> record(
      String topic, int partition, Label label, byte[] value) {
    ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(topic, partition, node, value);
    put(record, "format", FORMAT);
    put(record, "from", label.from());
    put(record, "from-instance", label.fromInstance());
    put(record, "to", label.to());
    put(record, "to-instance", label.toInstance());
    put(record, "number", String.valueOf(label.number()));
    return record;
  }

  /** Returns the body of a record; empty unless it was written by the sender named in its label. */
  private Optional<byte[]> authenticate(Label label, byte[] value) {
    if (value == null || !label.isWellFormed()) {
      return Optional.empty();
    }
    return switch (label.kind()) {
      case PRESENCE -> cipher.verify(label, value).map(HeartbeatChain::withoutToken);
      case EXECUTOR_PRESENCE -> cipher.verifyTag(label, value);
      default -> cipher.decrypt(label, value);
    };
  }

  private static void put(ProducerRecord<byte[], byte[]> record, String name, String value) {
    record.headers().add(name, value.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the heartbeat in a record of the presence topic, if a member wrote it. */
  Optional<Presence> presence(ConsumerRecord<byte[], byte[]> record) {
    setStartOffset(record.topic(), record.offset());
    Label label = label(record, PRESENCE);
    PublicNodeKey key = cipher.claimedKey(label, record.value()).orElse(null);
    byte[] token = key == null ? null : HeartbeatChain.tokenOf(record.value());
    Optional<Presence> presence =
        Optional.ofNullable(heartbeats.get(label.from()))
            .filter(previous -> previous.isFollowedBy(key, label, token) && isNew(label))
            .map(Link::presence)
            .or(() -> presence(record, label));
    presence.ifPresent(state -> heartbeats.put(label.from(), new Link(key, label, token, state)));
    return presence;
  }

  /** Returns the heartbeat in a record of the executors' topic, if a cluster node wrote it. */
  Optional<Presence> executorPresence(ConsumerRecord<byte[], byte[]> record) {
    setStartOffset(record.topic(), record.offset());
    // An executor that posed as a member could advance the clock until the others appear lost.
    return presence(record, label(record, EXECUTOR_PRESENCE))
        .filter(presence -> presence.executor() || cipher.isMember(presence.node()));
  }

  private Optional<Presence> presence(ConsumerRecord<byte[], byte[]> record, Label label) {
    try {
      Optional<byte[]> body = open(record, label);
      if (body.isPresent()) {
        Presence presence = JSON.readValue(body.get(), Presence.class);
        if (presence != null && label.from().equals(presence.node()) && isFresh(presence)) {
          return Optional.of(presence);
        }
      }
    } catch (IOException e) {
      warnings.warn(
          "Ignoring a malformed heartbeat from node '{}': {}", label.from(), e.getMessage());
    }
    return Optional.empty();
  }

  /** Returns whether the record was written after this node began reading the topic. */
  private boolean isFresh(Presence presence) {
    boolean joined = presence.executor() && presence.rank() >= 0;
    String topic = joined ? settings.executorsTopic() : settings.presenceTopic();
    return presence.after() >= startOffsets.getOrDefault(topic, 0L);
  }

  /** Returns the message in a record, if a cluster node sent it to this node. */
  Optional<Arrival.Bytes> message(ConsumerRecord<byte[], byte[]> record) {
    return message(record, MESSAGE);
  }

  /** Returns the message that the leader wrote in a transaction. */
  Optional<Arrival.Bytes> action(ConsumerRecord<byte[], byte[]> record) {
    return message(record, ACTION);
  }

  private Optional<Arrival.Bytes> message(ConsumerRecord<byte[], byte[]> record, String kind) {
    if (!isAddressedToSelf(record)) {
      return Optional.empty();
    }
    Label label = label(record, kind);
    return open(record, label).map(body -> new Arrival.Bytes(label.from(), body));
  }

  /**
   * Returns whether a record is addressed to this node's instance. Checked before decryption,
   * because most records in a partition shared by hundreds of nodes are for other nodes.
   */
  private boolean isAddressedToSelf(ConsumerRecord<byte[], byte[]> record) {
    return has(record, "to", node) && has(record, "to-instance", instanceBytes);
  }

  private static boolean has(ConsumerRecord<byte[], byte[]> record, String name, byte[] value) {
    Header header = record.headers().lastHeader(name);
    return header != null && Arrays.equals(header.value(), value);
  }

  private Optional<byte[]> open(ConsumerRecord<byte[], byte[]> record, Label label) {
    if (!hasKnownFormat(record)) {
      warnings.warn(
          "Ignoring a record in topic '{}' with format '{}', because this version reads"
              + " format '{}'; upgrade this node, or restrict write access to the topic",
          record.topic(),
          printable(header(record, "format")),
          FORMAT);
      return Optional.empty();
    }
    Optional<byte[]> body = authenticate(label, record.value());
    if (body.isEmpty()) {
      if (label.kind().equals(PRESENCE)) {
        rejectionListener.accept(label.from());
      }
      warnings.warn(
          "Ignoring a record from '{}' in topic '{}' that is not authenticated with an enrolled key;"
              + " see 'rulemaker cluster keys list', or restrict write access to the topic",
          printable(label.from()),
          record.topic());
      return Optional.empty();
    }
    return isNew(label) ? body : Optional.empty();
  }

  /** Records the number of an authentic record. Returns false for a duplicate or a replay. */
  private boolean isNew(Label label) {
    List<String> sender = List.of(label.kind(), label.from(), label.fromInstance());
    if (label.number() <= highestNumbers.getOrDefault(sender, 0L)) {
      return false;
    }
    highestNumbers.put(sender, label.number());
    return true;
  }

  private static Label label(ConsumerRecord<byte[], byte[]> record, String kind) {
    String number = header(record, "number");
    return new Label(
        kind,
        header(record, "from"),
        header(record, "from-instance"),
        header(record, "to"),
        header(record, "to-instance"),
        number.matches("\\d{1,18}") ? Long.parseLong(number) : 0);
  }

  static String header(ConsumerRecord<?, ?> record, String name) {
    Header header = record.headers().lastHeader(name);
    return header == null || header.value() == null
        ? ""
        : new String(header.value(), StandardCharsets.UTF_8);
  }

  /** Sanitizes a header value for logging, because an unauthenticated writer may have set it. */
  static String printable(String text) {
    String safe = text.replaceAll("[^A-Za-z0-9._-]", "?");
    return safe.substring(0, Math.min(safe.length(), 63));
  }
}

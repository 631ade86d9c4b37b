package io.rulemaker.transport;

import io.rulemaker.cib.Limit;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage.ForwardResponse;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Traffic;
import io.rulemaker.transport.MemberChannel.Arrival;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjIntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts messages to and from the bytes on the bus: one byte for the {@link Traffic} class, so
 * that the receiver can choose a route before it decodes anything, and then the {@link WireFormat}
 * after {@link Compression}. A bulk {@link ForwardResponse} is sent as its ID and its reply, so
 * that equal replies are encoded once. Thread-safe.
 */
final class BusCodec {
  private static final Logger LOG = LoggerFactory.getLogger(BusCodec.class);

  /** The traffic classes, indexed by their value on the wire. */
  private static final List<Traffic> CLASSES =
      List.of(Traffic.CONTROL, Traffic.ORDERED, Traffic.SNAPSHOT, Traffic.BULK);

  /** The first byte of a bulk response, which the eight bytes of its ID follow. */
  private static final byte RESPONSE = 4;

  /** After an election, all followers request the same checkpoint of the CIB within this time. */
  private static final long REPLY_RETENTION_NS = TimeUnit.SECONDS.toNanos(10);

  private final String node;
  private final ObjIntConsumer<Message> observer;
  private final WireFormat wire = new WireFormat();
  private final AtomicLong sent = new AtomicLong();
  private final Set<String> newerSenders = ConcurrentHashMap.newKeySet();

  /** The last message of each type, because a leader sends the same one to each follower. */
  private final Map<Class<?>, Outgoing> latest = new ConcurrentHashMap<>();

  /**
   * The last page of the recording that had a checkpoint; null if there is none or it has expired.
   */
  private volatile EncodedReply lastPage;

  private record EncodedReply(Reply reply, byte[] bytes, long atNs) {}

  /** A message that is encoded once, by the first thread that transmits it. */
  final class Outgoing {
    final Traffic traffic;
    final Message message;
    private byte[] bytes;

    private Outgoing(Message message) {
      this.message = message;
      this.traffic = Traffic.of(message);
    }

    synchronized byte[] bytes() {
      if (bytes == null) {
        bytes =
            traffic == Traffic.BULK && message instanceof ForwardResponse response
                ? encodeResponse(response)
                : withClass(traffic, encode(message));
      }
      return bytes;
    }
  }

  /**
   * A received message.
   *
   * @param message null if it is unreadable or has an unknown type
   * @param bytes its size after decompression
   */
  record Incoming(String sender, Message message, int bytes) {}

  /** Creates a codec that reports each message that it encodes, with its uncompressed size. */
  BusCodec(String node, ObjIntConsumer<Message> observer) {
    this.node = node;
    this.observer = observer;
  }

  private static byte[] withClass(Traffic traffic, byte[] content) {
    return ByteBuffer.allocate(1 + content.length)
        .put((byte) CLASSES.indexOf(traffic))
        .put(content)
        .array();
  }

  private byte[] encodeResponse(ForwardResponse response) {
    EncodedReply last = lastPage;
    byte[] reply =
        last != null && last.reply().equals(response.reply())
            ? last.bytes()
            : encode(response.reply());
    return ByteBuffer.allocate(1 + Long.BYTES + reply.length)
        .put(RESPONSE)
        .putLong(response.id())
        .put(reply)
        .array();
  }

  private byte[] encode(Message message) {
    byte[] json = wire.write(new Envelope(node, sent.incrementAndGet(), message));
    observer.accept(message, json.length);
    byte[] compressed = Compression.compress(json);
    if (message instanceof Reply.Recorded page
        && page.lines().stream().anyMatch(Recording.SegmentBegun.class::isInstance)) {
      lastPage = new EncodedReply(page, compressed, System.nanoTime());
    }
    return compressed;
  }

  Outgoing prepare(Message message) {
    EncodedReply page = lastPage;
    if (page != null && System.nanoTime() - page.atNs() > REPLY_RETENTION_NS) {
      lastPage = null;
    }
    Outgoing next = new Outgoing(message);
    return next.traffic == Traffic.BULK // Such a message has one receiver, so do not retain it.
        ? next
        : latest.merge(
            message.getClass(), next, (last, any) -> last.message == message ? last : next);
  }

  /** Returns the class that the sender has given a message; an unknown one keeps its order. */
  static Traffic trafficOf(byte[] body) {
    int index = body.length == 0 ? -1 : body[0];
    if (index == RESPONSE) {
      return Traffic.BULK;
    }
    return index >= 0 && index < CLASSES.size() ? CLASSES.get(index) : Traffic.SNAPSHOT;
  }

  /** Decodes a member's message, and logs any failure. */
  Incoming decode(Arrival.Bytes arrival) {
    return decode(arrival, /* trusted= */ true);
  }

  /** Like {@link #decode(Arrival.Bytes)}, but with a lower size limit, and without documents. */
  Incoming decodeFromExecutor(Arrival.Bytes arrival) {
    return decode(arrival, /* trusted= */ false);
  }

  private Incoming decode(Arrival.Bytes arrival, boolean trusted) {
    Limit limit = trusted ? Limit.MESSAGE : Limit.EXECUTOR_MESSAGE;
    String sender = arrival.sender();
    ByteBuffer body = ByteBuffer.wrap(arrival.body());
    try {
      Long id = body.get() == RESPONSE ? body.getLong() : null;
      byte[] content = Arrays.copyOfRange(body.array(), body.position(), body.limit());
      byte[] json = Compression.decompress(content, limit);
      Optional<Envelope> envelope = trusted ? wire.read(json) : wire.readWithoutDocuments(json);
      Message message = envelope.map(Envelope::message).orElse(null);
      if (id != null && message instanceof Reply reply) {
        message = new ForwardResponse(id, reply);
      }
      if (message == null && newerSenders.add(sender)) {
        LOG.warn(
            "Ignoring messages of unknown types from member '{}', which runs a newer version."
                + " Upgrade this node too",
            sender);
      }
      return new Incoming(sender, message, json.length);
    } catch (WireFormat.WireException
        | IOException
        | BufferUnderflowException
        | StackOverflowError e) {
      String reason =
          Objects.requireNonNullElse(e.getMessage(), "it is truncated or nested too deeply");
      LOG.error("Dropped an unreadable message from node '{}': {}", sender, reason);
      return new Incoming(sender, null, limit.max());
    }
  }
}

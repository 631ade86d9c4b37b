package io.rulemaker.transport.kafka;

import io.rulemaker.transport.MemberChannel.Arrival;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Splits messages into parts that fit the lowest supported record limit, and joins the parts that
 * arrive in one topic. A producer combines records into batches, and splits a batch that the
 * brokers reject as too large, so no node needs to know the actual limit.
 */
final class MessageParts {
  /** The lowest supported {@code max.message.bytes}. */
  static final int MIN_RECORD_LIMIT = 16 << 10;

  /** Leaves room for the headers and the sender's key renewals. */
  private static final int PART_BYTES = MIN_RECORD_LIMIT / 2;

  /** A part begins with the random ID and the length of its message. */
  private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

  private record Incomplete(long id, ByteArrayOutputStream bytes) {}

  /** The message that each sender is writing. */
  private final Map<String, Incomplete> incomplete = new HashMap<>();

  private final RepeatedWarnings warnings;

  MessageParts(RepeatedWarnings warnings) {
    this.warnings = warnings;
  }

  static List<byte[]> split(byte[] message) {
    long id = ThreadLocalRandom.current().nextLong();
    List<byte[]> parts = new ArrayList<>();
    for (int offset = 0; offset == 0 || offset < message.length; offset += PART_BYTES) {
      int length = Math.min(PART_BYTES, message.length - offset);
      ByteBuffer part = ByteBuffer.allocate(HEADER_BYTES + length);
      parts.add(part.putLong(id).putInt(message.length).put(message, offset, length).array());
    }
    return parts;
  }

  /**
   * Returns the message that a part completes. Parts may be lost, but must not be repeated or
   * reordered, which {@link EncryptedRecordCodec} ensures.
   *
   * @param maxBytes the length above which a message is dropped
   */
  Optional<Arrival.Bytes> join(Arrival.Bytes part, int maxBytes) {
    ByteBuffer in = ByteBuffer.wrap(part.body());
    if (in.remaining() < HEADER_BYTES) {
      return Optional.empty();
    }
    long id = in.getLong();
    int length = in.getInt();
    Incomplete message = incomplete.remove(part.sender());
    if (length > maxBytes) {
      warnings.warn(
          "Dropped a message from '{}': it exceeds {} MiB", part.sender(), maxBytes >> 20);
      return Optional.empty();
    }
    if (message == null || message.id() != id) {
      message = new Incomplete(id, new ByteArrayOutputStream());
    }
    message.bytes().write(part.body(), HEADER_BYTES, in.remaining());
    if (message.bytes().size() < length) {
      incomplete.put(part.sender(), message);
      return Optional.empty();
    }
    return Optional.of(new Arrival.Bytes(part.sender(), message.bytes().toByteArray()));
  }
}

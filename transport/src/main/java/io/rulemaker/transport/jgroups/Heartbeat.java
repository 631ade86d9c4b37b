package io.rulemaker.transport.jgroups;

import static com.google.common.primitives.Bytes.concat;

import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.transport.identity.MessageAuthenticator;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A UDP heartbeat. The datagram consists of a version byte, these fields and an authentication tag.
 *
 * @param pairId a random number that identifies the running instances of both nodes
 * @param link the number of the link that carries the datagram
 * @param response whether this is the response to a request
 * @param stampMs the time of the request on the requester's clock, which the response repeats
 */
public record Heartbeat(long pairId, int link, boolean response, long stampMs) {
  private static final FormatVersion FORMAT = new FormatVersion("heartbeat", 1);
  private static final String PURPOSE = "heartbeat";
  private static final int BYTES = 3 + 2 * Long.BYTES;

  /** Consumes the fields of a datagram, without authenticating them; empty if they are invalid. */
  static Optional<Heartbeat> read(ByteBuffer in) {
    return in.remaining() < BYTES || in.get() != FORMAT.number()
        ? Optional.empty()
        : Optional.of(
            new Heartbeat(in.getLong(), Byte.toUnsignedInt(in.get()), in.get() != 0, in.getLong()));
  }

  Heartbeat toResponse() {
    return new Heartbeat(pairId, link, /* response= */ true, stampMs);
  }

  /** Returns the datagram for a node; empty if that node has no valid key. */
  Optional<byte[]> datagram(MessageAuthenticator authenticator, String receiver) {
    byte[] fields = fields();
    return authenticator.tag(receiver, PURPOSE, fields).map(tag -> concat(fields, tag));
  }

  boolean isAuthentic(MessageAuthenticator authenticator, String sender, byte[] tag) {
    return authenticator.isAuthentic(sender, PURPOSE, fields(), tag);
  }

  private byte[] fields() {
    return ByteBuffer.allocate(BYTES)
        .put((byte) FORMAT.number())
        .putLong(pairId)
        .put((byte) link)
        .put((byte) (response ? 1 : 0))
        .putLong(stampMs)
        .array();
  }
}

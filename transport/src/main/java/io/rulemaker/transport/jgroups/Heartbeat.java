package io.rulemaker.transport.jgroups;

import static com.google.common.primitives.Bytes.concat;

import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.transport.identity.MessageAuthenticator;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A UDP heartbeat or MTU probe. The datagram consists of a version byte, these fields and an
 * authentication tag. The request of a probe is padded with zeros.
 *
 * @param pairId a random number that identifies the running instances of both nodes
 * @param link the number of the link that carries the datagram
 * @param response whether this is the response to a request
 * @param stampMs the time of the request on the requester's clock, which the response repeats
 * @param probeBytes the size of the request's IP packet if this is a probe, and otherwise 0
 */
public record Heartbeat(long pairId, int link, boolean response, long stampMs, int probeBytes) {
  private static final FormatVersion FORMAT = new FormatVersion("heartbeat", 1);
  private static final String PURPOSE = "heartbeat";
  private static final int BYTES = 3 + 2 * Long.BYTES;
  private static final int RESPONSE = 1;
  private static final int PROBE = 2;

  /** Creates a heartbeat that is no probe. */
  public Heartbeat(long pairId, int link, boolean response, long stampMs) {
    this(pairId, link, response, stampMs, 0);
  }

  /** Consumes the fields of a datagram, without authenticating them; empty if they are invalid. */
  static Optional<Heartbeat> read(ByteBuffer in) {
    if (in.remaining() < BYTES + MessageAuthenticator.SHORT_TAG_BYTES
        || in.get() != FORMAT.number()) {
      return Optional.empty();
    }
    long pairId = in.getLong();
    int link = Byte.toUnsignedInt(in.get());
    int flags = in.get();
    long stampMs = in.getLong();
    int probeBytes = (flags & PROBE) == 0 ? 0 : in.getChar();
    return Optional.of(new Heartbeat(pairId, link, (flags & RESPONSE) != 0, stampMs, probeBytes))
        .filter(heartbeat -> heartbeat.flags() == flags);
  }

  boolean isProbe() {
    return probeBytes > 0;
  }

  Heartbeat toResponse() {
    return new Heartbeat(pairId, link, /* response= */ true, stampMs, probeBytes);
  }

  /**
   * Returns the datagram for a node; empty if that node has no valid key.
   *
   * @param headerBytes the size of the IP and UDP headers
   */
  Optional<byte[]> datagram(MessageAuthenticator authenticator, String receiver, int headerBytes) {
    byte[] fields = fields();
    int minBytes = response ? 0 : probeBytes - headerBytes;
    return authenticator
        .shortTag(receiver, PURPOSE, fields)
        .map(tag -> concat(fields, tag))
        .map(bytes -> Arrays.copyOf(bytes, Math.max(bytes.length, minBytes)));
  }

  /** Returns whether a node has written this datagram, given the bytes after its fields. */
  boolean isAuthentic(MessageAuthenticator authenticator, String sender, byte[] rest) {
    byte[] tag = isProbe() ? Arrays.copyOf(rest, MessageAuthenticator.SHORT_TAG_BYTES) : rest;
    return authenticator.isAuthenticShortTag(sender, PURPOSE, fields(), tag);
  }

  private int flags() {
    return (response ? RESPONSE : 0) | (isProbe() ? PROBE : 0);
  }

  private byte[] fields() {
    ByteBuffer out =
        ByteBuffer.allocate(BYTES + (isProbe() ? Character.BYTES : 0))
            .put((byte) FORMAT.number())
            .putLong(pairId)
            .put((byte) link)
            .put((byte) flags())
            .putLong(stampMs);
    return (isProbe() ? out.putChar((char) probeBytes) : out).array();
  }
}

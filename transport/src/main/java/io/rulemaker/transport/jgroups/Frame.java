package io.rulemaker.transport.jgroups;

import static com.google.common.primitives.Bytes.concat;

import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.transport.identity.Bytes;
import java.nio.ByteBuffer;

/**
 * The payload of a JGroups message: a version byte, a length-prefixed tag, and the body.
 *
 * @param tag authenticates a message; empty for a key announcement, which is signed
 */
record Frame(byte[] tag, byte[] body) {
  private static final FormatVersion FORMAT = new FormatVersion("JGroups frame", 1);

  static Frame announcement(byte[] signed) {
    return new Frame(new byte[0], signed);
  }

  /** Parses a frame; throws {@link java.nio.BufferUnderflowException} if it is truncated. */
  static Frame read(ByteBuffer in) throws UnsupportedFormatException {
    FORMAT.check(in.get());
    return new Frame(Bytes.readWithLength(in), Bytes.rest(in));
  }

  boolean isAnnouncement() {
    return tag.length == 0;
  }

  byte[] bytes() {
    return concat(new byte[] {(byte) FORMAT.number()}, Bytes.withLength(tag), body);
  }
}

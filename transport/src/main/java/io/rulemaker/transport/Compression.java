package io.rulemaker.transport;

import io.rulemaker.cib.Limit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses large messages between nodes with gzip. The status of a large cluster has megabytes of
 * repetitive text, and heartbeats wait while it is authenticated, encrypted and transmitted.
 */
final class Compression {
  /**
   * Smaller messages are not compressed. Their compressed length could reveal a secret to an
   * attacker who can make a node send many of them with chosen content.
   */
  static final int MIN_BYTES = 256 << 10;

  /** The first byte of gzip data, with which JSON never begins. */
  private static final byte MAGIC = 0x1f;

  private static final int BUFFER_BYTES = 64 << 10;

  private Compression() {}

  /** Returns a message compressed, or unchanged if its size is outside the limits. */
  static byte[] compress(byte[] json) {
    if (json.length < MIN_BYTES || json.length > Limit.MESSAGE.max()) {
      return json;
    }
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed, BUFFER_BYTES)) {
      out.write(json);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot compress a message in memory", e);
    }
    return compressed.toByteArray();
  }

  /**
   * Reverses {@link #compress}.
   *
   * @throws IOException if the message is corrupt, or expands to more than the limit
   */
  static byte[] decompress(byte[] message, Limit limit) throws IOException {
    if (message.length == 0 || message[0] != MAGIC) {
      return message;
    }
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(message), BUFFER_BYTES)) {
      byte[] json = in.readNBytes(limit.max());
      if (in.read() >= 0) {
        throw new IOException(limit.refusal());
      }
      return json;
    }
  }
}

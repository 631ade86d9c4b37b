package io.rulemaker.node.channel;

import io.rulemaker.cib.Limit;
import java.io.ByteArrayOutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** Splits a byte stream into newline-terminated frames of limited length. Not thread-safe. */
final class FrameBuffer {

  private final Queue<byte[]> frames = new ArrayDeque<>();
  private long bufferedBytes;
  private ByteArrayOutputStream partial = new ByteArrayOutputStream();

  private final Limit limit;

  FrameBuffer(Limit limit) {
    this.limit = limit;
  }

  /** Returns a frame followed by its newline, ready to be written. */
  static ByteBuffer terminated(byte[] frame) {
    return ByteBuffer.allocate(frame.length + 1).put(frame).put((byte) '\n').flip();
  }

  /**
   * Appends received bytes and splits them into frames. Throws if a frame is too long; the rest of
   * the stream is then unusable.
   */
  void append(ByteBuffer bytes) throws ProtocolException {
    while (bytes.hasRemaining()) {
      int end = bytes.position();
      while (end < bytes.limit() && bytes.get(end) != '\n') {
        end++;
      }
      int length = end - bytes.position();
      Optional<String> violation = limit.violation((long) partial.size() + length);
      if (violation.isPresent()) {
        throw new ProtocolException(violation.get());
      }
      byte[] part = new byte[length];
      bytes.get(part);
      partial.writeBytes(part);
      bufferedBytes += length;
      if (bytes.hasRemaining()) {
        bytes.get(); // Skip the newline.
        frames.add(partial.toByteArray());
        partial = new ByteArrayOutputStream();
      }
    }
  }

  /** Removes and returns the next complete frame without its newline; null if there is none. */
  byte[] next() {
    byte[] frame = frames.poll();
    if (frame != null) {
      bufferedBytes -= frame.length;
    }
    return frame;
  }

  /** Returns the number of buffered bytes, including complete frames and the partial one. */
  long bufferedBytes() {
    return bufferedBytes;
  }
}

package io.rulemaker.node.channel;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;

/** Splits a byte stream into newline-terminated frames of limited length. Not thread-safe. */
final class FrameBuffer {
  private final int limitBytes;
  private final Queue<byte[]> frames = new ArrayDeque<>();
  private long bufferedBytes;
  private ByteArrayOutputStream begun = new ByteArrayOutputStream();

  /** Thrown when a frame exceeds the length limit; the rest of the stream cannot be parsed. */
  static final class FrameTooLongException extends Exception {
    private static final long serialVersionUID = 1L;

    FrameTooLongException(int limitBytes) {
      super("frame longer than [" + limitBytes + "] bytes");
    }
  }

  FrameBuffer(int limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** Consumes all remaining bytes of a buffer. */
  void take(ByteBuffer bytes) throws FrameTooLongException {
    while (bytes.hasRemaining()) {
      int end = bytes.position();
      while (end < bytes.limit() && bytes.get(end) != '\n') {
        end++;
      }
      int length = end - bytes.position();
      if (begun.size() + length > limitBytes) {
        throw new FrameTooLongException(limitBytes);
      }
      byte[] part = new byte[length];
      bytes.get(part);
      begun.writeBytes(part);
      bufferedBytes += length;
      if (bytes.hasRemaining()) {
        bytes.get(); // the line break
        frames.add(begun.toByteArray());
        begun = new ByteArrayOutputStream();
      }
    }
  }

  /**
   * Removes and returns the next complete frame without its newline, or null if there is none yet.
   */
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

package io.rulemaker.cib;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * An input stream that fails if a document is too large, either in total (a compression bomb) or in
 * a single tag or text node, which the parser would hold in memory in full.
 */
final class BoundedInput extends FilterInputStream {
  /** Thrown if a limit is exceeded; the message names the limit. */
  static final class InputTooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    InputTooLargeException(String message) {
      super(message);
    }
  }

  private final long maxBytes;
  private final long maxTokenBytes;
  private long bytes;
  private long run;

  /**
   * Wraps a stream.
   *
   * @param maxBytes the maximum total number of bytes
   * @param maxTokenBytes the maximum number of consecutive bytes without a {@code <}
   */
  BoundedInput(InputStream in, long maxBytes, long maxTokenBytes) {
    super(in);
    this.maxBytes = maxBytes;
    this.maxTokenBytes = maxTokenBytes;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = super.read(buffer, offset, length);
    if (count <= 0) {
      return count;
    }
    bytes += count;
    if (bytes > maxBytes) {
      throw new InputTooLargeException("document larger than [" + maxBytes + "] bytes");
    }
    for (int i = offset + count - 1; i >= offset; i--) {
      if (buffer[i] == '<') {
        run = offset + count - 1 - i;
        return count;
      }
    }
    run += count;
    if (run > maxTokenBytes) {
      throw new InputTooLargeException(
          "a single tag or text longer than [" + maxTokenBytes + "] bytes");
    }
    return count;
  }

  @Override
  public boolean markSupported() {
    return false;
  }
}

package io.rulemaker.cib;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * An input stream that limits the total size of a document, as protection against compression
 * bombs. It also limits the size of a single tag or text node, because the parser buffers each one
 * in memory.
 */
final class BoundedInput extends FilterInputStream {
  /** Thrown if a limit is exceeded; the message names the limit. */
  static final class InputTooLargeException extends IOException {
    private static final long serialVersionUID = 1L;

    InputTooLargeException(String message) {
      super(message);
    }
  }

  private long bytes;
  private long bytesSinceTagStart;

  BoundedInput(InputStream in) {
    super(in);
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
    if (bytes > Limit.CIB_FILE.max()) {
      throw new InputTooLargeException(Limit.CIB_FILE.refusal());
    }
    for (int i = offset + count - 1; i >= offset; i--) {
      if (buffer[i] == '<') {
        bytesSinceTagStart = offset + count - 1 - i;
        return count;
      }
    }
    bytesSinceTagStart += count;
    if (bytesSinceTagStart > CibReader.MAX_TAG_BYTES) {
      throw new InputTooLargeException(
          "a single tag or text node exceeds " + CibReader.MAX_TAG_BYTES + " bytes");
    }
    return count;
  }

  /** Leaves the stream open for its owner, although the XML parser closes its input. */
  @Override
  public void close() {}

  @Override
  public boolean markSupported() {
    return false;
  }
}

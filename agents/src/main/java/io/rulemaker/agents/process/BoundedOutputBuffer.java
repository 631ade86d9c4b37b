package io.rulemaker.agents.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Collects the output of a child process up to a limit. The excess is read and discarded, so that a
 * verbose agent neither blocks on a full pipe nor exhausts this process's memory.
 */
final class BoundedOutputBuffer {
  private final int limitBytes;
  private final ByteArrayOutputStream retained = new ByteArrayOutputStream();
  private final byte[] buffer = new byte[8192];
  private boolean truncated;

  BoundedOutputBuffer(int limitBytes) {
    this.limitBytes = limitBytes;
  }

  /**
   * Reads the available bytes without blocking, and returns whether there were any. Does not wait
   * for the end of the stream, because a daemon started by the agent may keep the pipe open
   * indefinitely.
   */
  synchronized boolean readAvailable(InputStream in) throws IOException {
    int available = in.available();
    for (int left = available; left > 0; ) {
      int read = in.read(buffer, 0, Math.min(left, buffer.length));
      if (read < 0) {
        break;
      }
      int room = limitBytes - retained.size();
      retained.write(buffer, 0, Math.min(room, read));
      truncated |= read > room;
      left -= read;
    }
    return available > 0;
  }

  /**
   * Returns the text collected so far, with a note if it was truncated. A truncated line is
   * omitted, because it could end in part of a secret, which would not be redacted.
   */
  synchronized String text() {
    String text = retained.toString(StandardCharsets.UTF_8);
    if (!truncated) {
      return text;
    }
    String completeLines = text.substring(0, text.lastIndexOf('\n') + 1);
    return completeLines + "[output truncated after " + limitBytes + " bytes]";
  }
}

package io.rulemaker.transport.witness;

import io.rulemaker.membership.WitnessMessage;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/**
 * Sends and receives newline-delimited messages, each an envelope in {@link WireFormat}. Any other
 * line is a keepalive, which may carry an entry of the sender's key list.
 */
final class MessageLines {
  private static final int LIMIT_BYTES = 1 << 14;

  private final WireFormat wire = new WireFormat();
  private final String name;
  private final InputStream in;
  private final OutputStream out;
  private final KeepaliveListener keepaliveListener;

  interface KeepaliveListener {
    void onKeepalive(MessageLines connection, String keyEntry) throws IOException;
  }

  /** Wraps a connected socket; the name identifies this side as the sender. */
  MessageLines(String name, Socket socket, KeepaliveListener keepaliveListener) throws IOException {
    this.keepaliveListener = keepaliveListener;

    this.name = name;
    this.in = new BufferedInputStream(socket.getInputStream());
    this.out = new BufferedOutputStream(socket.getOutputStream());
  }

  /** Sends a keepalive with an entry of the key list, or with the empty string. */
  void sendKeepalive(String keyEntry) throws IOException {
    out.write(keyEntry.getBytes(StandardCharsets.UTF_8));
    out.write('\n');
    out.flush();
  }

  void send(WitnessMessage message) throws IOException {
    out.write(wire.write(new Envelope(name, 0, message)));
    out.write('\n');
    out.flush();
  }

  /**
   * Waits for the next message of the given type, skipping other messages. Returns null if the
   * connection was closed.
   */
  <T extends WitnessMessage> T next(Class<T> kind) throws IOException {
    for (byte[] line = line(); line != null; line = line()) {
      if (line.length == 0 || line[0] != '{') {
        keepaliveListener.onKeepalive(this, new String(line, StandardCharsets.UTF_8));
        continue;
      }
      try {
        Object message = wire.read(line).map(Envelope::message).orElse(null);
        if (kind.isInstance(message)) {
          return kind.cast(message);
        }
      } catch (WireFormat.WireException e) {
        throw new ProtocolException(e.getMessage());
      }
    }
    return null;
  }

  /** Waits for the next line. Returns null if the connection was closed. */
  byte[] line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next >= 0; next = in.read()) {
      if (next == '\n') {
        return line.toByteArray();
      }
      if (line.size() == LIMIT_BYTES) {
        throw new IOException("message longer than " + LIMIT_BYTES + " bytes");
      }
      line.write(next);
    }
    return null;
  }
}

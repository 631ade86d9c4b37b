package io.rulemaker.transport.witness;

import io.rulemaker.membership.WitnessMessage;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/** Sends and receives newline-delimited messages, each an envelope in {@link WireFormat}. */
final class MessageLines {
  private static final int LIMIT_BYTES = 1 << 14;

  private final WireFormat wire;
  private final String name;
  private final InputStream in;
  private final OutputStream out;
  private final KeepaliveListener keepaliveListener;

  /** Called for each keepalive received from the peer. */
  interface KeepaliveListener {
    void onKeepalive(MessageLines on) throws IOException;
  }

  /**
   * Wraps a connected socket.
   *
   * @param name the sender name of this side
   * @param keepaliveListener called for each keepalive received from the peer
   */
  MessageLines(WireFormat wire, String name, Socket socket, KeepaliveListener keepaliveListener)
      throws IOException {
    this.keepaliveListener = keepaliveListener;
    this.wire = wire;
    this.name = name;
    this.in = new BufferedInputStream(socket.getInputStream());
    this.out = socket.getOutputStream();
  }

  /** Sends a keepalive: an empty line. */
  void sign() throws IOException {
    out.write('\n');
    out.flush();
  }

  void send(WitnessMessage message) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    line.writeBytes(wire.write(new Envelope(name, 0, message)));
    line.write('\n');
    out.write(line.toByteArray());
    out.flush();
  }

  /**
   * Waits for a message of the given type, skipping all others.
   *
   * @return the message; null if the connection was closed
   */
  <T extends WitnessMessage> T next(Class<T> kind) throws IOException {
    for (byte[] line = line(); line != null; line = line()) {
      if (line.length == 0) {
        keepaliveListener.onKeepalive(this);
        continue;
      }
      try {
        Object message = wire.read(line).map(Envelope::message).orElse(null);
        if (kind.isInstance(message)) {
          return kind.cast(message);
        }
      } catch (WireFormat.WireException e) {
        throw new IOException(e.getMessage(), e);
      }
    }
    return null;
  }

  private byte[] line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next >= 0; next = in.read()) {
      if (next == '\n') {
        return line.toByteArray();
      }
      if (line.size() == LIMIT_BYTES) {
        throw new IOException("message longer than [" + LIMIT_BYTES + "] bytes");
      }
      line.write(next);
    }
    return null;
  }
}

package io.rulemaker.transport.jgroups;

import io.rulemaker.transport.HandshakeLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jgroups.util.DefaultSocketFactory;

/** Creates the transport's sockets, on which both ends authenticate with the cluster key. */
final class TlsSockets extends DefaultSocketFactory {
  /** The TLS handshake timeout in ms, which is sufficient for a LAN. */
  private static final int HANDSHAKE_TIMEOUT_MS = 2_000;

  /** The timeout for connecting and completing the handshake, in ms. */
  private static final int OUTGOING_TIMEOUT_MS =
      JGroupsStack.CONNECT_TIMEOUT_MS + HANDSHAKE_TIMEOUT_MS;

  private final SSLContext context;
  private final HandshakeLimiter handshakes;

  /** Creates a factory that reserves handshake slots for the member hosts. */
  TlsSockets(SSLContext context, Set<InetAddress> members) {
    super(context);
    this.context = context;
    this.handshakes = new HandshakeLimiter(members, HANDSHAKE_TIMEOUT_MS);
  }

  void setMemberHosts(Set<InetAddress> members) {
    handshakes.setExpectedHosts(members);
  }

  /**
   * Creates a socket for an outgoing connection, with a handshake timeout. JGroups has no such
   * timeout, so a peer that froze or lost power after its kernel accepted the connection, or that
   * sends one byte per second, would block the thread forever.
   */
  @Override
  public Socket createSocket(String service) throws IOException {
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket();
    ScheduledFuture<?> limit =
        HandshakeLimiter.after(
            OUTGOING_TIMEOUT_MS, () -> new Thread(() -> close(socket), "link-closing").start());
    socket.addHandshakeCompletedListener(event -> limit.cancel(false));
    return socket;
  }

  @Override
  public void close(Socket socket) {
    HandshakeLimiter.close(socket);
  }

  @Override
  public ServerSocket createServerSocket(String service) throws IOException {
    return new GuardedServerSocket(context, handshakes);
  }
}

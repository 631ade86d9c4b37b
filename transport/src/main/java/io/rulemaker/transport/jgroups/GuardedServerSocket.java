package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.transport.AcceptLoop;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.PeerTls;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server socket that accepts only connections authenticated with the cluster key. Handshakes run
 * in parallel, so that a client that connects and sends nothing does not delay other clients.
 */
final class GuardedServerSocket extends ServerSocket {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedServerSocket.class);

  private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  private final SSLContext context;
  private final HandshakeLimiter handshakes;
  private final BlockingQueue<Socket> authenticated = new LinkedBlockingQueue<>();

  private final AtomicLong lastWarningNs = new AtomicLong(System.nanoTime() - WARNING_INTERVAL_NS);

  GuardedServerSocket(SSLContext context, HandshakeLimiter handshakes) throws IOException {
    this.context = context;
    this.handshakes = handshakes;
  }

  @Override
  public void bind(SocketAddress endpoint, int backlog) throws IOException {
    super.bind(endpoint, backlog);
    DaemonThread.begin(() -> AcceptLoop.run(this, super::accept, this::admit), "link-accept");
  }

  private void admit(Socket raw) {
    HandshakeLimiter.Slot slot = handshakes.acquire(raw);
    DaemonThread.begin(() -> authenticate(raw, slot), "link-handshake");
  }

  private void authenticate(Socket raw, HandshakeLimiter.Slot slot) {
    try (slot) {
      authenticated.add(PeerTls.accept(context, raw));
      if (isClosed()) {
        closeAll();
      }
    } catch (IOException e) {
      logFailure(raw, e);
      HandshakeLimiter.close(raw);
    }
  }

  /**
   * Logs a rate-limited warning about a failed handshake. A dropped connection is logged only at
   * debug level, because a frozen member also causes one.
   */
  private void logFailure(Socket raw, IOException cause) {
    if (!(cause instanceof SSLException) || cause.getCause() instanceof IOException) {
      LOG.debug("Handshake with {} was aborted: {}", raw.getInetAddress(), cause.getMessage());
      return;
    }
    long now = System.nanoTime();
    long last = lastWarningNs.get();
    if (now - last >= WARNING_INTERVAL_NS && lastWarningNs.compareAndSet(last, now)) {
      LOG.warn(
          "Rejected a connection from '{}': it did not authenticate with the cluster key"
              + " ({}). If that host is a member, copy the key file to it.",
          raw.getInetAddress().getHostAddress(),
          cause.getMessage());
    }
  }

  @Override
  public Socket accept() throws IOException {
    try {
      while (!isClosed()) {
        Socket socket = authenticated.poll(1, TimeUnit.SECONDS);
        if (socket != null) {
          return socket;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throw new SocketException("Socket closed");
  }

  private void closeAll() {
    for (Socket socket = authenticated.poll(); socket != null; socket = authenticated.poll()) {
      HandshakeLimiter.close(socket);
    }
  }

  @Override
  public void close() throws IOException {
    super.close();

    closeAll();
  }
}

package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.transport.AcceptLoop;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.SegmentLimit;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server socket that accepts only connections from enrolled nodes. Handshakes run in parallel, so
 * that a client that connects and sends nothing does not delay other clients.
 */
final class GuardedServerSocket extends ServerSocket {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedServerSocket.class);

  private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  private final Handshake handshake;
  private final HandshakeLimiter handshakes;
  private final BlockingQueue<Socket> authenticated = new LinkedBlockingQueue<>();

  private final AtomicLong lastWarningNs = new AtomicLong(System.nanoTime() - WARNING_INTERVAL_NS);

  /** Authenticates the client of a connection, and returns the socket if it is for JGroups. */
  interface Handshake {
    Optional<Socket> perform(Socket raw) throws IOException;
  }

  GuardedServerSocket(Handshake handshake, HandshakeLimiter handshakes) throws IOException {
    this.handshake = handshake;
    this.handshakes = handshakes;
  }

  @Override
  public void bind(SocketAddress endpoint, int backlog) throws IOException {
    super.bind(endpoint, backlog);
    SegmentLimit.apply(this);
    DaemonThread.begin(() -> AcceptLoop.run(this, super::accept, this::admit), "link-accept")
        .vital();
  }

  private void admit(Socket raw) {
    HandshakeLimiter.Slot slot = handshakes.acquire(raw);
    DaemonThread.begin(() -> authenticate(raw, slot), "link-handshake");
  }

  private void authenticate(Socket raw, HandshakeLimiter.Slot slot) {
    try (slot) {
      handshake.perform(raw).ifPresent(authenticated::add);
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
          "Rejected a connection from '{}': {}",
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

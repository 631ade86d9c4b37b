package io.rulemaker.transport.jgroups;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.transport.HandshakeLimiter;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server socket that accepts only connections authenticated with the cluster key. Handshakes run
 * in parallel, so that a client that connects and sends nothing delays no other.
 */
final class GuardedServerSocket extends ServerSocket {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedServerSocket.class);

  private static final long WARNING_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

  private final SSLContext context;
  private final HandshakeLimiter handshakes;
  private final BlockingQueue<Socket> proven = new LinkedBlockingQueue<>();

  /** Runs each handshake on its own thread; {@link HandshakeLimiter} limits their number. */
  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> new DaemonThread(task, "link-handshake"));

  private final AtomicLong lastWarningNs = new AtomicLong(System.nanoTime() - WARNING_INTERVAL_NS);

  GuardedServerSocket(SSLContext context, HandshakeLimiter handshakes) throws IOException {
    this.context = context;
    this.handshakes = handshakes;
  }

  @Override
  public void bind(SocketAddress endpoint, int backlog) throws IOException {
    super.bind(endpoint, backlog);
    DaemonThread.begin(this::takeConnections, "link-door");
  }

  private void takeConnections() {
    while (!isClosed()) {
      try {
        Socket raw = super.accept();
        try {
          HandshakeLimiter.Place place = handshakes.take(raw);
          threads.execute(() -> prove(raw, place));
        } catch (RejectedExecutionException e) {
          raw.close();
        }
      } catch (IOException e) {
        if (!isClosed()) {
          LOG.warn("Failed to accept a connection on the cluster port: {}", e.getMessage());
          pause();
        }
      }
    }
  }

  /**
   * Backs off before the next accept, which would fail immediately while file descriptors are
   * exhausted.
   */
  private static void pause() {
    try {
      Thread.sleep(100);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void prove(Socket raw, HandshakeLimiter.Place place) {
    try (place) {
      SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket(raw, null, /* autoClose= */ true);
      socket.setUseClientMode(false);
      socket.setNeedClientAuth(true);
      socket.startHandshake();
      proven.add(socket);
      if (isClosed()) {
        closeAll();
      }
    } catch (IOException e) {
      reportProblem(raw, e);
      HandshakeLimiter.close(raw);
    }
  }

  /**
   * Logs a failed handshake as a rate-limited warning. A connection that was merely dropped, as
   * happens with frozen members, is logged at debug level.
   */
  private void reportProblem(Socket raw, IOException why) {
    if (!(why instanceof SSLException) || why.getCause() instanceof IOException) {
      LOG.debug(
          "Connection from [{}] was dropped during the handshake: {}",
          raw.getInetAddress(),
          why.getMessage());
      return;
    }
    long now = System.nanoTime();
    long last = lastWarningNs.get();
    if (now - last >= WARNING_INTERVAL_NS && lastWarningNs.compareAndSet(last, now)) {
      LOG.warn(
          "Rejected a connection from [{}]: it did not authenticate with the cluster key"
              + " ({}). If it is a member, copy the key file to it.",
          raw.getInetAddress().getHostAddress(),
          why.getMessage());
    }
  }

  @Override
  public Socket accept() throws IOException {
    try {
      while (!isClosed()) {
        Socket socket = proven.poll(1, TimeUnit.SECONDS);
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
    for (Socket socket = proven.poll(); socket != null; socket = proven.poll()) {
      HandshakeLimiter.close(socket);
    }
  }

  @Override
  public void close() throws IOException {
    super.close();
    threads.shutdown();
    closeAll();
  }
}

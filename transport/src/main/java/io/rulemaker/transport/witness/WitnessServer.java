package io.rulemaker.transport.witness;

import io.rulemaker.common.DaemonThread;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.membership.voter.Witness;
import io.rulemaker.transport.AcceptLoop;
import io.rulemaker.transport.ClusterKey;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.PeerTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The witness service, which holds one vote for each cluster that uses it. A cluster is identified
 * by its certificate, whose private key only its members have, so clusters need not be registered.
 */
public final class WitnessServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessServer.class);

  private static final int HANDSHAKE_TIMEOUT_MS = 10_000;

  /** The maximum number of connections, each of which has its own thread. */
  private static final int MAX_CONNECTIONS = 1_000;

  /** The idle timeout after which a connection is closed, in ms. */
  private static final int IDLE_TIMEOUT_MS = 60_000;

  private final SSLContext context;
  private final ServerSocket serverSocket;
  private final BallotFiles files;

  private final HandshakeLimiter handshakes = new HandshakeLimiter(Set.of(), HANDSHAKE_TIMEOUT_MS);
  private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);
  private final Map<String, Witness> witnesses = new HashMap<>();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  /**
   * Binds a server that presents the witness's own key. Exceptions have one-line messages suitable
   * for the operator.
   */
  public WitnessServer(InetSocketAddress listen, ClusterKey key, BallotFiles files)
      throws IOException {
    this.files = files;
    try {
      this.context = key.tls(WitnessServer::requireMember);
    } catch (LinkException e) {
      throw new IOException(e.getMessage(), e);
    }
    this.serverSocket = new ServerSocket();
    try {
      serverSocket.setReuseAddress(true);
      serverSocket.bind(listen);
    } catch (IOException e) {
      serverSocket.close();
      throw new IOException(
          "cannot listen on '%s': %s; specify another address with --listen"
              .formatted(listen, e.getMessage()),
          e);
    }
  }

  public int port() {
    return serverSocket.getLocalPort();
  }

  /** Accepts connections until the server is closed. */
  public void serve() {
    AcceptLoop.run(serverSocket, this::admit);
  }

  private void admit(Socket raw) {
    if (permits.tryAcquire()) {
      HandshakeLimiter.Slot slot = handshakes.acquire(raw);
      DaemonThread.begin(() -> serve(raw, slot), "cluster");
    } else {
      LOG.warn(
          "Rejected a connection from {}: the limit of {} connections is reached",
          raw.getInetAddress(),
          MAX_CONNECTIONS);
      HandshakeLimiter.close(raw);
    }
  }

  private void serve(Socket raw, HandshakeLimiter.Slot slot) {
    open.add(raw);
    try (slot;
        SSLSocket socket = PeerTls.accept(context, raw)) {
      socket.setTcpNoDelay(true);
      slot.close();

      socket.setSoTimeout(IDLE_TIMEOUT_MS);
      String cluster = WitnessAddress.fingerprint(WitnessAddress.peerCertificate(socket));
      MessageLines lines = new MessageLines("witness", socket, MessageLines::sendKeepalive);
      WitnessVoteRequest request;
      while ((request = lines.next(WitnessVoteRequest.class)) != null) {
        lines.send(respond(cluster, request));
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.debug(
          "Lost the connection from member host {}: {}", raw.getInetAddress(), e.getMessage());
    } finally {
      HandshakeLimiter.close(raw);
      open.remove(raw);
      permits.release();
    }
  }

  /**
   * Handles a vote request. All clusters share one lock, which is acceptable because few requests
   * write to disk.
   */
  private synchronized WitnessVoteResponse respond(String cluster, WitnessVoteRequest request)
      throws IOException {
    long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    try {
      if (!witnesses.containsKey(cluster)) {
        witnesses.put(cluster, new Witness(files.read(cluster), nowMs));
      }
      Witness witness = witnesses.get(cluster);
      String before = witness.ballot().holder();
      WitnessVoteResponse response =
          witness.response(request, nowMs, ballot -> files.write(cluster, ballot));
      if (!Objects.equals(before, witness.ballot().holder())) {
        LOG.info(
            "Cluster {}: the witness vote is now held by {}", cluster, witness.ballot().holder());
      }
      return response;
    } catch (IOException | UncheckedIOException e) {
      LOG.error("Cannot grant the vote for cluster {}: {}", cluster, e.getMessage());
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    serverSocket.close();
    open.forEach(HandshakeLimiter::close);
  }

  /**
   * Rejects executors, whose chains have more than one certificate. Accepting any single
   * certificate is safe, because the certificate identifies a cluster and gives access only to that
   * cluster's vote.
   */
  private static void requireMember(X509Certificate[] chain) throws CertificateException {
    if (chain.length != 1) {
      throw new CertificateException("executors have no vote and cannot use a witness");
    }
  }
}

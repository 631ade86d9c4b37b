package io.rulemaker.transport.witness;

import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.common.release.HostReleases;
import io.rulemaker.common.release.WitnessReleases;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.membership.voter.Witness;
import io.rulemaker.transport.AcceptLoop;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.PeerTls;
import io.rulemaker.transport.SegmentLimit;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Deque;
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

/** The witness service, which holds one vote for each enrolled cluster. */
public final class WitnessServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WitnessServer.class);

  private static final int HANDSHAKE_TIMEOUT_MS = 10_000;

  /** The maximum number of connections, each of which has a thread and about 100 KB of buffers. */
  private static final int MAX_CONNECTIONS = 192;

  /**
   * The maximum number of connections of one cluster. A new connection beyond this limit replaces
   * the oldest one.
   */
  static final int MAX_CONNECTIONS_PER_CLUSTER = 8;

  /** The idle timeout after which a connection is closed, in ms. */
  private static final int IDLE_TIMEOUT_MS = 60_000;

  private final SSLContext context;
  private final ServerSocket serverSocket;
  private final BallotFiles files;
  private final ReleaseSwitch release;
  private final EnrolledClusters clusters;
  private final Map<String, Deque<Socket>> connections = new HashMap<>();

  private final HandshakeLimiter handshakes = new HandshakeLimiter(Set.of(), HANDSHAKE_TIMEOUT_MS);
  private final Semaphore permits = new Semaphore(MAX_CONNECTIONS);
  private final Map<String, Witness> witnesses = new HashMap<>();
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  /**
   * Binds a server that presents the witness's own key. Exceptions have one-line messages suitable
   * for the operator.
   */
  public WitnessServer(
      InetSocketAddress listen,
      NodeKey key,
      EnrolledClusters clusters,
      BallotFiles files,
      ReleaseSwitch release)
      throws IOException {
    this.files = files;
    this.release = release;
    this.clusters = clusters;
    this.context = key.tls(clusters::admit);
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
    SegmentLimit.apply(serverSocket);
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
        SSLSocket socket = PeerTls.serverSide(context, raw)) {
      Session session = new Session(PeerTls.handshake(socket));
      slot.close();
      register(session.cluster(), raw);
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(IDLE_TIMEOUT_MS);
      session.serve(socket);
    } catch (ProtocolException | UnsupportedFormatException e) {
      LOG.warn(
          "Closed the connection from {} after a protocol error: {}",
          raw.getInetAddress(),
          e.getMessage());
    } catch (IOException | UncheckedIOException | CertificateException e) {
      LOG.debug(
          "Lost the connection to the member at {}: {}", raw.getInetAddress(), e.getMessage());
    } finally {
      HandshakeLimiter.close(raw);
      open.remove(raw);
      permits.release();
    }
  }

  private synchronized void register(String cluster, Socket raw) {
    Deque<Socket> sockets = connections.computeIfAbsent(cluster, id -> new ArrayDeque<>());
    sockets.removeIf(Socket::isClosed);
    if (sockets.size() == MAX_CONNECTIONS_PER_CLUSTER) {
      HandshakeLimiter.close(sockets.remove());
    }
    sockets.add(raw);
  }

  private synchronized boolean servesOthersThan(String cluster) {
    return connections.entrySet().stream()
        .anyMatch(
            each ->
                !each.getKey().equals(cluster)
                    && each.getValue().stream().anyMatch(socket -> !socket.isClosed()));
  }

  /** The connection of a member, which ends when the member's key is revoked. */
  private final class Session {
    private final PublicNodeKey enrollment;
    private EnrolledKey member;

    Session(X509Certificate[] chain) throws IOException, CertificateException {
      PublicNodeKey claimed = PublicNodeKey.of(chain[0]).orElseThrow(CertificateException::new);
      // Read first, so that an enrollment during the admission ends this session.
      this.enrollment = clusters.enrollment(claimed.cluster());
      this.member = clusters.admit(chain);
    }

    /**
     * A new enrollment starts a new key list. A member sends its keys only once on each connection,
     * so it must connect again, or the other members would stay locked out.
     */
    private void confirm() throws IOException {
      member = clusters.confirm(member);
      if (!enrollment.equals(clusters.enrollment(cluster()))) {
        throw new IOException("cluster " + cluster() + " was enrolled again");
      }
    }

    String cluster() {
      return member.key().cluster();
    }

    void serve(Socket socket) throws IOException {
      MessageLines lines = new MessageLines("witness", socket, this::onKeepalive);
      WitnessVoteRequest request;
      while ((request = lines.next(WitnessVoteRequest.class)) != null) {
        confirm();
        if (!request.node().equals(member.node())) {
          throw new IOException("'" + member.node() + "' requested the vote for another node");
        }
        lines.send(respond(cluster(), request));
      }
    }

    private void onKeepalive(MessageLines lines, String text) throws IOException {
      confirm();
      HostReleases own = release.releases();
      if (!text.startsWith(ReleaseSwitch.REQUEST)) {
        clusters.learn(member, text);
      } else if (own.mustSwitchFor(text.substring(ReleaseSwitch.REQUEST.length()))) {
        LOG.info("Restarting with release {}, as cluster {} requests", own.installed(), cluster());
        release.restart();
      }
      lines.sendKeepalive(new WitnessReleases(own, servesOthersThan(cluster())).text());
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
}

package io.rulemaker.transport.jgroups;

import io.rulemaker.common.thread.ElasticPool;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.PeerTls;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.NodeIdentity;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jgroups.util.DefaultSocketFactory;

/**
 * Creates the transport's sockets, on which both ends authenticate with their enrolled keys. Only
 * connections with members reach JGroups, because any participant can exclude others from a view.
 */
final class TlsSockets extends DefaultSocketFactory {
  /**
   * The application protocol (ALPN) with which a member tells a client that it was removed. The
   * client also offers the IDs of its keys, because the member answers before it sees a
   * certificate.
   */
  private static final String REMOVED = "rulemaker-removed";

  /**
   * The protocol with which a member tells a client that its key is outdated. In TLS 1.3, the
   * client's handshake succeeds even if the member then rejects its certificate.
   */
  private static final String OUTDATED = "rulemaker-outdated:";

  /** The TLS handshake timeout in ms, which is sufficient for a LAN. */
  static final int HANDSHAKE_TIMEOUT_MS = 2_000;

  /** The timeout for connecting and completing the handshake, in ms. */
  private static final int OUTGOING_TIMEOUT_MS =
      JGroupsStack.CONNECT_TIMEOUT_MS + HANDSHAKE_TIMEOUT_MS;

  private final NodeIdentity identity;
  private final ExecutorHandler executors;
  private final HandshakeLimiter handshakes = new HandshakeLimiter(Set.of(), HANDSHAKE_TIMEOUT_MS);
  private final Map<Socket, EnrolledKey> peers = new ConcurrentHashMap<>();

  /** The result of the last outgoing handshake with each address. */
  private final Map<SocketAddress, Answer> answers = new ConcurrentHashMap<>();

  private record Answer(String node, boolean rejectsOwnKey) {}

  /** Takes over the connection of an executor, within the time limit of the handshake. */
  interface ExecutorHandler {
    void accept(String executor, Socket socket) throws IOException;
  }

  TlsSockets(NodeIdentity identity, ExecutorHandler executors) {
    this.identity = identity;
    this.executors = executors;
  }

  /** Reserves handshake slots for the hosts of the members. */
  void setMemberHosts(Set<InetAddress> members) {
    handshakes.setExpectedHosts(members);
  }

  @Override
  public Socket createSocket(String service) throws IOException {
    return createSocketTo(null);
  }

  /**
   * Creates a socket for a connection to a member, with a handshake timeout. JGroups has no such
   * timeout, so a peer that froze or lost power after its kernel accepted the connection, or that
   * sends one byte per second, would block the thread forever.
   *
   * @param member the name that the peer must have; null for any member
   */
  Socket createSocketTo(String member) throws IOException {
    NodeKey key = identity.key();
    AtomicReference<EnrolledKey> peer = new AtomicReference<>();
    // A new context has no session to resume, so the peer is always checked.
    SSLContext context = key.tls(chain -> peer.set(requireMember(identity.admit(chain), member)));
    SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket();
    SSLParameters parameters = socket.getSSLParameters();
    Stream<String> ids =
        key.chain().stream().flatMap(it -> PublicNodeKey.of(it).stream()).map(TlsSockets::id);
    parameters.setApplicationProtocols(
        Stream.concat(Stream.of(REMOVED, OUTDATED + identity.node()), ids).toArray(String[]::new));
    socket.setSSLParameters(parameters);
    ScheduledFuture<?> limit =
        HandshakeLimiter.after(OUTGOING_TIMEOUT_MS, () -> closeLater(socket));
    socket.addHandshakeCompletedListener(
        event -> {
          limit.cancel(false);
          peers.put(socket, peer.get());
          String protocol = String.valueOf(socket.getApplicationProtocol());
          answers.put(
              socket.getRemoteSocketAddress(),
              new Answer(peer.get().node(), protocol.startsWith(OUTDATED)));
          if (REMOVED.equals(protocol)) {
            identity.markRemoved();
          }
        });
    return socket;
  }

  private static EnrolledKey requireMember(EnrolledKey peer, String name)
      throws CertificateException {
    if (!peer.isMember() || (name != null && !name.equals(peer.node()))) {
      throw new CertificateException(wrongHost(peer.node()));
    }
    return peer;
  }

  private static String wrongHost(String node) {
    return "the host at this address has the key of '%s'. Correct the address, or if that host is a clone, run 'rulemaker cluster destroy --yes' on it and join it again"
        .formatted(node);
  }

  /** Returns why the last complete handshake with a member's address led to no connection. */
  Optional<String> rejection(String member, InetSocketAddress address) {
    Answer answer = answers.get(address);
    if (answer != null && !answer.node().equals(member)) {
      return Optional.of(wrongHost(answer.node()));
    }
    return answer != null && answer.rejectsOwnKey()
        ? Optional.of(identity.whyRejected())
        : Optional.empty();
  }

  /** Forgets that members have rejected this node's key, because they are now connected. */
  void forgetRejections(Set<String> connected) {
    answers.values().removeIf(it -> it.rejectsOwnKey() && connected.contains(it.node()));
  }

  private static String id(PublicNodeKey key) {
    return Long.toHexString(key.id());
  }

  /**
   * Performs the handshake of an incoming connection, and returns it if the peer is a member.
   * Throws unless the peer is enrolled.
   */
  private Optional<Socket> accept(Socket raw) throws IOException {
    SSLSocket socket = PeerTls.serverSide(identity.key().tls(identity::admit), raw);
    socket.setHandshakeApplicationProtocolSelector((ignored, offered) -> verdict(offered));
    EnrolledKey peer;
    try {
      peer = identity.admit(PeerTls.handshake(socket));
    } catch (CertificateException e) {
      throw new SSLException(e.getMessage(), e);
    }
    peers.put(raw, peer);
    if (peer.isMember()) {
      return Optional.of(socket);
    }
    executors.accept(peer.node(), socket);
    return Optional.empty();
  }

  /** Selects the protocol that tells a client why it will be rejected; empty if it will not be. */
  private String verdict(List<String> offered) {
    if (offered.contains(REMOVED) && namesRemovedKey(offered)) {
      return REMOVED;
    }
    return identity.list().stream()
        .filter(it -> offered.contains(OUTDATED + it.node()))
        .filter(it -> !it.isValid() || !offered.contains(id(it.key())))
        .map(it -> OUTDATED + it.node())
        .findFirst()
        .orElse("");
  }

  /** Returns the name that a client claims with the protocols that it offers. */
  static Optional<String> clientName(List<String> offered) {
    return offered.stream()
        .filter(protocol -> protocol.startsWith(OUTDATED))
        .map(protocol -> protocol.substring(OUTDATED.length()))
        .findFirst();
  }

  private boolean namesRemovedKey(List<String> ids) {
    return identity.list().stream()
        .anyMatch(it -> it.state() == EnrolledKey.State.REMOVED && ids.contains(id(it.key())));
  }

  /** Closes the connections of the nodes whose keys have been revoked. */
  void closeRevoked() {
    peers.keySet().removeIf(Socket::isClosed);
    peers.forEach(
        (socket, peer) ->
            identity
                .list()
                .successorOf(peer)
                .ifPresentOrElse(
                    current -> peers.replace(socket, current),
                    () -> {
                      peers.remove(socket);
                      closeLater(socket);
                    }));
  }

  /** Closes a socket on another thread, because closing blocks if the peer is frozen. */
  private static void closeLater(Socket socket) {
    ElasticPool.shared().execute(() -> HandshakeLimiter.close(socket));
  }

  /** Closes a socket without blocking, and discards the data that it has not sent. */
  static void abort(Socket socket) {
    try {
      socket.setSoLinger(true, 0);
      closeLater(socket);
    } catch (SocketException e) {
      return; // The socket is closed already.
    }
  }

  @Override
  public void close(Socket socket) {
    HandshakeLimiter.close(socket);
  }

  @Override
  public ServerSocket createServerSocket(String service) throws IOException {
    return new GuardedServerSocket(this::accept, handshakes);
  }
}

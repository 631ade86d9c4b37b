package io.rulemaker.cli.cluster;

import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.value.FormatVersion;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.UnsupportedFormatException;
import io.rulemaker.common.DaemonThread;
import io.rulemaker.node.config.NodeRole;
import io.rulemaker.node.https.ServerCertificate;
import io.rulemaker.transport.AcceptLoop;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.PeerTls;
import io.rulemaker.transport.identity.Bytes;
import io.rulemaker.transport.identity.KeyFiles;
import io.rulemaker.transport.identity.KeyList;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary TLS server that enrolls the public key of a host with a valid join code, and sends it
 * the files needed to join this cluster. Codes are valid until this object is closed, and random
 * ones only once. The TLS key and certificate exist only in this object, so recorded traffic cannot
 * be decrypted later, even with the code.
 */
final class Invitation implements AutoCloseable {
  /**
   * The host for which a join code is issued.
   *
   * @param node its node name
   * @param role its role, as in {@code node.yaml}
   * @param addresses its addresses if it is a member; otherwise empty
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Guest(String node, String role, List<String> addresses) {
    Guest {
      Require.name(node, "node");
      Require.name(role, "role");
      addresses = Require.copyOrEmpty(addresses, "addresses");
    }

    static Guest member(String node, List<String> addresses) {
      return new Guest(node, NodeRole.MEMBER_NAME, addresses);
    }

    @JsonIgnore
    boolean isMember() {
      return role.equals(NodeRole.MEMBER_NAME);
    }
  }

  /**
   * The response to a join request.
   *
   * @param guest the name and role of the host; null if it was rejected
   * @param timeMs the inviting host's clock, in ms since the Unix epoch
   * @param port the port on which this node listens for other nodes; 0 if it does not listen
   * @param files the file contents by name
   * @param refused why the host was rejected; empty otherwise
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Welcome(Guest guest, long timeMs, int port, Map<String, byte[]> files, String refused) {
    Welcome {
      for (String name : Require.all(files, "files").keySet()) {
        if (!name.matches("\\w[\\w.-]*")) {
          throw new Require.InvalidFieldException("invalid file name");
        }
      }
    }

    /** Returns the content of a file; empty if it is missing. */
    String text(String name) {
      return new String(files.getOrDefault(name, new byte[0]), StandardCharsets.UTF_8);
    }
  }

  /** The default port. */
  static final int PORT = 7810;

  private static final Welcome REJECTION =
      rejection("the code was already used or has expired; request a new invitation");

  /**
   * The protocol version, sent as the first byte of a request. The rejection format is the same in
   * all versions.
   */
  static final FormatVersion FORMAT = new FormatVersion("join request", 2);

  /** The name of the inviting host's node.yaml in {@link Welcome#files}. */
  static final String NODE_YAML = "node.yaml";

  /** The name of the cluster's random ID in {@link Welcome#files}. */
  static final String CLUSTER_ID = "cluster-id";

  /** The name of the known and invited nodes, one per line, in {@link Welcome#files}. */
  static final String NODES = "nodes";

  static final ObjectMapper JSON = new ObjectMapper();

  private static final Logger LOG = LoggerFactory.getLogger(Invitation.class);

  /** The time limit for the TLS handshake and the join request together. */
  private static final int HANDSHAKE_TIMEOUT_MS = 10_000;

  /** The length of a P-256 public key in X.509 format. */
  static final int PUBLIC_KEY_BYTES = 91;

  private final ServerCertificate certificate;
  private final SSLContext context;
  private final ServerSocket server;
  private final HandshakeLimiter handshakes = new HandshakeLimiter(Set.of(), HANDSHAKE_TIMEOUT_MS);
  private final Map<JoinCode, Offer> codes = new LinkedHashMap<>();
  private final BlockingQueue<Guest> joined = new LinkedBlockingQueue<>();
  private final int nodePort;
  private final Enrollment enrollment;

  /** Admits a host to the cluster. */
  interface Enrollment {
    /** Enrolls a public key in X.509 format, and returns the new key list. */
    KeyList enroll(Guest guest, byte[] publicKey);
  }

  /** The invited host of a join code, and the files to send to that host. */
  private record Offer(Guest guest, Map<String, byte[]> files, boolean singleUse) {}

  /**
   * Starts listening for join requests.
   *
   * @param nodePort the port on which this node listens for other nodes
   * @throws IOException if it cannot listen; the message is meant for the operator, and lacks a
   *     final period
   */
  Invitation(InetSocketAddress listen, int nodePort, Enrollment enrollment) throws IOException {
    this(listen, ServerCertificate.generate(List.of("invitation")), nodePort, enrollment);
  }

  /** Starts listening with a certificate that was generated for this invitation. */
  Invitation(
      InetSocketAddress listen, ServerCertificate certificate, int nodePort, Enrollment enrollment)
      throws IOException {
    this.enrollment = enrollment;
    this.nodePort = nodePort;
    this.certificate = certificate;
    this.context = PeerTls.context(certificate.key(), certificate.chain(), guests -> {});
    this.server = new ServerSocket();
    try {
      server.setReuseAddress(true);
      server.bind(listen);
    } catch (IOException e) {
      server.close();
      throw new IOException(
          "Cannot listen on '%s': %s. Stop any other 'cluster invite' or 'cluster setup'"
              .formatted(listen, e.getMessage()),
          e);
    }
    DaemonThread.begin(() -> AcceptLoop.run(server, this::admit), "invitation");
  }

  int port() {
    return server.getLocalPort();
  }

  /**
   * Creates a join code for one host.
   *
   * @param files the contents of the files to send to the host, by file name
   */
  synchronized JoinCode invite(Guest guest, Map<String, byte[]> files)
      throws GeneralSecurityException {
    JoinCode code = JoinCode.make(certificate.chain().get(0));
    codes.put(code, new Offer(guest, Map.copyOf(files), true));
    return code;
  }

  /** Accepts a code that a host derives itself. The {@link Enrollment} must limit its use. */
  synchronized void accept(JoinCode code, Guest guest, Map<String, byte[]> files) {
    codes.put(code, new Offer(guest, Map.copyOf(files), false));
  }

  /** Returns the next host that joins, or null once {@link System#nanoTime} passes the deadline. */
  Guest await(long deadlineNanos) {
    try {
      return joined.poll(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw TRY_AGAIN.exception(e, "Interrupted while waiting for hosts to join.");
    }
  }

  private void admit(Socket raw) {
    HandshakeLimiter.Slot slot = handshakes.acquire(raw);
    DaemonThread.begin(() -> answer(raw, slot), "invitation");
  }

  private void answer(Socket raw, HandshakeLimiter.Slot slot) {
    Welcome welcome;
    try (slot;
        SSLSocket socket =
            (SSLSocket) context.getSocketFactory().createSocket(raw, null, /* autoClose= */ true)) {
      socket.setUseClientMode(false);
      welcome = respond(socket.getInputStream());
      socket.getOutputStream().write(JSON.writeValueAsBytes(welcome));
      socket.getOutputStream().flush();
    } catch (IOException e) {
      LOG.debug("Join connection from {} failed: {}", raw.getInetAddress(), e.getMessage());
      return;
    }
    if (welcome.files().containsKey(KeyFiles.LIST)) {
      joined.add(welcome.guest());
    }
  }

  /**
   * Reads a join request, and enrolls the host if its code is valid. A key of zeros requests a
   * preview, which keeps the code valid and omits node.yaml, because that may contain passwords.
   */
  Welcome respond(InputStream request) throws IOException {
    try {
      FORMAT.check(request.read());
    } catch (UnsupportedFormatException e) {
      return rejection(e.getMessage());
    }
    byte[] secret = request.readNBytes(JoinCode.SECRET_BYTES);
    byte[] publicKey = request.readNBytes(PUBLIC_KEY_BYTES);
    boolean preview = Arrays.equals(publicKey, new byte[PUBLIC_KEY_BYTES]);
    Offer offer = find(secret, /* redeem= */ !preview);
    if (offer == null) {
      return REJECTION;
    }
    Map<String, byte[]> files = new HashMap<>(offer.files());
    try {
      if (preview) {
        files.remove(NODE_YAML);
      } else {
        files.put(KeyFiles.LIST, Bytes.utf8(enrollment.enroll(offer.guest(), publicKey).text()));
      }
    } catch (AdminException e) {
      return rejection(e.getMessage());
    }
    return new Welcome(offer.guest(), System.currentTimeMillis(), nodePort, files, "");
  }

  private static Welcome rejection(String reason) {
    return new Welcome(null, 0, 0, Map.of(), reason);
  }

  /** Returns the offer for a secret, or null if no code matches. A redeemed code is invalid. */
  private synchronized Offer find(byte[] secret, boolean redeem) {
    Optional<JoinCode> code = codes.keySet().stream().filter(it -> it.admits(secret)).findFirst();
    Offer offer = code.map(codes::get).orElse(null);
    if (offer != null && redeem && offer.singleUse()) {
      codes.remove(code.get());
    }
    return offer;
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}

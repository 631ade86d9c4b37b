package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.ClusterLink;
import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.controller.port.Message;
import io.rulemaker.transport.jgroups.JGroupsChannel;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jgroups.Version;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that a host without an enrolled key cannot join or send messages, and that garbage input
 * does no harm.
 */
@Tag("system")
class JGroupsLinkSecurityTest {
  @TempDir Path dir;

  private final TestKeys keys = TestKeys.temporary();
  private final Path key = keys.of("a");
  private final PeerGroup group = new PeerGroup(keys);

  @AfterEach
  void tearDown() {
    group.close();
  }

  @Test
  void rejectsPeerWithDifferentKey() throws Exception {
    List<Peer> peers = group.start("a", "b");
    int marked = peers.get(0).mark();
    Peer c = group.startWith(new TestKeys(dir).of("c"), "c");
    c.awaitView(0, "c");
    c.sendCommand("burst 100");
    c.await(0, line -> line.equals("GOT c burst 99"), "its own messages");
    Thread.sleep(3_000); // Long enough for several merge attempts.
    // The only expected output is the reason why c is not connected.
    assertTrue(
        peers.get(0).since(marked).stream().allMatch(line -> line.text().startsWith("LINK c 0: ")),
        () -> "a is connected to c: " + peers.get(0).since(marked));
    assertTrue(
        c.since(0).stream().noneMatch(line -> line.text().matches("VIEW .*,.*|GOT [ab] .*")),
        () -> "c is connected to the others: " + c.since(0));
  }

  @Test
  void disconnectsRemovedMemberAndSendsItTheReason() throws Exception {
    List<Peer> peers = group.start("a", "b", "c");
    int marked = peers.get(1).mark();

    keys.remove("a", "c");

    peers.get(2).await(0, "REMOVED"::equals, "its removal");
    peers.get(1).await(marked, line -> line.matches("VIEW [ab],[ab]"), "a view without c");
  }

  /** Returns a TLS context that trusts any peer and presents no key. */
  private static SSLContext anonymousContext() throws Exception {
    X509TrustManager trustAll =
        new X509TrustManager() {
          @Override
          public void checkClientTrusted(X509Certificate[] chain, String type) {}

          @Override
          public void checkServerTrusted(X509Certificate[] chain, String type) {}

          @Override
          public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
          }
        };
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {trustAll}, null);
    return context;
  }

  private Socket plain(String member) throws IOException {
    String address = group.members().get(member);
    int colon = address.indexOf(':');
    return new Socket(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
  }

  private SSLSocket encrypted(SSLContext context, String member) throws IOException {
    return (SSLSocket)
        context.getSocketFactory().createSocket(plain(member), "member", 1, /* autoClose= */ true);
  }

  @Test
  void prefersChaCha20ButAcceptsAes() throws Exception {
    group.start("a");
    String aes = "TLS_AES_256_GCM_SHA384";
    String chaCha = "TLS_CHACHA20_POLY1305_SHA256";

    assertEquals(chaCha, negotiate(aes, chaCha));
    assertEquals(aes, negotiate(aes));
  }

  private String negotiate(String... suites) throws Exception {
    try (SSLSocket socket = encrypted(keys.identity("d").key().tls(chain -> {}), "a")) {
      socket.setEnabledCipherSuites(suites);
      return socket.getSession().getCipherSuite();
    }
  }

  @Test
  void rejectsClientWithoutCertificate() throws Exception {
    group.start("a");
    try (SSLSocket socket = encrypted(anonymousContext(), "a")) {
      socket.setSoTimeout(20_000);
      assertThrows(
          IOException.class,
          () -> {
            socket.startHandshake();
            if (socket.getInputStream().read() < 0) {
              throw new IOException("closed");
            }
          });
    }
  }

  @Test
  void toleratesGarbageInputAndIdleConnections() throws Exception {
    List<Peer> peers = group.start("a", "b");
    int marked = peers.get(1).mark();
    Random random = new Random(7);
    List<Socket> silent = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      silent.add(plain("a"));
      try (Socket socket = plain("a")) {
        socket.getOutputStream().write(randomBytes(random, 1 + random.nextInt(2_000)));
      } catch (IOException e) {
        assertFalse(
            e.getMessage().isEmpty()); // The server closed the connection, which is acceptable.
      }
    }
    SSLContext memberContext = keys.identity("d").key().tls(chain -> {});
    for (int i = 0; i < 30; i++) {
      try (SSLSocket socket = encrypted(memberContext, "a")) {
        sendGarbageAsMember(socket, random);
      } catch (IOException e) {
        assertFalse(e.getMessage().isEmpty());
      }
    }
    // All members still work, and another can join despite the idle connections.
    group.start("c").get(0).awaitView(0, "a", "b", "c");
    peers.get(0).sendCommand("send b hello");
    peers.get(1).await(marked, line -> line.equals("GOT a hello"), "a message");
    assertTrue(peers.get(1).since(marked).stream().noneMatch(line -> line.text().equals("VIEW b")));
    for (Socket socket : silent) {
      socket.close();
    }
  }

  /**
   * Opens more connections than there are handshake slots; each sends one byte at a time to avoid
   * the read timeout.
   */
  @Test
  void slowHandshakesDoNotLockOutMembers() throws Exception {
    List<Peer> peers = group.start("a", "b");
    AtomicBoolean attack = new AtomicBoolean(true);
    List<Thread> attackers = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      Thread attacker = new Thread(() -> holdHandshakeOpen(attack));
      attackers.add(attacker);
      attacker.start();
    }
    try {
      Thread.sleep(1_000); // Wait until all handshake slots are taken.
      int marked = peers.get(0).mark();
      peers.get(1).close();
      peers.get(0).awaitView(marked, "a");
      group.start("b").get(0).awaitView(0, "a", "b");
    } finally {
      attack.set(false);
      for (Thread attacker : attackers) {
        attacker.join();
      }
    }
  }

  private void holdHandshakeOpen(AtomicBoolean attack) {
    while (attack.get()) {
      try (Socket socket = plain("a")) {
        socket.getOutputStream().write(new byte[] {0x16, 0x03, 0x01, 0x02});
        while (attack.get()) {
          socket.getOutputStream().write(0);
          Thread.sleep(500);
        }
      } catch (IOException | InterruptedException e) {
        assertFalse(e.toString().isEmpty()); // Disconnected; the attacker reconnects.
      }
    }
  }

  @Test
  void reportsWhyMissingMemberIsNotConnected() throws Exception {
    Peer a = group.startWith(key, "a");
    a.await(
        0, line -> line.startsWith("LINK b 0: connection refused"), "the reason why b is missing");
    group.startWith(new TestKeys(dir).of("b"), "b");
    a.await(
        0,
        line -> line.startsWith("LINK b 0: authentication failed: its key belongs to another"),
        "the key mismatch of b");
  }

  @Test
  void rejectsLoopbackAddressWhenPeersAreRemote() {
    Map<String, List<String>> members =
        Map.of("a", List.of("127.0.1.1:5405"), "b", List.of("192.0.2.1:5405"));
    assertEquals(
        "address of node 'a' resolves to '127.0.1.1:5405', which other hosts cannot"
            + " reach; specify its IP address, or remove 'a' from the '127.0.1.1' line in"
            + " /etc/hosts",
        openError(new LinkSettings("a", "test", members.get("a"), members, key, 1_000)));
  }

  private static byte[] randomBytes(Random random, int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  /**
   * Sends a valid transport preamble, followed by frames with random content, the last with a wrong
   * length.
   */
  private static void sendGarbageAsMember(SSLSocket socket, Random random) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    IpAddress address = new IpAddress(InetAddress.getLoopbackAddress(), 1 + random.nextInt(60_000));
    out.write(new byte[] {'b', 'e', 'l', 'a'});
    out.writeShort(Version.version);
    out.writeShort(address.serializedSize());
    address.writeTo(out);
    for (int frame = 0; frame < 5; frame++) {
      byte[] body = randomBytes(random, 1 + random.nextInt(500));
      out.writeInt(frame == 4 ? random.nextInt() : body.length);
      if (frame % 2 == 0) {
        out.writeShort(Version.version);
      }
      out.write(body);
    }
    OutputStream to = socket.getOutputStream();
    to.write(bytes.toByteArray());
    to.flush();
  }

  /** Returns the error message that an operator gets for invalid settings. */
  private static String openError(LinkSettings settings) {
    ClusterLink.Listener noOpListener =
        new ClusterLink.Listener() {
          @Override
          public void viewed(ClusterView view) {}

          @Override
          public void received(String sender, Message message) {}
        };
    try (ClusterLink link = new CamelClusterLink("a", new JGroupsChannel(settings))) {
      return assertThrows(LinkException.class, () -> link.open(noOpListener)).getMessage();
    }
  }

  private static LinkSettings settings(String address, Path key) {
    return new LinkSettings(
        "a", "test", List.of(address), Map.of(), key, PeerGroup.LOSS_DETECTION_MS);
  }

  @Test
  void rejectsAddressInUse() throws Exception {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      String address = "127.0.0.1:" + other.getLocalPort();
      assertEquals(
          "cannot listen on '"
              + address
              + "': the address is in use, or does not belong to this host",
          openError(settings(address, key)));
    }
  }

  @Test
  void rejectsAddressOfAnotherHost() {
    assertEquals(
        "cannot listen on '192.0.2.1:5405': the address is in use, or does not belong"
            + " to this host",
        openError(settings("192.0.2.1:5405", key)));
  }

  @Test
  void opensIfAtLeastOneAddressIsUsable() throws Exception {
    String good = Loopback.free(1, 1).get(0).get(0);
    List<String> addresses = List.of("192.0.2.1:5405", good);
    LinkSettings settings =
        new LinkSettings("a", "test", addresses, Map.of("a", addresses), key, 1_000);
    List<String> seen = new CopyOnWriteArrayList<>();
    ClusterLink.Listener listener =
        new ClusterLink.Listener() {
          @Override
          public void viewed(ClusterView view) {
            seen.addAll(view.members());
          }

          @Override
          public void received(String sender, Message message) {}
        };
    try (ClusterLink link = new CamelClusterLink("a", new JGroupsChannel(settings))) {
      link.open(listener);
      for (int i = 0; seen.isEmpty() && i < 1_000; i++) {
        Thread.sleep(10);
      }
      assertEquals(List.of("a"), seen);
    }
    List<String> bad = List.of("192.0.2.1:5405", "198.51.100.1:5405");
    assertEquals(
        "cannot listen on '192.0.2.1:5405, 198.51.100.1:5405': the address is in use,"
            + " or does not belong to this host",
        openError(new LinkSettings("a", "test", bad, Map.of(), key, 1_000)));
  }

  @Test
  void rejectsMalformedAddress() {
    assertEquals(
        "invalid address of this node: 'web1'; expected host:port",
        openError(settings("web1", key)));
    assertEquals(
        "invalid address of node 'b': 'b:x'; expected host:port",
        openError(
            new LinkSettings(
                "a", "test", List.of("127.0.0.1:5405"), Map.of("b", List.of("b:x")), key, 1_000)));
  }

  @Test
  void rejectsKeyFileReadableByOthers() throws Exception {
    Path open = key;
    Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rw-r-----"));
    assertEquals(
        "node key '" + open + "' is accessible to other users; run: chmod 600 " + open,
        openError(settings("127.0.0.1:5405", open)));
  }

  @Test
  void rejectsMissingOrMalformedKeyFile() throws Exception {
    Path missing = dir.resolve("missing");
    assertEquals(
        "node key '"
            + missing
            + "' does not exist; join this node again with 'rulemaker cluster invite NODE --new-key' on a member",
        openError(settings("127.0.0.1:5405", missing)));
    Path garbage = Files.writeString(dir.resolve("garbage"), "secret");
    Files.setPosixFilePermissions(garbage, PosixFilePermissions.fromString("rw-------"));
    assertTrue(
        openError(settings("127.0.0.1:5405", garbage))
            .startsWith("node key '" + garbage + "' is corrupt; "));
  }

  @Test
  void rejectsKeyOfAnotherNode() {
    String error = openError(settings("127.0.0.1:5405", keys.of("b")));
    assertTrue(error.contains("belongs to 'b', not 'a'"), error);
  }

  @Test
  void rejectsTooShortLossDetection() {
    assertEquals(
        "loss-detection of 100 ms is below the minimum of 300 ms: a busy host"
            + " would be declared lost",
        openError(new LinkSettings("a", "test", List.of("127.0.0.1:5405"), Map.of(), key, 100)));
  }
}

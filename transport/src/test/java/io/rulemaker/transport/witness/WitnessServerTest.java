package io.rulemaker.transport.witness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.release.HostReleases;
import io.rulemaker.common.release.Release;
import io.rulemaker.common.release.WitnessReleases;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.WitnessMessage.Refusal;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.transport.Certificates;
import io.rulemaker.transport.HandshakeLimiter;
import io.rulemaker.transport.TestKeys;
import io.rulemaker.transport.identity.EnrolledKey;
import io.rulemaker.transport.identity.NodeKey;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a witness with members of two clusters over real connections. */
@Timeout(60)
class WitnessServerTest {
  private static final long LEASE_MS = 60_000;

  private final Map<String, TestKeys> keys = new HashMap<>();
  @TempDir Path directory;
  private final FakeSwitch release = new FakeSwitch();
  private WitnessServer server;
  private Thread thread;
  private String address;

  private static final class FakeSwitch implements ReleaseSwitch {
    final AtomicInteger restarts = new AtomicInteger();

    @Override
    public HostReleases releases() {
      return new HostReleases(
          new Release("1-00000000.00000000"), new Release("2-0000000a.00000000"));
    }

    @Override
    public void restart() {
      restarts.incrementAndGet();
    }
  }

  @Test
  void restartsOnlyForTheProgramThatItHasInstalled() throws InterruptedException {
    try (VoteClient member = new VoteClient("one", "a")) {
      member.link.requestRelease("3-0000000b");
      member.ask(1);
      member.link.keepAlive(address);
      member.ask(2);
      assertEquals(
          Optional.of(new WitnessReleases(release.releases(), false)), member.link.releases());
      assertEquals(0, release.restarts.get());

      member.link.requestRelease("2-0000000a");
      member.link.keepAlive(address);
      member.ask(3);

      assertEquals(1, release.restarts.get());
    }
  }

  @Test
  void reportsThatItServesAnotherCluster() throws InterruptedException {
    try (VoteClient first = new VoteClient("one", "a");
        VoteClient second = new VoteClient("two", "a")) {
      first.ask(1);
      second.ask(1);

      assertTrue(second.link.releases().orElseThrow().shared());
    }
  }

  @BeforeEach
  void serve() throws Exception {
    for (String cluster : List.of("one", "two", "stranger")) {
      keys.put(cluster, new TestKeys(directory.resolve(cluster)));
    }
    enroll("one");
    enroll("two");
    start("own", 0);
  }

  private Path enroll(String cluster) throws IOException {
    PublicNodeKey member = keys.get(cluster).identity("a").key().publicKey();
    return EnrolledClusters.enroll(directory.resolve("enrolled"), member);
  }

  private void start(String key, int port) throws Exception {
    InetSocketAddress listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    NodeKey own = keys.get("stranger").identity(key.equals("own") ? "c" : "d").key();
    Path state = directory.resolve("b");
    EnrolledClusters clusters = new EnrolledClusters(directory.resolve("enrolled"), state);
    server = new WitnessServer(listen, own, clusters, new BallotFiles(state), release);
    thread = new Thread(server::serve, "witness-server");
    thread.setDaemon(true);
    thread.start();
    address = WitnessAddress.parse("127.0.0.1:" + server.port()).lookUp(5_000).toString();
  }

  /** Waits for the server's thread, because the port stays bound while it is in accept(). */
  @AfterEach
  void stop() throws Exception {
    server.close();
    thread.join();
  }

  /** A member that requests votes with its own key. */
  private final class VoteClient implements AutoCloseable {
    private final BlockingQueue<WitnessVoteResponse> answers = new LinkedBlockingQueue<>();
    private final String node;
    private final WitnessLink link;

    VoteClient(String cluster, String node) {
      this.node = node;
      this.link =
          new WitnessLink(
              keys.get(cluster).of(node), node, LossDetection.DEFAULT, answers::add, miss -> {});
    }

    WitnessVoteResponse ask(long term) throws InterruptedException {
      ConfigurationVersion version = new ConfigurationVersion(0, 0, 1, 0);
      WitnessVoteResponse answer = null;
      // Retry, because a request that cannot be sent immediately is dropped.
      while (answer == null) {
        link.ask(address, new WitnessVoteRequest(node, term, LEASE_MS, version, null, term, null));
        answer = awaitResponse(term, 700);
      }
      return answer;
    }

    /** Returns the response for a term, or null. Skips late responses to retried requests. */
    WitnessVoteResponse awaitResponse(long term, long timeoutMs) throws InterruptedException {
      WitnessVoteResponse response;
      do {
        response = answers.poll(timeoutMs, TimeUnit.MILLISECONDS);
      } while (response != null && response.term() != term);
      return response;
    }

    @Override
    public void close() {
      link.close();
    }
  }

  private static void until(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(20);
    }
  }

  @Test
  void keepsSeparateVotePerClusterAcrossRestart() throws Exception {
    try (VoteClient a = new VoteClient("one", "a");
        VoteClient b = new VoteClient("one", "b");
        VoteClient other = new VoteClient("two", "a")) {
      WitnessVoteResponse given = a.ask(64);
      assertNull(given.refusal());
      assertEquals(Refusal.HELD, b.ask(65).refusal());
      WitnessVoteResponse elsewhere = other.ask(65);
      assertNull(elsewhere.refusal(), "another cluster");
      assertNotEquals(given.witness(), elsewhere.witness());

      int port = server.port();
      stop();
      start("own", port);
      WitnessVoteResponse after = b.ask(129);
      assertEquals(Refusal.HELD, after.refusal(), "the lease of a may still be valid");
      assertEquals(given.witness(), after.witness());
      assertTrue(a.link.state().up());
    }
  }

  @Test
  void doesNotGrantVoteThatCannotBePersisted() throws Exception {
    try (VoteClient a = new VoteClient("one", "a")) {
      assertNull(a.ask(64).refusal());
      Path files = directory.resolve("b");
      Files.move(files, directory.resolve("gone"));
      ConfigurationVersion version = new ConfigurationVersion(0, 0, 1, 0);
      a.link.ask(address, new WitnessVoteRequest("a", 128, LEASE_MS, version, null, 128, null));
      assertNull(a.awaitResponse(128, 1_000));
    }
  }

  @Test
  void rejectsWitnessWithDifferentCertificate() throws Exception {
    int port = server.port();
    stop();
    String before = address;
    start("two", port);
    assertNotEquals(before, address);
    try (VoteClient a = new VoteClient("one", "a")) {
      a.link.keepAlive(before);
      until(() -> a.link.state() != null);
      assertFalse(a.link.state().up());
      assertTrue(a.link.state().obstacle().contains("witness add"), a.link.state().obstacle());
    }
  }

  private SSLSocket connect(SSLContext client) throws IOException {
    return WitnessAddress.parse(address).connect(client, 30_000);
  }

  private SSLContext client(String cluster, String node) {
    return keys.get(cluster).identity(node).key().tls(chain -> {});
  }

  private static boolean isAnswered(SSLSocket socket) {
    try {
      socket.getOutputStream().write('\n');
      return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine()
          != null;
    } catch (IOException e) {
      return false;
    }
  }

  private boolean isServed(SSLContext client) {
    try (SSLSocket socket = connect(client)) {
      return isAnswered(socket);
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void rejectsUnenrolledClientsWithoutStoringState() throws Exception {
    assertFalse(isServed(client("stranger", "a")));
    try (Stream<Path> files = Files.list(directory.resolve("b"))) {
      assertEquals(List.of(), files.toList());
    }
    try (VoteClient a = new VoteClient("stranger", "a")) {
      a.link.keepAlive(address);
      until(() -> a.link.state() != null);
      String key = keys.get("stranger").identity("a").key().publicKey().toString();
      assertTrue(
          a.link.state().obstacle().endsWith("witness enroll " + key), a.link.state().obstacle());

      Path enrollment = enroll("stranger");
      assertNull(a.ask(64).refusal());
      assertTrue(isServed(client("stranger", "b")));
      assertFalse(isServed(client("stranger", "x")), "an executor");

      Files.delete(enrollment);
      assertFalse(isServed(client("stranger", "b")));
    }
  }

  @Tag("system")
  @Test
  void servesAllMembersAgainAfterConnectedMemberIsEnrolled() throws Exception {
    try (VoteClient a = new VoteClient("one", "a")) {
      a.ask(64);
    }
    try (VoteClient b = new VoteClient("one", "b")) {
      b.ask(128);

      EnrolledClusters.enroll(
          directory.resolve("enrolled"), keys.get("one").identity("b").key().publicKey());
      b.ask(192);

      assertTrue(isServed(client("one", "a")));
    }
  }

  @Test
  void endsConnectionOfKeyThatNewEnrollmentReplaces() throws Exception {
    String cluster = keys.get("one").identity("a").key().publicKey().cluster();
    try (SSLSocket open = connect(client("one", "a"))) {
      assertTrue(isAnswered(open));

      NodeKey replacement = NodeKey.create(cluster, "a", Certificates.newKeyPair());
      EnrolledClusters.enroll(directory.resolve("enrolled"), replacement.publicKey());

      assertFalse(isAnswered(open));
    }
  }

  @Test
  void rejectsRemovedMemberAcrossSessionsAndRestarts() throws Exception {
    SSLContext removed = client("one", "b");
    try (VoteClient a = new VoteClient("one", "a")) {
      a.ask(64);
      try (SSLSocket open = connect(removed)) {
        assertTrue(isAnswered(open));

        keys.get("one").remove("a", "b");
        a.link.keepAlive(address);
        a.ask(128);

        assertFalse(isAnswered(open));
      }
    }
    assertFalse(isServed(removed));
    stop();
    start("own", 0);
    assertFalse(isServed(client("one", "b")));
    assertTrue(isServed(client("one", "c")));
  }

  @Test
  void rejectsFormerMemberWhoseNameNowBelongsToAnExecutor() throws Exception {
    PublicNodeKey key = keys.get("one").identity("b").key().publicKey();
    try (VoteClient a = new VoteClient("one", "a")) {
      a.ask(64);
      try (SSLSocket open = connect(client("one", "b"))) {
        assertTrue(isAnswered(open));

        keys.get("one").files("a").update(list -> list.enroll(key, EnrolledKey.EXECUTOR));
        a.link.keepAlive(address);
        a.ask(128);

        assertFalse(isAnswered(open));
      }
    }
    assertFalse(isServed(client("one", "b")));
  }

  @Test
  void limitsTheConnectionsOfOneCluster() throws Exception {
    List<SSLSocket> sockets = new ArrayList<>();
    try (SSLSocket other = connect(client("two", "a"))) {
      for (int i = 0; i <= WitnessServer.MAX_CONNECTIONS_PER_CLUSTER; i++) {
        sockets.add(connect(client("one", "a")));
        assertTrue(isAnswered(sockets.get(i)));
      }
      assertFalse(isAnswered(sockets.get(0)));
      assertTrue(isAnswered(other));
    } finally {
      sockets.forEach(HandshakeLimiter::close);
    }
  }

  @Test
  void acceptsOnlyWellFormedAddresses() {
    assertEquals("w1:7820", WitnessAddress.parse("w1").where());
    assertEquals("[fd00::1]:99", WitnessAddress.parse("[fd00::1]:99").toString());
    for (String wrong : new String[] {"", "a b", "w1:", "w1:70000", "w1/xyz"}) {
      assertThrows(IllegalArgumentException.class, () -> WitnessAddress.parse(wrong), wrong);
    }
  }
}

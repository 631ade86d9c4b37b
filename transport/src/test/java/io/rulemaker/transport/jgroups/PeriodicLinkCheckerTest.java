package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.transport.Loopback;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.DefaultSocketFactory;
import org.jgroups.util.DefaultThreadFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when the connection on link 0 is closed, while link 1 keeps delivering packets. */
class PeriodicLinkCheckerTest {
  private static final long SILENCE_MS = 1_000;
  private static final long STEP_MS = 100;

  private final LinkFailureDetector detector = new LinkFailureDetector(SILENCE_MS);
  private ServerSocket peerSocket;
  private IpAddress peer;
  private LinkServers servers;
  private PeriodicLinkChecker checker;
  private Connection connection;
  private long nowMs;

  @BeforeEach
  void connect() throws Exception {
    List<InetSocketAddress> own = Addresses.parse("address", Loopback.free(1, 1).get(0));
    peerSocket = new ServerSocket(0, 1, own.get(0).getAddress());
    peer = new IpAddress(peerSocket.getInetAddress(), peerSocket.getLocalPort());
    LinkDirectory directory = new LinkDirectory();
    directory.learn("peer", List.of((InetSocketAddress) peerSocket.getLocalSocketAddress()));
    servers =
        new LinkServers(
            own,
            link ->
                new LinkServer(
                    new DefaultThreadFactory("link", true),
                    new DefaultSocketFactory(),
                    link,
                    own.get(link),
                    LinkDirectory.identity(own),
                    directory,
                    sender -> {}),
            (link, closed) -> {});
    servers.open();
    servers.start();
    servers.send(0, peer, new byte[1]);
    connection = servers.connection(peer, 0);
    detector.watch(Map.of(peer, 2), nowMs);
    checker = new PeriodicLinkChecker(detector, servers, () -> {}, links -> {});
  }

  @AfterEach
  void disconnect() throws Exception {
    servers.stop();
    peerSocket.close();
  }

  private void receiveFor(long durationMs, int... links) {
    for (long endMs = nowMs + durationMs; nowMs < endMs; ) {
      nowMs += STEP_MS;
      for (int link : links) {
        detector.recordArrival(peer, link, nowMs);
      }
      checker.closeSilentConnections(nowMs);
    }
  }

  @Test
  void closesConnectionOneTimeoutAfterItsLinkWentDown() {
    receiveFor(2 * SILENCE_MS, 1);
    assertFalse(connection.isClosed());

    receiveFor(STEP_MS, 1);
    assertTrue(connection.isClosed());
  }

  @Test
  void earlierOutageDoesNotShortenTheTimeout() {
    receiveFor(SILENCE_MS + STEP_MS, 1);
    assertFalse(detector.isUp(peer, 0));
    receiveFor(SILENCE_MS, 0, 1);

    receiveFor(2 * SILENCE_MS, 1);
    assertFalse(connection.isClosed());

    receiveFor(STEP_MS, 1);
    assertTrue(connection.isClosed());
  }
}

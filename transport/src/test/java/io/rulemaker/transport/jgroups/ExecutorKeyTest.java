package io.rulemaker.transport.jgroups;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.ClusterKey;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies that an executor's key authenticates that executor and no other node. */
class ExecutorKeyTest {
  private static final byte[] TEXT = "an action".getBytes(StandardCharsets.UTF_8);
  private static final Set<String> MEMBERS = Set.of("a", "b");

  @TempDir static Path directory;
  private static ClusterKey member;
  private static ClusterKey executor;

  @BeforeAll
  static void makeKeys() throws LinkException {
    ClusterKey.generate(directory.resolve("cluster.key"));
    member = ClusterKey.read(directory.resolve("cluster.key"));
    member.issue("x", directory.resolve("x.key"));
    executor = ClusterKey.read(directory.resolve("x.key"));
  }

  private static boolean isDelivered(ClusterKey key, String from, String claimed, String to)
      throws LinkException {
    SenderAuthentication reader =
        new SenderAuthentication(MEMBERS.contains(to) ? member : executor, to, MEMBERS);
    byte[] signed = new SenderAuthentication(key, from, MEMBERS).sign(to, TEXT);
    reader.verify(claimed, signed).ifPresent(body -> assertArrayEquals(TEXT, body));
    return reader.verify(claimed, signed).isPresent();
  }

  @Test
  void acceptsMessageWhenSenderNameMatchesKey() throws LinkException {
    assertTrue(isDelivered(member, "a", "a", "b"));
    assertTrue(isDelivered(member, "a", "a", "x"));
    assertTrue(isDelivered(executor, "x", "x", "a"));
  }

  @Test
  void executorCannotImpersonateOtherNodes() throws LinkException {
    for (String other : Set.of("b", "y")) {
      assertFalse(isDelivered(executor, "x", other, "a"), other);
      assertFalse(isDelivered(executor, other, other, "a"), other);
    }
  }

  @Test
  void rejectsTamperedOrMisaddressedMessage() throws LinkException {
    SenderAuthentication reader = new SenderAuthentication(member, "b", MEMBERS);
    byte[] signed = new SenderAuthentication(member, "a", MEMBERS).sign("b", TEXT);
    signed[0]++;
    assertTrue(reader.verify("a", signed).isEmpty());
    assertTrue(
        reader
            .verify("a", new SenderAuthentication(member, "a", MEMBERS).sign("x", TEXT))
            .isEmpty());
    assertTrue(reader.verify("a", new byte[3]).isEmpty());
  }

  /** During a membership change, some members already know a new member and others do not. */
  @Test
  void authenticatesBothDirectionsWhileMemberListsDiffer() throws LinkException {
    SenderAuthentication old = new SenderAuthentication(member, "a", Set.of("a"));
    SenderAuthentication added = new SenderAuthentication(member, "b", MEMBERS);
    assertTrue(old.verify("b", added.sign("a", TEXT)).isPresent());
    assertTrue(added.verify("a", old.sign("b", TEXT)).isPresent());
  }

  @Test
  void executorKeyCannotDeriveMemberSecretsOrIssueKeys() {
    assertThrows(IllegalStateException.class, () -> executor.memberSecret("anything"));
    assertThrows(LinkException.class, () -> executor.issue("y", directory.resolve("y.key")));
  }

  private static String handshake(ClusterKey server, ClusterKey client) throws Exception {
    try (SSLServerSocket serverSocket =
        (SSLServerSocket)
            server
                .tls()
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      serverSocket.setNeedClientAuth(true);
      CompletableFuture<String> received =
          CompletableFuture.supplyAsync(
              () -> {
                try (SSLSocket socket = (SSLSocket) serverSocket.accept()) {
                  return "" + socket.getInputStream().read();
                } catch (IOException e) {
                  return "refused";
                }
              });
      try (SSLSocket socket =
          (SSLSocket)
              client
                  .tls()
                  .getSocketFactory()
                  .createSocket(InetAddress.getLoopbackAddress(), serverSocket.getLocalPort())) {
        socket.getOutputStream().write(7);
      } catch (IOException e) {
        return "refused";
      }
      return received.get();
    }
  }

  @Test
  void acceptsTlsConnectionsOnlyWithinSameCluster() throws Exception {
    ClusterKey.generate(directory.resolve("other.key"));
    ClusterKey other = ClusterKey.read(directory.resolve("other.key"));
    other.issue("x", directory.resolve("other-x.key"));
    assertEquals("7", handshake(member, member));
    assertEquals("7", handshake(member, executor));
    assertEquals("7", handshake(executor, member));
    assertEquals("refused", handshake(member, other));
    assertEquals("refused", handshake(member, ClusterKey.read(directory.resolve("other-x.key"))));
    assertEquals("refused", handshake(executor, other));
  }
}

package io.rulemaker.node.channel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.Envelope;
import io.rulemaker.transport.WireFormat;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that the local socket server replies to its clients and that no client can disrupt the
 * others.
 */
@Timeout(120)
class LocalServerTest {
  @TempDir Path directory;
  private Path socket;
  private LocalServer server;

  @BeforeEach
  void listen() throws IOException {
    socket = directory.resolve("s");
    server =
        new LocalServer(
            socket,
            null,
            "n1",
            user ->
                (command, answer) -> {
                  if (command instanceof Command.GetRecording) {
                    answer.accept(new Reply.Done(user));
                  } else if (command instanceof Command.ConfirmDown down) {
                    answer.accept(new Reply.Done("confirmed " + down.node()));
                  } else if (command instanceof Command.Query) {
                    answer.accept(new Reply.Done("x".repeat(8_000_000)));
                  } // Other commands never get a reply.
                });
    server.start();
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  private void assertServerResponds() throws IOException {
    try (LiveClient client = LiveClient.connect(socket)) {
      assertEquals(new Reply.Done("confirmed n7"), client.ask(new Command.ConfirmDown("n7")));
    }
  }

  private SocketChannel rawClient() throws IOException {
    SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    channel.connect(UnixDomainSocketAddress.of(socket));
    return channel;
  }

  @Test
  void repliesToSequentialRequests() throws IOException {
    try (LiveClient client = LiveClient.connect(socket)) {
      for (int i = 0; i < 100; i++) {
        assertEquals(
            new Reply.Done("confirmed n" + i), client.ask(new Command.ConfirmDown("n" + i)));
      }
    }
  }

  @Test
  void clientNamesServiceIfConnectionIsReset() throws IOException {
    Path frozen = directory.resolve("frozen");
    try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      listener.bind(UnixDomainSocketAddress.of(frozen));
      try (LiveClient client = LiveClient.connect(frozen)) {
        listener.accept().close();

        IOException error = assertThrows(IOException.class, () -> client.ask(new Command.Query()));

        String expected = "node service at '" + frozen + "' closed the connection; see its log";
        assertTrue(error.getMessage().startsWith(expected), error.getMessage());
      }
    }
  }

  @Test
  void deliversLargeReplies() throws IOException {
    try (LiveClient client = LiveClient.connect(socket)) {
      Reply.Done done = assertInstanceOf(Reply.Done.class, client.ask(new Command.Query()));
      assertEquals(8_000_000, done.text().length());
    }
  }

  @Test
  void identifiesClientUser() throws IOException {
    try (LiveClient client = LiveClient.connect(socket)) {
      assertEquals(
          new Reply.Done(System.getProperty("user.name")),
          client.ask(new Command.GetRecording(0, 0, false)));
    }
  }

  @Test
  void restrictsSocketToOwnerAndGroup() throws IOException {
    assertEquals("rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(socket)));
  }

  @Test
  void rejectsMalformedFrameAndDisconnects() throws IOException {
    try (SocketChannel client = rawClient()) {
      client.write(ByteBuffer.wrap("nonsense\n".getBytes(StandardCharsets.UTF_8)));
      String answer =
          new String(Channels.newInputStream(client).readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(answer.contains("INVALID"), answer);
    }
    assertServerResponds();
  }

  @Test
  void rejectsMessageThatIsNotACommand() throws IOException {
    try (SocketChannel client = rawClient()) {
      String event =
          "{\"schema\":1,\"sender\":\"x\",\"number\":1,\"body\":"
              + "{\"is\":\"ShutdownRequested\",\"node\":\"n1\"}}\n";
      client.write(ByteBuffer.wrap(event.getBytes(StandardCharsets.UTF_8)));
      String answer =
          new String(Channels.newInputStream(client).readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(answer.contains("unexpected message type"), answer);
    }
    assertServerResponds();
  }

  /** A client skips a reply that does not have the number of its request. */
  @Test
  void answersUnknownCommandWithItsRequestNumber() throws Exception {
    try (SocketChannel client = rawClient()) {
      String request =
          "{\"schema\":1,\"sender\":\"x\",\"number\":7,\"body\":{\"is\":\"Future\"}}\n";
      client.write(ByteBuffer.wrap(request.getBytes(StandardCharsets.UTF_8)));
      Envelope answer =
          new WireFormat().read(Channels.newInputStream(client).readAllBytes()).orElseThrow();
      assertEquals(7, answer.number());
      assertTrue(answer.message().toString().contains("unknown command"), answer.toString());
    }
  }

  @Test
  void keepsServingAfterClientsSendRandomBytes() throws IOException {
    Random random = new Random(4711);
    for (int i = 0; i < 300; i++) {
      byte[] bytes = new byte[random.nextInt(500)];
      random.nextBytes(bytes);
      try (SocketChannel client = rawClient()) {
        client.write(ByteBuffer.wrap(bytes));
        client.write(ByteBuffer.wrap(new byte[] {'\n'}));
      } catch (IOException e) {
        continue; // the server may disconnect while the client is still writing
      }
    }
    assertServerResponds();
  }

  @Test
  void disconnectsClientThatSendsOversizedFrame() throws IOException {
    try (SocketChannel client = rawClient()) {
      ByteBuffer chunk = ByteBuffer.allocate(1 << 20);
      assertThrows(
          IOException.class,
          () -> {
            for (int i = 0; i <= LiveClient.FRAME_LIMIT_BYTES >> 19; i++) {
              chunk.clear();
              while (chunk.hasRemaining()) {
                client.write(chunk);
              }
            }
          });
    }
    assertServerResponds();
  }

  @Test
  void doesNotBlockOnStalledClients() throws IOException {
    List<SocketChannel> stalled = new ArrayList<>();
    try {
      // Each client requests a large reply and never reads it. Only root may have more clients.
      for (int i = 0; i < LocalSockets.MAX_CLIENTS_PER_USER - 3; i++) {
        SocketChannel client = rawClient();
        stalled.add(client);
        String query = "{\"schema\":1,\"sender\":\"x\",\"number\":1,\"body\":{\"is\":\"Query\"}}\n";
        client.write(ByteBuffer.wrap(query.getBytes(StandardCharsets.UTF_8)));
      }
      SocketChannel half = rawClient();
      stalled.add(half);
      half.write(ByteBuffer.wrap("{\"schema\":".getBytes(StandardCharsets.UTF_8)));
      assertServerResponds();
    } finally {
      for (SocketChannel client : stalled) {
        client.close();
      }
    }
    assertServerResponds();
  }

  @Test
  void recoversAfterConnectionLimitIsExceeded() throws Exception {
    List<SocketChannel> many = new ArrayList<>();
    try {
      for (int i = 0; i < LocalSockets.MAX_CLIENTS + 10; i++) {
        many.add(rawClient());
      }
    } finally {
      for (SocketChannel client : many) {
        client.close();
      }
    }
    awaitServerResponds();
  }

  /** Retries the request, because the server needs a moment to notice the closed connections. */
  private void awaitServerResponds() throws Exception {
    for (int attempt = 0; ; attempt++) {
      try {
        assertServerResponds();
        return;
      } catch (IOException e) {
        if (attempt == 200) {
          throw e;
        }
        Thread.sleep(50);
      }
    }
  }

  @Test
  void enforcesPerUserConnectionLimits() {
    List<String> ofJoe = Collections.nCopies(LocalSockets.MAX_CLIENTS_PER_USER, "joe");
    assertFalse(LocalSockets.canAcceptClient("joe", ofJoe));
    assertTrue(LocalSockets.canAcceptClient("ann", ofJoe));
    List<String> ofMany = new ArrayList<>();
    for (int i = 0; i < LocalSockets.MAX_CLIENTS; i++) {
      ofMany.add("user" + i);
    }
    assertFalse(LocalSockets.canAcceptClient("ann", ofMany));
    assertTrue(LocalSockets.canAcceptClient("root", ofMany));
    List<String> ofRoot = Collections.nCopies(LocalSockets.MAX_CLIENTS, "root");
    assertFalse(LocalSockets.canAcceptClient("root", ofRoot));
    assertTrue(LocalSockets.canAcceptClient("joe", ofRoot));
  }

  @Test
  void reportsReplyTimeout() throws IOException {
    try (LiveClient client = LiveClient.connect(socket)) {
      IOException late =
          assertThrows(IOException.class, () -> client.ask(new Command.FenceNow("n1", "off"), 100));
      assertTrue(late.getMessage().contains("did not respond in time"), late.getMessage());
    }
  }

  @Test
  void reportsMissingSocket() {
    IOException failure =
        assertThrows(IOException.class, () -> LiveClient.connect(directory.resolve("none")));
    // The systemd unit serves only the default socket, so the message does not mention it.
    assertTrue(
        failure.getMessage().endsWith("no such socket; is it running?"), failure.getMessage());
  }

  @Test
  void replacesStaleSocketButNotActiveOne() throws IOException {
    assertThrows(
        IOException.class, () -> new LocalServer(socket, null, "n2", user -> (c, a) -> {}));
    Path abandoned = directory.resolve("abandoned");
    // Never listen: a process that another thread is starting would keep the socket open briefly.
    try (SocketChannel dead = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      dead.bind(UnixDomainSocketAddress.of(abandoned));
    }
    new LocalServer(abandoned, null, "n2", user -> (c, a) -> {}).close();
  }
}

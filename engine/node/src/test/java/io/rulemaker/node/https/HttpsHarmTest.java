package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that no HTTPS client can disrupt the node or block other clients. */
@Timeout(120)
@Tag("system")
class HttpsHarmTest extends HttpsTest {
  private static final int TIMEOUT_MS = 2_000;

  /**
   * A connection timeout that no test reaches. A test therefore fails if its request is served only
   * after the slow clients time out.
   */
  private static final int NO_TIMEOUT_MS = 600_000;

  private void restartWithTimeouts(int timeoutMs) {
    service.close();
    startService(new ConnectionDeadlines.Timeouts(timeoutMs, timeoutMs, timeoutMs));
  }

  private Socket plain() throws IOException {
    Socket socket = new Socket(address().getAddress(), address().getPort());
    socket.setSoTimeout(30_000);
    return socket;
  }

  private Socket encrypted() throws IOException {
    Socket socket =
        trust.getSocketFactory().createSocket(address().getAddress(), address().getPort());
    socket.setSoTimeout(30_000);
    return socket;
  }

  private static void write(Socket socket, String text) throws IOException {
    OutputStream out = socket.getOutputStream();
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  @Test
  void doesNotAnswerPlaintextRequests() throws Exception {
    try (Socket socket = plain()) {
      write(socket, "GET /health HTTP/1.1\r\nHost: x\r\n\r\n");
      byte[] response = allOf(socket);
      assertTrue(
          !new String(response, StandardCharsets.ISO_8859_1).contains("ok"),
          "a plaintext request was served");
    }
    assertEquals(200, get("/api/v1/status").statusCode());
  }

  private static byte[] allOf(Socket socket) throws IOException {
    try (InputStream in = socket.getInputStream()) {
      return in.readAllBytes();
    } catch (SocketTimeoutException e) {
      throw e;
    } catch (IOException e) {
      return new byte[0]; // A connection reset also counts as no response.
    }
  }

  @Test
  void survivesRandomBytes() throws Exception {
    Random random = new Random(4711);
    String operator = "Authorization: " + basic("alice", alicesToken) + "\r\n";
    for (int i = 0; i < 60; i++) {
      byte[] junk = new byte[random.nextInt(300)];
      random.nextBytes(junk);
      try (Socket socket = i % 3 == 0 ? plain() : encrypted()) {
        if (i % 3 == 1) {
          write(
              socket,
              "POST /ask HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
                  + operator
                  + "Content-Length: "
                  + junk.length
                  + "\r\n\r\n");
        }
        socket.getOutputStream().write(junk);
        socket.getOutputStream().flush();
      } catch (IOException e) {
        assertTrue(i % 3 != 1, "a well-formed request was aborted: " + e);
      }
    }
    assertEquals(200, get("/api/v1/status").statusCode());
    assertTrue(cluster.receivedCommands.isEmpty(), cluster.receivedCommands.toString());
  }

  @Test
  void rejectsOversizedRequestsWithoutReadingThem() throws Exception {
    // Only the raw socket is closed: a graceful TLS close would wait for the peer.
    try (Socket raw = plain()) {
      Socket socket =
          trust.getSocketFactory().createSocket(raw, "localhost", address().getPort(), false);
      write(
          socket,
          "POST /ask HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nAuthorization: "
              + basic("alice", alicesToken)
              + "\r\nContent-Length: 9999999999\r\n\r\n");
      byte[] start = socket.getInputStream().readNBytes(12);
      assertEquals("HTTP/1.1 413", new String(start, StandardCharsets.UTF_8));
    }
    try (Socket socket = encrypted()) {
      write(socket, "GET / HTTP/1.1\r\nX: " + "x".repeat(100_000));
      assertTrue(
          !new String(allOf(socket), StandardCharsets.UTF_8).contains("200"),
          "oversized headers were accepted");
    } catch (IOException e) {
      assertTrue(e.getMessage() != null, "closed while the client was writing");
    }
    assertEquals(200, get("/api/v1/status").statusCode());
  }

  /**
   * With a buffer pool, the unread bytes of about 1% of these requests become the start of the next
   * client's request.
   */
  @ParameterizedTest
  @ValueSource(strings = {"X: ", "Invalid header name: "})
  void rejectedRequestsDoNotCorruptOtherConnections(String header) throws Exception {
    String malformed = "GET / HTTP/1.1\r\n" + header + "x".repeat(100_000);
    for (int round = 0; round < 750; round++) {
      try (Socket socket = encrypted()) {
        socket.setTcpNoDelay(true);
        write(socket, malformed);
        allOf(socket);
      } catch (SocketException | SSLException e) {
        // The server may close the connection while the client is still writing.
      }
      try (Socket socket = encrypted()) {
        socket.setTcpNoDelay(true);
        write(socket, "GET /health HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
        String response = new String(allOf(socket), StandardCharsets.UTF_8);
        assertTrue(response.startsWith("HTTP/1.1 200"), "round " + round + ": " + response);
      }
    }
  }

  @Test
  void slowHandshakesDoNotBlockOtherClients() throws Exception {
    restartWithTimeouts(NO_TIMEOUT_MS);
    List<Socket> slow = new ArrayList<>();
    try {
      for (int i = 0; i < 300; i++) {
        slow.add(plain());
      }
      for (byte each : new byte[] {0x16, 0x03, 0x01, 0x02}) {
        for (Socket socket : slow) {
          try {
            socket.getOutputStream().write(each);
          } catch (IOException e) {
            assertTrue(e.getMessage() != null, "evicted connections are closed");
          }
        }
        assertEquals(200, get("/api/v1/status").statusCode());
      }
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }
  }

  @Test
  void incompleteRequestsDoNotBlockOtherClients() throws Exception {
    restartWithTimeouts(NO_TIMEOUT_MS);
    List<Socket> slow = new ArrayList<>();
    try {
      for (int i = 0; i < 60; i++) {
        slow.add(plain()); // This client sends nothing.
      }
      for (int i = 0; i < 20; i++) {
        Socket half = plain(); // This client sends only the first bytes of a TLS handshake.
        half.getOutputStream().write(new byte[] {0x16, 0x03, 0x01, 0x02, 0x00, 0x01});
        slow.add(half);
        Socket request = encrypted();
        write(request, "POST /ask HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\nAuthor");
        slow.add(request);
      }
      assertEquals(200, get("/api/v1/status").statusCode());
      assertEquals(200, send(request("/health")).statusCode());
    } finally {
      for (Socket socket : slow) {
        socket.close();
      }
    }
  }

  @Test
  void disconnectsStalledClients() throws Exception {
    restartWithTimeouts(TIMEOUT_MS);
    try (Socket silent = plain();
        Socket handshake = plain();
        Socket request = encrypted()) {
      handshake.getOutputStream().write(new byte[] {0x16, 0x03, 0x01, 0x02, 0x00, 0x01});
      write(request, "POST /ask HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\nAuthor");
      for (Socket socket : List.of(silent, handshake, request)) {
        socket.setSoTimeout(5 * TIMEOUT_MS);
        assertEquals(0, allOf(socket).length);
      }
    }
  }

  /** An idle timeout alone would never disconnect a client that keeps sending single bytes. */
  @Test
  void disconnectsClientThatTricklesHeadersOrBody() throws Exception {
    restartWithTimeouts(TIMEOUT_MS);
    String first = "GET /health HTTP/1.1\r\nHost: x\r\n\r\n";
    String headers = "GET /health HTTP/1.1\r\nHost: x\r\nX: ";
    for (String start : List.of(headers, first + headers, postHeaders(1_000))) {
      try (Socket socket = encrypted()) {
        write(socket, start);
        assertThrows(IOException.class, () -> trickle(socket), start);
      }
    }
  }

  private static void trickle(Socket socket) throws Exception {
    for (int elapsedMs = 0; elapsedMs < 8 * TIMEOUT_MS; elapsedMs += 100) {
      write(socket, "x");
      Thread.sleep(100);
    }
  }

  private String postHeaders(int contentLength) {
    return "POST /ask HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nAuthorization: %s\r\n"
            .formatted(basic("alice", alicesToken))
        + "Expect: 100-continue\r\nContent-Length: "
        + contentLength
        + "\r\n\r\n";
  }

  /**
   * Connections that the server evicts to make room must stop counting toward its connection limit.
   */
  @Test
  void acceptsNewClientWhenIdleConnectionsExceedLimit() throws Exception {
    restartWithTimeouts(NO_TIMEOUT_MS);
    List<Socket> idle = new ArrayList<>();
    try {
      for (int i = 0; i < HttpsService.MAX_CONNECTIONS + 50; i++) {
        idle.add(plain());
      }
      assertEquals(200, send(request("/health").timeout(Duration.ofSeconds(15))).statusCode());
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void limitsConcurrentRequestsPerUser() throws Exception {
    List<Socket> waiting = new ArrayList<>();
    try {
      for (int i = 0; i <= Router.MAX_REQUESTS_PER_USER; i++) {
        Socket socket = encrypted();
        waiting.add(socket);
        write(socket, postHeaders(10));
        assertEquals(
            i < Router.MAX_REQUESTS_PER_USER ? "HTTP/1.1 100" : "HTTP/1.1 429",
            new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
      }
      assertEquals(200, get("/api/v1/status").statusCode());
    } finally {
      for (Socket socket : waiting) {
        socket.close();
      }
    }
  }
}

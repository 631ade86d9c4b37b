package io.rulemaker.transport.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.cib.integration.Integration.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the senders against servers in this process. Each {@link PeerTest} uses a real one. */
@Timeout(60)
class SenderTest {
  private static final String JSON = "{\"text\":\"n1 was lost\"}";

  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

  private static DeliveryResult send(Kind kind, Map<String, String> parameters) {
    Integration integration = new Integration("one", kind, false, parameters);
    assertEquals("", integration.problem().orElse(""));
    try (Sender sender = new Sender(() -> integration)) {
      return sender.send(new OutgoingEvent("n1 was lost", OutgoingEvent.Severity.NOTICE, JSON));
    }
  }

  private HttpServer webServer(int answer) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          received.add(
              exchange.getRequestMethod()
                  + " "
                  + exchange.getRequestURI()
                  + " "
                  + exchange.getRequestHeaders().getFirst("Authorization")
                  + " "
                  + exchange.getRequestHeaders().getFirst("Content-Type")
                  + " "
                  + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          exchange.sendResponseHeaders(answer, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  private static String url(HttpServer server) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/hook?key=s3cret&x=1";
  }

  @Test
  void postsEventToWebhook() throws Exception {
    HttpServer server = webServer(204);
    try {
      send(Kind.WEBHOOK, Map.of("url", url(server), "token", "t0p"));
    } finally {
      server.stop(0);
    }
    assertEquals(
        "POST /hook?key=s3cret&x=1 Bearer t0p application/json " + JSON,
        received.poll(10, TimeUnit.SECONDS));
  }

  @Test
  void doesNotFollowRedirectOfWebhook() throws Exception {
    HttpServer other = webServer(204);
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Location", url(other));
          exchange.sendResponseHeaders(307, -1);
          exchange.close();
        });
    server.start();
    try {
      Map<String, String> parameters = Map.of("url", url(server), "token", "t0p");
      assertEquals(DeliveryOutcome.RETRY, send(Kind.WEBHOOK, parameters).outcome());
    } finally {
      server.stop(0);
      other.stop(0);
    }
    assertEquals(List.of(), List.copyOf(received));
  }

  @Test
  void reportsWebhookErrorWithoutLeakingSecrets() throws Exception {
    HttpServer server = webServer(500);
    try {
      String url = url(server);
      DeliveryResult error = send(Kind.WEBHOOK, Map.of("url", url));
      assertTrue(error.reason().contains("500"), error.reason());
      assertFalse(error.reason().contains("key="), error.reason());
    } finally {
      server.stop(0);
    }
  }

  @Test
  void sendsEventByEmail() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread mailServer = new Thread(() -> receiveMail(server), "mail");
      mailServer.start();
      send(
          Kind.MAIL,
          Map.of(
              "server",
              "127.0.0.1:" + server.getLocalPort(),
              "from",
              "cluster@example.org",
              "to",
              "ops@example.org,boss@example.org"));
      String mail = received.poll(10, TimeUnit.SECONDS);
      assertTrue(mail.contains("RCPT TO:<boss@example.org>"), mail);
      assertTrue(mail.contains("Subject: n1 was lost"), mail);
      assertTrue(mail.contains(JSON), mail);
    }
  }

  /** Implements just enough of an SMTP server to accept one email. */
  private void receiveMail(ServerSocket server) {
    StringBuilder output = new StringBuilder();
    try (Socket client = server.accept()) {
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
      String answer = "220 here\r\n";
      boolean data = false;
      while (true) {
        client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
        String line = in.readLine();
        if (line == null || line.equals("QUIT")) {
          break;
        }
        output.append(line).append('\n');
        boolean begins = line.equals("DATA");
        data = (data || begins) && !line.equals(".");
        String ok = line.startsWith("EHLO") ? "250-here\r\n250 AUTH PLAIN\r\n" : "250 ok\r\n";
        answer = begins ? "354 go on\r\n" : data ? "" : ok;
      }
    } catch (IOException e) {
      output.append(e);
    }
    received.add(output.toString());
  }

  @Test
  void sendsEventToSyslog() throws Exception {
    try (DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
      send(Kind.SYSLOG, Map.of("server", "127.0.0.1:" + server.getLocalPort()));
      DatagramPacket packet = new DatagramPacket(new byte[4096], 4096);
      server.receive(packet);
      String line = new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
      assertTrue(line.matches("<29>1 \\S+Z \\S+ rulemaker - - - \\{.*\\}"), line);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "200, DELIVERED", "202, DELIVERED", "400, REJECTED", "403, REJECTED", "404, REJECTED",
        "413, REJECTED",
    "422, REJECTED", "401, RETRY", "408, RETRY", "429, RETRY", "500, RETRY", "503, RETRY"
  })
  void classifiesStatusOfWebhook(int status, DeliveryOutcome outcome) throws Exception {
    HttpServer server = webServer(status);
    try {
      assertEquals(outcome, send(Kind.WEBHOOK, Map.of("url", url(server))).outcome());
    } finally {
      server.stop(0);
    }
  }

  @Test
  void sendsUserOfWebhookUrlAsBasicAuthentication() throws Exception {
    HttpServer server = webServer(204);
    try {
      send(Kind.WEBHOOK, Map.of("url", url(server).replace("://", "://u:a+%40@")));
    } finally {
      server.stop(0);
    }
    assertTrue(received.take().contains(" Basic dTphK0A= "));
  }

  @Test
  void doesNotSendKafkaPasswordWithoutVerifyingTheHost() {
    Map<String, String> parameters =
        Map.of(
            "brokers",
            "127.0.0.1:9",
            "topic",
            "t",
            "security.protocol",
            "SASL_SSL",
            "sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required;",
            "ssl.endpoint.identification.algorithm",
            "");
    String reason = send(Kind.KAFKA, parameters).reason();
    assertTrue(reason.contains("host name is verified"), reason);
  }

  @Test
  void doesNotSendMailPasswordWithoutTls() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      new Thread(() -> receiveMail(server), "mail").start();
      String address = "127.0.0.1:" + server.getLocalPort();
      Map<String, String> parameters =
          Map.of("server", address, "from", "a@b", "to", "c@d", "user", "u", "password", "s3cret");

      DeliveryResult error = send(Kind.MAIL, parameters);

      assertFalse(received.take().contains("AUTH"));
      assertTrue(error.reason().contains("STARTTLS"), error.reason());
    }
  }

  @Test
  void sendsQueryOfWebhookUrlToServerInsteadOfInterpretingIt() throws Exception {
    HttpServer server = webServer(204);
    try {
      send(Kind.WEBHOOK, Map.of("url", url(server) + "&proxyHost=x&a=%2B%20"));
    } finally {
      server.stop(0);
    }
    String request = received.take();
    assertTrue(request.startsWith("POST /hook?key=s3cret&x=1&proxyHost=x&a=%2B%20 "), request);
  }

  @Test
  void doesNotLeakSecretsThroughClientLibraryErrors() {
    Map<String, String> parameters =
        Map.of("brokers", "127.0.0.1:9", "topic", "t", "max.request.size", "hunter2");
    DeliveryResult error = send(Kind.KAFKA, parameters);
    assertFalse(error.reason().contains("hunter2"), error.reason());
  }
}

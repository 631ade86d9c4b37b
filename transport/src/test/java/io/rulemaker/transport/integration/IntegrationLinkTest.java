package io.rulemaker.transport.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.cib.integration.Integration.Kind;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.transport.kafka.SharedBroker;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that events are delivered to a real receiver of each kind. */
@Timeout(60)
class IntegrationLinkTest {
  private static final String JSON = "{\"text\":\"n1 was lost\"}";

  private static final Path MOSQUITTO = Path.of("/usr/sbin/mosquitto");

  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

  private static IntegrationLink link(Kind kind, boolean receives, Map<String, String> parameters) {
    Integration integration = new Integration("one", kind, receives, parameters);
    assertEquals("", integration.problem().orElse(""));
    return new IntegrationLink(integration, CamelComponentLoader.loader());
  }

  private static void send(Kind kind, Map<String, String> parameters) throws IOException {
    try (IntegrationLink link = link(kind, false, parameters)) {
      link.open();
      link.send("n1 was lost", JSON);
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
      assertThrows(IOException.class, () -> send(Kind.WEBHOOK, parameters), received::toString);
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
      IOException error =
          assertThrows(IOException.class, () -> send(Kind.WEBHOOK, Map.of("url", url)));
      assertTrue(error.getMessage().contains("500"), error.getMessage());
      assertFalse(error.getMessage().contains("key="), error.getMessage());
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

  private void assertRoundTrip(Kind kind, Map<String, String> parameters) throws Exception {
    try (IntegrationLink in = link(kind, true, parameters)) {
      in.open(received::add);
      String reported = null;
      while (reported == null) { // Resend until the consumer has subscribed.
        send(kind, parameters);
        reported = received.poll(1, TimeUnit.SECONDS);
      }
      assertEquals(JSON, reported);
    }
  }

  @Test
  @Tag("system")
  @Timeout(300) // This includes the start of the broker.
  void sendsAndReceivesThroughKafkaTopic() throws Exception {
    String brokers = SharedBroker.get().address();
    createTopic(brokers, "events");
    assertRoundTrip(Kind.KAFKA, Map.of("brokers", brokers, "topic", "events"));
  }

  /** Creates a topic and waits until the broker serves it, or the first send could fail. */
  private static void createTopic(String brokers, String topic) throws Exception {
    Map<String, Object> config = Map.of("bootstrap.servers", brokers);
    try (Admin admin = Admin.create(config);
        var consumer =
            new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
      consumer.endOffsets(List.of(new TopicPartition(topic, 0)));
    }
  }

  @Test
  @Tag("system")
  void sendsAndReceivesThroughMqttTopic() throws Exception {
    assumeTrue(Files.isExecutable(MOSQUITTO), MOSQUITTO + " is not installed");
    int port = FreePorts.one();
    Process broker =
        new ProcessBuilder(MOSQUITTO.toString(), "-p", String.valueOf(port))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      awaitPort(port);
      assertRoundTrip(
          Kind.MQTT, Map.of("server", "127.0.0.1:" + port, "topic", "plant/cluster events"));
    } finally {
      broker.destroyForcibly().waitFor();
    }
  }

  private static void awaitPort(int port) throws InterruptedException {
    while (true) {
      try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
        assertTrue(socket.isConnected());
        return;
      } catch (IOException e) {
        Thread.sleep(50); // The broker is not listening yet.
      }
    }
  }

  @Test
  void doesNotSendMailPasswordWithoutTls() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      new Thread(() -> receiveMail(server), "mail").start();
      String address = "127.0.0.1:" + server.getLocalPort();
      Map<String, String> parameters =
          Map.of("server", address, "from", "a@b", "to", "c@d", "user", "u", "password", "s3cret");

      IOException error = assertThrows(IOException.class, () -> send(Kind.MAIL, parameters));

      assertFalse(received.take().contains("AUTH"));
      assertTrue(error.getMessage().contains("STARTTLS"), error.getMessage());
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
    IOException error = assertThrows(IOException.class, () -> send(Kind.KAFKA, parameters));
    assertFalse(error.getMessage().contains("hunter2"), error.getMessage());
  }
}

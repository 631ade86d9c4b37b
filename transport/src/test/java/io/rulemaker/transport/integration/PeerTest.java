package io.rulemaker.transport.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.cib.integration.Integration.Kind;
import io.rulemaker.fixtures.PeerServer;
import io.rulemaker.fixtures.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The base of the tests that run one kind of integration against a real server. */
@Tag("system")
@Timeout(120)
abstract class PeerTest {
  static final String JSON = "{\"text\":\"n1 was lost – ノード\"}";
  static final OutgoingEvent EVENT = event(JSON);

  @TempDir Path directory;
  TestAuthority authority;
  TestAuthority otherAuthority;
  PeerServer server;

  private final Kind kind;

  PeerTest(Kind kind) {
    this.kind = kind;
  }

  @BeforeEach
  void createAuthorities() throws Exception {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    authority = TestAuthority.create(directory.resolve("authority"));
    otherAuthority = TestAuthority.create(directory.resolve("other"));
  }

  @AfterEach
  void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  static OutgoingEvent event(String json) {
    return new OutgoingEvent("n1 was lost", OutgoingEvent.Severity.ERROR, json);
  }

  static OutgoingEvent eventOfSize(int bytes) {
    return event("{\"text\":\"" + "x".repeat(bytes) + "\"}");
  }

  /** Returns a valid integration. The parameters are alternating names and values. */
  Integration integration(boolean receives, String... parameters) {
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i < parameters.length; i += 2) {
      values.put(parameters[i], parameters[i + 1]);
    }
    Integration integration = new Integration("one", kind, receives, values);
    assertEquals("", integration.problem().orElse(""));
    return integration;
  }

  Sender sender(String... parameters) {
    Integration integration = integration(false, parameters);
    return new Sender(() -> integration);
  }

  DeliveryResult send(String... parameters) {
    try (Sender sender = sender(parameters)) {
      return sender.send(EVENT);
    }
  }

  static void assertDelivered(DeliveryResult result) {
    assertResult(DeliveryOutcome.DELIVERED, "", result);
  }

  static void assertRetry(String reason, DeliveryResult result) {
    assertResult(DeliveryOutcome.RETRY, reason, result);
  }

  static void assertRejected(String reason, DeliveryResult result) {
    assertResult(DeliveryOutcome.REJECTED, reason, result);
  }

  static void assertUntrusted(DeliveryResult result) {
    assertRetry("certificate is not trusted", result);
  }

  private static void assertResult(DeliveryOutcome outcome, String reason, DeliveryResult result) {
    if (result.outcome() != outcome || !result.reason().contains(reason)) {
      throw new AssertionError(
          "expected " + outcome + " (" + reason + "): " + result, result.cause());
    }
  }

  /** Sends before, during and after an outage of the server, with one sender. */
  void assertSurvivesOutage(String... parameters) throws Exception {
    try (Sender sender = sender(parameters)) {
      assertDelivered(sender.send(EVENT));
      server.close();
      assertRetry("", sender.send(EVENT));
      assertRetry("connection refused", sender.send(EVENT));
      server.start();
      assertDelivered(sender.send(EVENT));
    }
  }

  /** Waits until a file has a number of complete lines, and returns them. */
  static List<String> awaitLines(Path file, int count) throws Exception {
    while (!Files.exists(file)
        || Files.readString(file).chars().filter(c -> c == '\n').count() < count) {
      Thread.sleep(20);
    }
    return Files.readAllLines(file);
  }
}

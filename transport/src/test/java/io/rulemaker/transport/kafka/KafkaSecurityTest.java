package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.ClusterLink.LinkException;
import io.rulemaker.transport.TestKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests TLS and SASL against a real broker: working setups, and the error messages for broken ones.
 */
@Tag("system")
class KafkaSecurityTest {
  private static SecureBroker broker;
  private static Path key;

  @BeforeAll
  static void setUp(@TempDir Path dir) throws Exception {
    key = new TestKeys(dir).of("a");
    broker = SecureBroker.shared();
  }

  private static WatchedMember member(String cluster, String brokers, Map<String, String> client)
      throws Exception {
    return new WatchedMember("a", cluster, brokers, client, key, 1);
  }

  private static void assertLinkError(
      String expected, String cluster, String brokers, Map<String, String> client)
      throws Exception {
    try (WatchedMember member = member(cluster, brokers, client)) {
      assertEquals("brokers '" + brokers + "' " + expected, member.awaitLinkError(0));
    }
  }

  @Test
  void connectsWithConfiguredTlsProperties() throws Exception {
    try (WatchedMember member = member("tls", broker.tls(), broker.trusting("broker"))) {
      member.awaitView(0);
    }
  }

  @Test
  void reportsPlaintextClientOnTlsPort() throws Exception {
    assertLinkError(
        "require TLS on this port; check bootstrap in node.yaml, or set"
            + " security.protocol of the bus to 'SSL'; retrying",
        "plain",
        broker.tls(),
        Map.of());
  }

  @Test
  void reportsTlsClientOnPlaintextPort() throws Exception {
    assertLinkError(
        "do not use TLS on this port; check bootstrap in node.yaml, or set"
            + " security.protocol of the bus to 'PLAINTEXT'; retrying",
        "over",
        broker.plain(),
        broker.trusting("broker"));
  }

  @Test
  void reportsUntrustedBrokerCertificate() throws Exception {
    try (WatchedMember member = member("strange", broker.tls(), broker.trusting("untrusted"))) {
      String line = member.awaitLinkError(0);
      String start =
          "brokers '" + broker.tls() + "' failed the TLS handshake: SSL handshake failed (";
      assertTrue(line.startsWith(start), line);
      assertTrue(
          line.endsWith(
              "; check security.protocol, ssl.truststore.* and ssl.keystore.* of the"
                  + " bus in node.yaml, and the broker certificates; retrying"),
          line);
    }
  }

  @Test
  void failsToStartWithUnreadableTruststore() {
    Map<String, String> client = new HashMap<>(broker.trusting("broker"));
    client.put("ssl.truststore.location", "/no/such/file");
    String line =
        assertThrows(LinkException.class, () -> member("store", broker.tls(), client)).getMessage();
    assertTrue(line.contains("/no/such/file"), line);
    assertEquals(1, line.lines().count());
  }

  @Test
  void retriesWrongPasswordWithBackoffUntilItIsFixed() throws Exception {
    broker.setPassword("alice", "right");
    broker.allow(AclCommand.documented("alice", "password"));
    Map<String, String> client = new HashMap<>(broker.trusting("broker"));
    client.putAll(SecureBroker.as("alice", "other"));
    client.put("security.protocol", "SASL_SSL");
    try (WatchedMember member = member("password", broker.saslTls(), client)) {
      String line = member.awaitLinkError(0);
      assertEquals(
          "brokers '"
              + broker.saslTls()
              + "' failed to authenticate this node: Authentication failed during"
              + " authentication due to invalid credentials with SASL mechanism"
              + " SCRAM-SHA-256; check sasl.mechanism and sasl.jaas.config of the bus in"
              + " node.yaml, and the user's credentials on the brokers; retrying",
          line);
      AtomicInteger refusals = new AtomicInteger();
      member.await(
          0, one -> one.startsWith("REFUSED") && refusals.incrementAndGet() == 2, "a retry");
      Thread.sleep(3_000); // Let further retries and log lines accumulate.
      long attempts = member.since(0).stream().filter(one -> one.startsWith("REFUSED")).count();
      long logCount = member.since(0).stream().filter(text -> text.endsWith(line)).count();
      // Retries follow after 0.25 s, 0.5 s, 1 s, 2 s and 4 s; there are fewer on a busy machine.
      assertTrue(attempts <= 7, attempts + " attempts");
      assertEquals(1, logCount);
      int mark = member.mark();
      broker.setPassword("alice", "other");
      member.awaitView(mark);
    }
  }

  @Test
  void backsOffWhenServerClosesConnections() throws Exception {
    AtomicInteger connectionAttempts = new AtomicInteger();
    try (ServerSocket serverSocket = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
      Thread acceptor =
          new Thread(
              () -> {
                while (!serverSocket.isClosed()) {
                  try (Socket connection = serverSocket.accept()) {
                    connectionAttempts.incrementAndGet();
                  } catch (IOException e) {
                    return; // the test has ended
                  }
                }
              });
      acceptor.setDaemon(true);
      acceptor.start();
      String address = "127.0.0.1:" + serverSocket.getLocalPort();
      long startNs = System.nanoTime();
      try (WatchedMember member = member("closed", address, Map.of())) {
        String line = member.await(0, text -> text.contains("Kafka: brokers"), "a broker error");
        assertTrue(line.contains("brokers '" + address + "' are not responding; check "), line);
        Thread.sleep(2_000); // Let further connection attempts accumulate.
      }
      double seconds = (System.nanoTime() - startNs) / 1e9;
      // The client doubles its delay between attempts from 50 ms up to 500 ms.
      assertTrue(
          connectionAttempts.get() <= 8 + 3 * seconds,
          connectionAttempts + " in " + seconds + " s");
    }
  }
}

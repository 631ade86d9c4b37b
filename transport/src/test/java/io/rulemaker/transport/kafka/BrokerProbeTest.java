package io.rulemaker.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.HostPort;
import io.rulemaker.fixtures.BrokerSettings;
import io.rulemaker.fixtures.LocalBroker;
import io.rulemaker.transport.TestKeys;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the advice for unreachable brokers follows from the cause. */
@Tag("system")
class BrokerProbeTest {
  private static KafkaSettings settings(String brokers, Map<String, String> client) {
    return new KafkaSettings("a", "probe", brokers, client, 1, Path.of("key"), 3_000, false);
  }

  private static void assertAdvice(String expected, String brokers) {
    String text = new BrokerProbe(settings(brokers, Map.of())).diagnose();
    assertTrue(text.contains(expected), text);
  }

  @Test
  void namesWrongAdvertisedAddressAndConnectsOnceItIsCorrected(@TempDir Path dir) throws Exception {
    BrokerSettings wrong =
        BrokerSettings.alone().with(Map.of("advertised.listeners", "PLAINTEXT://localhost:1"));
    Path key = new TestKeys(dir.resolve("keys")).of("a");
    try (LocalBroker broker =
        new LocalBroker(dir, System.getProperty("java.class.path"), List.of(), wrong)) {
      broker.awaitStart();
      try (WatchedMember member =
          new WatchedMember("a", "probe", broker.address(), Map.of(), key, 1)) {
        String line = member.awaitLinkError(0);
        assertTrue(
            line.contains("(localhost:1: Connection refused); correct advertised.listeners"), line);

        broker.process().destroyForcibly();
        broker.process().onExit().join();
        Path file = dir.resolve("server.properties");
        Files.writeString(file, Files.readString(file).replace("localhost:1", broker.address()));
        broker.start();

        member.awaitView(0);
      }
    }
  }

  @Test
  void readsAdvertisedAddressesAfterLogin() throws Exception {
    SecureBroker broker = SecureBroker.shared();
    broker.setPassword("probe", "secret");
    KafkaSettings settings = settings(broker.sasl(), SecureBroker.as("probe", "secret"));

    assertEquals(
        List.of(broker.sasl()),
        AdvertisedAddresses.query(settings, HostPort.parse(broker.sasl()).resolve(), 60_000));
  }

  @Test
  void distinguishesRefusedUnresolvedAndFilteredAddresses() throws Exception {
    assertAdvice("that a broker is running", "127.0.0.1:1");
    assertAdvice("name resolution", "no-such-host.invalid:9092");
    // Like a firewall, Linux drops connection requests while the accept queue is full.
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket first = new Socket();
        Socket second = new Socket()) {
      first.connect(server.getLocalSocketAddress());
      second.connect(server.getLocalSocketAddress());
      assertAdvice("no firewall drops packets", "127.0.0.1:" + server.getLocalPort());
    }
  }

  /** The clients are replaced only after a minute, when the resources have long been stopped. */
  @Test
  void namesCauseSoonAfterRunningMemberLosesBrokers(@TempDir Path dir) throws Exception {
    Path key = new TestKeys(dir.resolve("keys")).of("a");
    try (LocalBroker broker =
        new LocalBroker(
            dir, System.getProperty("java.class.path"), List.of(), BrokerSettings.alone())) {
      broker.awaitStart();
      try (WatchedMember member =
          new WatchedMember("a", "probe", broker.address(), Map.of(), key, 1)) {
        member.awaitView(0);
        int mark = member.mark();

        broker.process().destroyForcibly();

        member.await(mark, line -> line.matches("LINK .*Connection refused.*"), "the cause");
        List<String> lines = member.since(mark);
        assertTrue(
            lines.stream().noneMatch(line -> line.contains("Cannot connect")), lines::toString);
      }
    }
  }
}

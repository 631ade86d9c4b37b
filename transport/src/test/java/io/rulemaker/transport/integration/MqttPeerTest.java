package io.rulemaker.transport.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.integration.Integration;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.PeerServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests MQTT in both directions against Mosquitto. */
class MqttPeerTest extends PeerTest {
  private static final String TOPIC = "plant/cluster events";

  private String tcp;
  private String ssl;

  MqttPeerTest() {
    super(Integration.Kind.MQTT);
  }

  private void startMosquitto(String setting) throws Exception {
    int[] ports = FreePorts.some(2);
    tcp = "127.0.0.1:" + ports[0];
    ssl = "ssl://127.0.0.1:" + ports[1];
    Path acl = Files.writeString(directory.resolve("acl"), "topic plant/#\ntopic read denied/#\n");
    Path passwords = Files.writeString(directory.resolve("passwords"), "");
    String configuration =
        """
        %s
        allow_anonymous true
        acl_file %s
        password_file %s
        listener %d 127.0.0.1
        listener %d 127.0.0.1
        certfile %s
        keyfile %s
        """
            .formatted(
                setting,
                acl,
                passwords,
                ports[0],
                ports[1],
                authority.certificate(),
                authority.key());
    Path file = Files.writeString(directory.resolve("mosquitto.conf"), configuration);
    server = new PeerServer(directory, ports[1], "/usr/sbin/mosquitto", "-c", file.toString());
  }

  private RunningReceiver receiver(String clusterId) throws Exception {
    return new RunningReceiver(integration(true, "server", tcp, "topic", TOPIC), clusterId)
        .awaitConnected();
  }

  @Test
  void reportsDeniedPublication() throws Exception {
    startMosquitto("");
    assertRejected("not authorized", send("server", tcp, "topic", "denied/events"));
    assertDelivered(send("server", tcp, "topic", TOPIC)); // Nobody subscribes, which is no error.
  }

  @ParameterizedTest
  @ValueSource(strings = {"max_packet_size 1000", "message_size_limit 1000"})
  void deliversTheEventAfterOneThatIsTooLarge(String limit) throws Exception {
    startMosquitto(limit);
    try (Sender sender = sender("server", tcp, "topic", TOPIC)) {
      assertRejected("", sender.send(eventOfSize(2_000)));
      assertDelivered(sender.send(EVENT));
    }
  }

  @Test
  void keepsEventIfLoginFails() throws Exception {
    startMosquitto("");
    String[] parameters = {"server", tcp, "topic", TOPIC, "user", "u", "password", "wrong"};
    assertRetry("denied the connection", send(parameters));
    try (RunningReceiver receiver = new RunningReceiver(integration(true, parameters), "a")) {
      receiver.assertFails("denied the connection");
    }
  }

  @Test
  void reportsOutageInBothDirections() throws Exception {
    startMosquitto("");
    try (RunningReceiver receiver = receiver("a")) {
      assertSurvivesOutage("server", tcp, "topic", TOPIC);
      receiver.assertFails("connection was lost");
    }
  }

  @Test
  void nextLeaderReceivesWhatThePreviousOneHasNotHandled() throws Exception {
    startMosquitto("");
    try (Sender sender = sender("server", tcp, "topic", TOPIC);
        RunningReceiver otherCluster = receiver("b")) {
      try (RunningReceiver first = receiver("a")) {
        first.hangs = true;
        assertDelivered(sender.send(event("1")));
        assertEquals("1", first.next());
      }
      assertDelivered(sender.send(event("2")));
      try (RunningReceiver second = receiver("a")) {
        assertEquals(List.of("1", "2"), List.of(second.next(), second.next()));
      }
      assertEquals(List.of("1", "2"), List.of(otherCluster.next(), otherCluster.next()));
    }
  }

  @Test
  void trustsOnlyTheNamedAuthorityForTheRightHost() throws Exception {
    startMosquitto("");
    String[] trusting = {"server", ssl, "topic", TOPIC, "ca", authority.pem()};
    try (RunningReceiver receiver =
        new RunningReceiver(integration(true, trusting), "a").awaitConnected()) {
      assertDelivered(send(trusting));
      assertEquals(JSON, receiver.next());
    }
    assertUntrusted(send("server", ssl, "topic", TOPIC));
    assertUntrusted(send("server", ssl, "topic", TOPIC, "ca", otherAuthority.pem()));
    assertUntrusted(
        send(
            "server",
            ssl.replace("127.0.0.1", "localhost"),
            "topic",
            TOPIC,
            "ca",
            authority.pem()));
  }
}

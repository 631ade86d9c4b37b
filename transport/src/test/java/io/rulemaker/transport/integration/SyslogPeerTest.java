package io.rulemaker.transport.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.PeerServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests syslog against rsyslog with its default message size. */
class SyslogPeerTest extends PeerTest {
  private int port;
  private int tlsPort;

  SyslogPeerTest() {
    super(Integration.Kind.SYSLOG);
  }

  private void startRsyslog(String clientAuthentication) throws Exception {
    int[] ports = FreePorts.some(2);
    port = ports[0];
    tlsPort = ports[1];
    String configuration =
        """
        global(workDirectory="%1$s" defaultNetstreamDriverCAFile="%2$s"
          defaultNetstreamDriverCertFile="%3$s" defaultNetstreamDriverKeyFile="%4$s")
        module(load="imudp")
        module(load="imptcp")
        module(load="imtcp" streamDriver.name="gtls" streamDriver.mode="1" streamDriver.authMode="%7$s")
        input(type="imudp" address="127.0.0.1" port="%5$d")
        input(type="imptcp" address="127.0.0.1" port="%5$d")
        input(type="imtcp" address="127.0.0.1" port="%6$d")
        template(name="line" type="string" string="%%pri-text%% %%msg%%\\n")
        if $app-name == "rulemaker" then action(type="omfile" file="%1$s/messages" template="line")
        """
            .formatted(
                directory,
                authority.file(),
                authority.certificate(),
                authority.key(),
                port,
                tlsPort,
                clientAuthentication);
    Path file = Files.writeString(directory.resolve("rsyslog.conf"), configuration);
    server =
        new PeerServer(
            directory, tlsPort, "/usr/sbin/rsyslogd", "-n", "-iNONE", "-f", file.toString());
  }

  private List<String> messages(int count) throws Exception {
    return awaitLines(directory.resolve("messages"), count);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "tcp://"})
  void logsEachEventWithItsSeverityAsValidJson(String scheme) throws Exception {
    startRsyslog("anon");
    ObjectNode large = new ObjectMapper().createObjectNode().put("id", "demo/1-2-3");
    ArrayNode details = large.putArray("details");
    IntStream.range(0, 2_000).forEach(i -> details.add("Start \"ノード\" " + i));
    try (Sender sender = sender("server", scheme + "127.0.0.1:" + port)) {
      assertDelivered(sender.send(EVENT));
      assertEquals(List.of("daemon.err " + JSON), messages(1));
      assertDelivered(
          sender.send(
              new OutgoingEvent("", OutgoingEvent.Severity.INFORMATIONAL, large.toString())));
    }
    String[] line = messages(2).get(1).split(" ", 2);
    JsonNode logged = new ObjectMapper().readTree(line[1]);
    assertEquals("daemon.info", line[0]);
    assertEquals("demo/1-2-3", logged.path("id").asText());
    assertEquals(details.get(0), logged.at("/details/0"));
    assertTrue(logged.path("truncated").asBoolean());
  }

  @ParameterizedTest
  @ValueSource(strings = {"udp://", "tcp://"})
  void retriesWhileServerIsDown(String scheme) throws Exception {
    startRsyslog("anon");
    assertSurvivesOutage("server", scheme + "127.0.0.1:" + port);
  }

  @Test
  void trustsOnlyTheNamedAuthorityForTheRightHost() throws Exception {
    startRsyslog("anon");
    String address = "tls://127.0.0.1:" + tlsPort;
    assertUntrusted(send("server", address));
    assertUntrusted(send("server", address, "ca", otherAuthority.pem()));
    assertUntrusted(send("server", "tls://localhost:" + tlsPort, "ca", authority.pem()));
    assertDelivered(send("server", address, "ca", authority.pem()));
    assertEquals(List.of("daemon.err " + JSON), messages(1));
  }

  @Test
  void keepsEventIfServerRefusesTheClient() throws Exception {
    startRsyslog("x509/certvalid");
    assertRetry("", send("server", "tls://127.0.0.1:" + tlsPort, "ca", authority.pem()));
  }
}

package io.rulemaker.node.https;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.fixtures.FreePorts;
import io.rulemaker.fixtures.PeerServer;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.channel.MemberAccess;
import io.rulemaker.node.integration.AttributeStore;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the incoming webhook against Prometheus Alertmanager, with one notification per alert. */
@Tag("system")
@Timeout(120)
class AlertmanagerTest extends HttpsTest {
  private final String token = User.newToken();
  private volatile boolean hasLeader = true;
  private PeerServer alertmanager;
  private int port;

  @Override
  MemberAccess members() {
    return user ->
        (command, answer) ->
            answer.accept(
                hasLeader || command instanceof Command.Query
                    ? new AttributeStore(cluster).ask(command)
                    : new Reply.Refused(Reply.Kind.NO_LEADER, "no leader"));
  }

  @BeforeEach
  void startAlertmanager() throws Exception {
    setUsers(User.make("alertmanager", UserRole.SENDER, token));
    new Integration("alert", Integration.Kind.WEBHOOK, true, Map.of())
        .putInto(cluster.cib.child("configuration"));
    port = FreePorts.one();
    String configuration =
        """
        route: {receiver: cluster, group_by: ['...'], group_wait: 0s, group_interval: 1s}
        receivers:
          - name: cluster
            webhook_configs:
              - url: https://localhost:%d/api/v1/integrations/alert
                http_config:
                  basic_auth: {username: alertmanager, password: '%s'}
                  tls_config: {ca_file: %s}
        """
            .formatted(address().getPort(), token, trustFile());
    alertmanager =
        new PeerServer(
            directory,
            port,
            "/usr/bin/prometheus-alertmanager",
            "--config.file=" + Files.writeString(directory.resolve("am.yml"), configuration),
            "--storage.path=" + directory.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port,
            "--cluster.listen-address=");
  }

  @AfterEach
  void stopAlertmanager() {
    if (alertmanager != null) {
      alertmanager.close();
    }
  }

  private void post(String severity, String mount, boolean resolved) throws Exception {
    String alert =
        """
        [{"labels": {"alertname": "Disk Full", "instance": "n1:9100", "severity": "%s", "mountpoint": "%s"}%s}]
        """
            .formatted(severity, mount, resolved ? ", \"endsAt\": \"" + Instant.now() + "\"" : "");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v2/alerts"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(alert))
            .build();
    HttpResponse<String> response =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response.body());
  }

  private void await(DeliveryOutcome outcome, int count) throws InterruptedException {
    while (received.stream().filter(result -> result.outcome() == outcome).count() < count) {
      Thread.sleep(20);
    }
  }

  private String attribute() {
    synchronized (cluster) {
      return NodeState.of(cluster.cib, "n1").attribute("alert-Disk_Full");
    }
  }

  @Test
  void attributeLastsUntilEveryAlertOfItsNameIsResolved() throws Exception {
    post("critical", "/data", false);
    post("warning", "/var", false);
    await(DeliveryOutcome.DELIVERED, 2);
    assertEquals("critical", attribute());
    post("critical", "/data", true);
    await(DeliveryOutcome.DELIVERED, 3);
    assertEquals("warning", attribute());
    post("warning", "/var", true);
    await(DeliveryOutcome.DELIVERED, 4);
    assertNull(attribute());
  }

  @Test
  void alertArrivesAfterOutageAndAfterRejection() throws Exception {
    post("x".repeat(2_000), "/data", false);
    await(DeliveryOutcome.REJECTED, 1);
    assertNull(attribute());
    hasLeader = false;
    post("critical", "/var", false);
    await(DeliveryOutcome.RETRY, 1);
    hasLeader = true;
    await(DeliveryOutcome.DELIVERED, 1);
    assertEquals("critical", attribute());
  }
}

package io.rulemaker.node.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.net.InetAddresses;
import io.rulemaker.admin.Admin;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply;
import io.rulemaker.transport.integration.DeliveryResult;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how alerts and other incoming messages change node attributes. */
class IncomingMessagesTest {
  private final FakeCluster cluster = new FakeCluster();
  private final LiveConnection member = new AttributeStore(cluster);
  private final MessageInbox inbox =
      new MessageInbox(
          host ->
              host.equals("n2")
                  ? List.of(
                      InetAddresses.forString("192.0.2.2"), InetAddresses.forString("127.0.1.1"))
                  : List.of(),
          (integration, result) -> {});
  private Map<String, String> parameters = Map.of();

  private MessageInbox.Receipt post(String message) {
    Integration integration = new Integration("alert", Integration.Kind.WEBHOOK, true, parameters);
    return inbox.receive(integration, message, member, new Admin(member, Caller.local()));
  }

  private MessageInbox.Receipt notifyOf(String... alerts) {
    return post("{\"alerts\": [" + String.join(",", alerts) + "]}");
  }

  private static String alert(
      String status, String name, String instance, String severity, String mount) {
    ObjectNode alert = new ObjectMapper().createObjectNode().put("status", status);
    alert
        .putObject("labels")
        .put("alertname", name)
        .put("instance", instance)
        .put("severity", severity)
        .put("mountpoint", mount);
    return alert.toString();
  }

  private static String disk(String status, String severity, String mount) {
    return alert(status, "DiskFull", "n1.example.org:9100", severity, mount);
  }

  private String value(String node, String name) {
    return NodeState.of(cluster.cib, node).attribute("alert-" + name);
  }

  @Test
  void keepsAttributeUntilBothAlertsOfOneNotificationResolve() {
    notifyOf(disk("firing", "critical", "/data"), disk("firing", "critical", "/var"));
    notifyOf(disk("firing", "critical", "/data"), disk("resolved", "critical", "/var"));
    assertEquals("critical", value("n1", "DiskFull"));
    notifyOf(disk("resolved", "critical", "/data"));
    assertNull(value("n1", "DiskFull"));
    assertEquals(List.of(), new FiringAlerts(cluster.cib).matching(any -> true));
  }

  @Test
  void keepsAttributeIfTheOtherAlertCameInAnotherNotification() {
    notifyOf(disk("firing", "critical", "/data"));
    notifyOf(disk("firing", "critical", "/var"));
    notifyOf(disk("resolved", "critical", "/var"));
    notifyOf(disk("resolved", "critical", "/never-fired"));
    assertEquals("critical", value("n1", "DiskFull"));
  }

  @Test
  void usesTheHighestSeverityThatIsFiring() {
    notifyOf(disk("firing", "critical", "/data"), disk("firing", "warning", "/var"));
    assertEquals("critical", value("n1", "DiskFull"));
    notifyOf(disk("resolved", "critical", "/data"));
    assertEquals("warning", value("n1", "DiskFull"));
  }

  @Test
  void removesAttributeIfBothAlertsResolveConcurrently() {
    notifyOf(disk("firing", "critical", "/data"), disk("firing", "critical", "/var"));
    cluster.meanwhile =
        () -> {
          cluster.meanwhile = () -> {};
          notifyOf(disk("resolved", "critical", "/var"));
        };
    notifyOf(disk("resolved", "critical", "/data"));
    assertNull(value("n1", "DiskFull"));
  }

  @Test
  void messageWithoutValueClearsAlertThatWasNeverResolved() {
    notifyOf(disk("firing", "critical", "/data"));
    post("{\"node\": \"n1\", \"name\": \"DiskFull\"}");
    notifyOf(disk("firing", "warning", "/var"));
    assertEquals("warning", value("n1", "DiskFull"));
  }

  @ParameterizedTest
  @CsvSource({"Disk Full, Disk_Full", "disk/full (90%), disk_full__90__", "Größe, Gr__e"})
  void replacesCharactersThatAnAttributeNameCannotHave(String name, String attribute) {
    notifyOf(alert("firing", name, "n1", "critical", "/"), disk("firing", "warning", "/"));
    assertEquals("critical", value("n1", attribute));
    assertEquals("warning", value("n1", "DiskFull"));
    notifyOf(alert("resolved", name, "n1", "critical", "/"));
    assertNull(value("n1", attribute));
  }

  @ParameterizedTest
  @CsvSource({"'', critical", "Hot, 'two\tcolumns'"})
  void skipsAndReportsOnlyTheInvalidAlert(String name, String severity) {
    MessageInbox.Receipt receipt =
        notifyOf(alert("firing", name, "n1", severity, "/"), disk("firing", "warning", "/"));
    assertEquals("warning", value("n1", "DiskFull"));
    assertTrue(receipt.accepted());
    assertEquals(DeliveryOutcome.REJECTED, receipt.result().outcome());
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1:9100, n1",
    "10.0.0.1, n1",
    "[2001:db8:0::1]:9100, n1",
    "2001:db8::1, n1",
    "192.0.2.2:9100, n2",
    "https://N2.example.org:8443/health, n2",
    "10.0.0.11:9100, ''",
    "127.0.1.1:9100, ''",
    "printer:80, ''"
  })
  void findsNodeByNameOrAddress(String instance, String node) {
    new Members(
            Map.of(
                "n1",
                new Members.MemberEntry(
                    1, List.of("10.0.0.1:7800", "[2001:db8::1]:7800"), Members.State.MEMBER)),
            2,
            false)
        .writeTo(cluster.cib);
    MessageInbox.Receipt receipt = notifyOf(alert("firing", "Hot", instance, "critical", "/"));
    assertEquals(DeliveryResult.DELIVERED, receipt.result());
    assertEquals(
        node,
        Stream.of("n1", "n2")
            .filter(each -> value(each, "Hot") != null)
            .collect(Collectors.joining()));
  }

  @Test
  void mapsMessageFieldsUsingIntegrationParameters() {
    assertEquals(DeliveryOutcome.REJECTED, post("41").result().outcome());
    parameters = Map.of("node", "/host", "name", "celsius", "value", "/t/now");
    post("{\"host\": \"n2\", \"t\": {\"now\": 41}}");
    assertEquals("41", value("n2", "celsius"));
    assertFalse(post("{\"host\": \"n9\"}").accepted());
  }

  @Test
  void asksForRetryIfTheClusterCannotApplyTheMessage() {
    cluster.refusals.add(new Reply.Refused(Reply.Kind.NO_QUORUM, "no quorum"));
    assertEquals(
        DeliveryOutcome.RETRY, notifyOf(disk("firing", "critical", "/")).result().outcome());
  }

  /** The attributes that a minority sets are discarded when it rejoins. */
  @Test
  void memberWithoutQuorumAsksTheSenderToRetry() {
    notifyOf(disk("firing", "critical", "/data"));
    cluster.quorate = false;

    MessageInbox.Receipt receipt = notifyOf(disk("resolved", "critical", "/data"));

    assertEquals(DeliveryOutcome.RETRY, receipt.result().outcome());
    assertEquals("critical", value("n1", "DiskFull"));
  }
}

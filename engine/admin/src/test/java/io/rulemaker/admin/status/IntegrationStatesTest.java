package io.rulemaker.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.status.IntegrationReport.Result;
import io.rulemaker.admin.status.IntegrationReport.Totals;
import io.rulemaker.cib.integration.DeliveryOutcome;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.controller.status.NodeState;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the reports of the members combine to the status of an integration. */
class IntegrationStatesTest {
  private static final long NOW_S = 1_795_000_000;
  private static final Integration PAGER =
      new Integration("one", Integration.Kind.SYSLOG, false, Map.of("server", "log"));
  private static final Integration ALERTS =
      new Integration("one", Integration.Kind.WEBHOOK, true, Map.of());

  private final FakeCluster cluster = new FakeCluster();

  private void publish(String node, String text) {
    NodeState.of(cluster.cib, node).setAttribute("integration-one", text, true, null);
  }

  private void publish(String node, DeliveryOutcome outcome) {
    Result last = new Result(outcome, "status 413", NOW_S * 1000);
    publish(node, new IntegrationReport(null, "", last, 0, Totals.NONE.plus(last)).text());
  }

  private void publish(String node, ConnectionState connection) {
    publish(node, new IntegrationReport(connection, "HTTPS is off", null, 0, Totals.NONE).text());
  }

  private IntegrationStatus status(Integration integration) {
    return IntegrationStates.of(integration, cluster.state(), NOW_S);
  }

  @Test
  void usesLastResultOfLeaderAndTotalsOfAllMembers() {
    publish("n1", DeliveryOutcome.DELIVERED);
    publish("n2", DeliveryOutcome.REJECTED);
    assertEquals(
        "last result: delivered; 1 delivered, 0 retried, 1 rejected, 0 dropped, 0 queued;"
            + " last rejection at 2026-11-18T11:06:40Z: status 413",
        status(PAGER).summary());
    assertEquals("", status(PAGER).problem());
  }

  @Test
  void ignoresReportOfExecutor() {
    publish("n2", DeliveryOutcome.REJECTED);
    NodeState.of(cluster.cib, "n2").setExecutor(true);
    assertEquals(Totals.NONE, status(PAGER).totals());
  }

  @Test
  void rejectionIsAProblemForAnHour() {
    publish("n1", DeliveryOutcome.REJECTED);
    assertEquals("the last event was rejected: status 413", status(PAGER).problem());
    assertEquals("", IntegrationStates.of(PAGER, cluster.state(), NOW_S + 3_600).problem());
  }

  @ParameterizedTest
  @ValueSource(strings = {"3-7-0/ timed out", "{}", "null"})
  void stateIsUnknownWithoutValidReportOfLeader(String text) {
    publish("n1", text);
    publish("n2", ConnectionState.LISTENING);
    assertEquals(ConnectionState.UNKNOWN, status(ALERTS).connection());
    assertTrue(status(PAGER).summary().startsWith("state unknown"));
  }

  @Test
  void webhookListensIfAnyMemberDoes() {
    publish("n1", ConnectionState.DISCONNECTED);
    assertEquals("HTTPS is off", status(ALERTS).problem());
    publish("n2", ConnectionState.LISTENING);
    assertEquals(ConnectionState.LISTENING, status(ALERTS).connection());
    assertEquals("", status(ALERTS).problem());
  }

  @Test
  void stateIsUnknownWithoutQuorum() {
    publish("n1", DeliveryOutcome.DELIVERED);
    cluster.quorate = false;
    assertTrue(status(PAGER).summary().startsWith("state unknown"));
  }
}

package io.rulemaker.analysis.survive;

import static io.rulemaker.analysis.survive.Forecasts.THREE_NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.rules.PolicySet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a forecast follows a fencing to the loss of quorum. */
class DegradedClusterForecastTest {
  private static final String SERVICES =
      """
      primitive web Dummy op monitor interval=10s
      primitive db Dummy op monitor interval=10s
      location web-home web 100: n1
      location db-home db 100: n3
      """;
  private static final String DEVICE = "primitive power stonith:fence_x\n";
  private static final String HANG = "resource web fails and its stop hangs";

  @Test
  void fencingThatEndsTheQuorumStopsEverything() throws CibException {
    Forecasts forecasts = Forecasts.of(THREE_NODES + DEVICE + SERVICES, "n2");
    assertEquals(List.of("db", "web"), forecasts.stoppedIf(HANG));
    assertTrue(forecasts.named(HANG).advice().contains("quorum"));
  }

  @Test
  void fencingThatLeavesAQuorumIsSurvived() throws CibException {
    String text = THREE_NODES + "node n4\nnode n5\n" + DEVICE + SERVICES;
    assertEquals(List.of(), Forecasts.of(text, "n2").stoppedIf(HANG));
    assertEquals(List.of("db", "web"), Forecasts.of(text, "n2", "n4").stoppedIf(HANG));
  }

  @Test
  void frozenClusterKeepsItsServicesButRecoversNone() throws CibException {
    String text = THREE_NODES + DEVICE + SERVICES + "property no-quorum-policy=freeze\n";
    assertEquals(List.of("web"), Forecasts.of(text, "n2").stoppedIf(HANG));
  }

  @Test
  void clusterThatIgnoresQuorumRecovers() throws CibException {
    String text = THREE_NODES + DEVICE + SERVICES + "property no-quorum-policy=ignore\n";
    assertEquals(List.of(), Forecasts.of(text, "n2").stoppedIf(HANG));
  }

  @Test
  void watchdogResetThatEndsTheQuorumResetsTheLastMember() throws CibException {
    String text =
        THREE_NODES + SERVICES + "property no-quorum-policy=freeze stonith-watchdog-timeout=-1\n";
    assertEquals(List.of("db", "web"), Forecasts.of(text, "n2").stoppedIf(HANG));
  }

  @Test
  void monitorThatFencesEndsTheQuorum() throws CibException {
    String text = THREE_NODES + DEVICE + SERVICES.replaceFirst("10s", "10s on-fail=fence");
    assertEquals(
        List.of("db", "web"), Forecasts.of(text, "n2").stoppedIf("resource web fails once"));
  }

  @Test
  void deviceIsUselessIfItsOnlyUserIsDown() throws CibException {
    String text =
        THREE_NODES
            + "node n4\nnode n5\n"
            + DEVICE
            + SERVICES
            + "location only-n2 power rule -inf: #uname ne n2\n";
    assertEquals(List.of(), Forecasts.of(text).stoppedIf("node n1 loses power"));
    FailureForecast degraded = Forecasts.of(text, "n2").named("node n1 loses power");
    assertEquals(List.of("n1"), degraded.unfenceable());
    assertEquals(List.of("web"), degraded.stopped());
  }

  @Test
  void witnessThatIsDownGivesNoVote() throws CibException {
    Element cib = Forecasts.cib("node n1\nnode n3\nproperty witness=w:7820\n" + DEVICE + SERVICES);
    for (boolean witnessVotes : List.of(true, false)) {
      FailureReport report =
          new FailureReport(
              cib, Forecasts.NOW, PolicySet.builtIn(), RuntimeFacts.UNKNOWN, witnessVotes);
      Forecasts forecasts = new Forecasts(report, report.singles());
      List<String> stopped = witnessVotes ? List.of() : List.of("db", "web");
      assertEquals(stopped, forecasts.stoppedIf("node n1 loses power"));
      assertEquals(stopped, forecasts.stoppedIf(HANG));
    }
  }

  @Test
  void lastRoomThatIsUpCanLosePower() throws CibException {
    String nodes =
        "node n1 attributes room=a\nnode n2 attributes room=b\nnode n3 attributes room=a\n";
    assertEquals(
        List.of("db", "web"),
        Forecasts.of(nodes + DEVICE + SERVICES, "n2").stoppedIf("room a loses power"));
  }
}

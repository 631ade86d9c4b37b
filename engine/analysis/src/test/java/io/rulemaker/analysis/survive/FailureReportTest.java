package io.rulemaker.analysis.survive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.text.ClusterReader.Status;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.request.Unfencing;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureReportTest {
  private static final String NODES =
      """
      node n1
      node n2
      node n3
      """;

  private static final String FENCED =
      NODES
          + """
            primitive power stonith:fence_x
            primitive web ocf:heartbeat:Dummy op monitor interval=10s
            """;

  private static final String UNFENCED = "property stonith-enabled=false\n";

  private static FailureReport report(String text) throws CibException {
    return report(text, 0);
  }

  private static FailureReport report(String text, int links) throws CibException {
    return report(ClusterReader.parse(text, "test", Status.NODES_UP), links);
  }

  private static FailureReport report(Element cib, int links) throws CibException {
    return new FailureReport(
        cib, 1_800_000_000L, PolicySet.builtIn(), new RuntimeFacts(links, 2_000, 5_000, null));
  }

  private static FailureForecast of(List<FailureForecast> forecasts, String failure) {
    return forecasts.stream()
        .filter(each -> each.failure().equals(failure))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void forecastsDowntimeForFailoverAfterFencing() throws CibException {
    List<FailureForecast> forecasts = report(FENCED + "location l web 100: n1\n").singles();
    assertTrue(forecasts.stream().allMatch(FailureForecast::survived), forecasts::toString);
    FailureForecast failure = of(forecasts, "node n1 loses power");
    // The history has no timings, so defaults apply: 2 s detection, 5 s fencing and 2 s start.
    assertEquals(Set.of("web"), failure.downtimeSeconds().keySet());
    assertEquals(9, failure.downtimeSeconds().get("web"), 1);
    assertEquals(Set.of(), of(forecasts, "node n2 loses power").downtimeSeconds().keySet());
  }

  @Test
  void suggestsClearingLeftoverBans() throws CibException {
    String bans =
        """
        location cli-ban-web-on-n2 web -inf: n2
        location cli-ban-web-on-n3 web -inf: n3
        """;
    FailureForecast failure = report(FENCED + bans).singles().get(0);
    assertEquals("node n1 loses power", failure.failure());
    assertEquals(List.of("web"), failure.stopped());
    assertEquals("resource clear web", failure.remedy());
    ResilienceSummary summary = report(FENCED + bans + "primitive ip Dummy\n").summary();
    assertEquals("resource clear web", summary.remedyFor("n1"));
    assertEquals("configure monitor ip 11s", summary.remedyFor("ip"));
    assertNull(summary.remedyFor("n2"));
  }

  @Test
  void forecastsOutageWhenQuorumIsLost() throws CibException {
    FailureReport report = report(FENCED);
    FailureForecast pair = of(report.pairs(), "node n1 loses power, and node n2 loses power");
    assertEquals(List.of("web"), pair.stopped());
  }

  @ParameterizedTest
  @CsvSource({
    "freeze, 0, false",
    "freeze, -1, true",
    "freeze, 30s, true",
    "ignore, -1, false",
  })
  void watchdogResetsMemberThatKeepsServicesWithoutQuorum(String policy, String wait, boolean reset)
      throws CibException {
    String text =
        FENCED
            + "location l web 100: n3\nproperty no-quorum-policy=%s stonith-watchdog-timeout=%s\n"
                .formatted(policy, wait);
    FailureReport report = report(text);

    assertEquals(List.of(), of(report.singles(), "node n1 loses power").stopped());
    assertEquals(
        reset ? List.of("web") : List.of(),
        of(report.pairs(), "node n1 loses power, and node n2 loses power").stopped());
  }

  @Test
  void unfenceableNodeBlocksRecoveryOfItsServices() throws CibException {
    String text =
        FENCED.replace("fence_x", "fence_x params pcmk_host_list=\"n2 n3\"")
            + "location l web 100: n1\n";
    FailureForecast failure = of(report(text).singles(), "node n1 loses power");
    assertEquals(List.of("n1"), failure.unfenceable());
    assertEquals(List.of("web"), failure.stopped());
    assertEquals("resource param power pcmk_host_list=n2,n3,n1", failure.remedy());
    FailureForecast alone =
        of(report(text.replace("n2 n3", "n2")).singles(), "node n1 loses power");
    assertNull(alone.remedy(), "a single-host device cannot fence other hosts");
    assertTrue(alone.advice().startsWith("n1: add the node to pcmk_host_list"), alone.advice());
  }

  @Test
  void nodeThatCannotBeUnfencedTakesOverNoService() throws CibException {
    String text =
        FENCED.replace("fence_x", "fence_scsi meta provides=unfencing")
            + "location home web 100: n1\nlocation never web -inf: n3\n";
    assertEquals(List.of(), of(report(text).singles(), "node n1 loses power").stopped());

    Element cib = ClusterReader.parse(text, "test", Status.NODES_UP);
    new StatusDocument(cib).nodeState("n2").setAttribute(Unfencing.ATTRIBUTE, Unfencing.FAILED);

    assertEquals(List.of("web"), of(report(cib, 0).singles(), "node n1 loses power").stopped());
  }

  @Test
  void otherActionsRunWhileStopHangs() throws CibException {
    String text =
        FENCED.replace("fence_x", "fence_x params pcmk_host_list=n2,n3")
            + """
              primitive a ocf:heartbeat:Dummy op monitor interval=10s on-fail=standby
              primitive pinned ocf:heartbeat:Dummy
              location l a 100: n1
              location m web 100: n1
              location only-n1 pinned rule -inf: #uname ne n1
              """;
    FailureForecast failure = of(report(text).singles(), "resource a fails and its stop hangs");
    assertEquals(List.of("a", "pinned"), failure.stopped());
    assertEquals(Set.of("web"), failure.downtimeSeconds().keySet());
  }

  @Test
  void suggestsMonitorWhenFailureWouldGoUndetected() throws CibException {
    String text =
        FENCED
            + """
              primitive db ocf:heartbeat:Dummy op monitor interval=10s
              clone dbs db meta promotable=true
              primitive ip ocf:heartbeat:Dummy
              location l ip 100: n1
              """;
    List<FailureForecast> forecasts = report(text).singles();
    FailureForecast failure = of(forecasts, "resource ip fails once");
    assertEquals(List.of("ip"), failure.stopped());
    assertEquals("configure monitor ip 11s", failure.remedy());
    FailureForecast promoted = of(forecasts, "resource db fails once");
    assertEquals(
        List.of("db (promoted)"), promoted.stopped(), "its monitor covers only the other role");
    assertEquals("configure monitor db:Promoted 11s", promoted.remedy());
  }

  @Test
  void suggestsColocatingFileSystemsThatShareDisk() throws CibException {
    String disk = "ocf:heartbeat:Filesystem params device=/dev/drbd1 fstype=ext4 directory=";
    String text =
        FENCED
            + "primitive data %s/data\nprimitive log %s/log\n".formatted(disk, disk)
            + "location l data 100: n1\nlocation m log 100: n1\nlocation o log 50: n2\n"
            + "location p data 50: n3\n";
    FailureForecast failure = of(report(text).singles(), "node n1 loses power");
    assertEquals(List.of("data", "log"), failure.multipleActive());
    assertEquals("configure colocation log-with-data inf: log data", failure.remedy());
  }

  @Test
  void forecastsOutageWhenAllLinksFail() throws CibException {
    FailureForecast failure = report(FENCED, 1).singles().get(0);
    assertEquals("the only link between members fails", failure.failure());
    assertEquals(List.of("web"), failure.stopped());
    assertTrue(failure.advice().contains("a second network"), failure.advice());
    assertTrue(report(FENCED, 2).singles().stream().allMatch(FailureForecast::survived));
    FailureForecast both = of(report(FENCED, 2).pairs(), "both links between members fail");
    assertEquals(List.of("web"), both.stopped());
  }

  @Test
  void twoNodeClusterWithWitnessSurvivesNodeFailureOnlyIfWitnessIsUp() throws CibException {
    String text = FENCED.replace("node n3\n", "") + "property witness=w:7820\n";
    FailureReport report = report(text);
    assertTrue(report.singles().stream().allMatch(FailureForecast::survived));
    FailureForecast both = of(report.pairs(), "node n1 loses power, and the witness fails");
    assertEquals(List.of("web"), both.stopped());
  }

  @Test
  void witnessWithoutVoteDoesNotHelpWhileAMemberIsDown() throws CibException {
    String text = FENCED + "node n4\nproperty witness=w:7820\n";
    Element cib = ClusterReader.parse(text, "test", Status.NODES_UP);
    cib.findAll(each -> each.is("node_state") && "n4".equals(each.get("uname")))
        .forEach(
            each ->
                each.set("in_ccm", "false")
                    .set("crmd", "offline")
                    .set("join", "down")
                    .set("expected", "down"));

    var report =
        new FailureReport(
            cib, 1_800_000_000L, PolicySet.builtIn(), new RuntimeFacts(0, 2_000, 5_000, null));

    assertEquals(List.of("web"), of(report.singles(), "node n1 loses power").stopped());
  }

  @Test
  void undetectedFailureLastsUnlessSecondFailureRestartsService() throws CibException {
    String text =
        FENCED
            + """
            primitive ip ocf:heartbeat:Dummy
            location l ip 100: n1
            location m web 100: n2
            """;
    List<FailureForecast> pairs = report(text, 2).pairs();
    String failure = "node %s loses power, and resource ip fails once";
    assertEquals(List.of(), of(pairs, failure.formatted("n1")).stopped());
    assertEquals(List.of("ip"), of(pairs, failure.formatted("n2")).stopped());
    FailureForecast both = of(pairs, "resource ip fails once, and resource web fails once");
    assertEquals(List.of("ip"), both.stopped());
    assertEquals(Set.of("web"), both.downtimeSeconds().keySet());
  }

  @Test
  void forecastsMultipleActiveWithoutFencing() throws CibException {
    String text =
        NODES + "primitive web ocf:heartbeat:Dummy\n" + UNFENCED + "location l web 100: n1\n";
    FailureForecast failure = of(report(text).singles(), "node n1 loses power");
    assertEquals(List.of("web"), failure.multipleActive());
    assertFalse(failure.survived());
  }

  @Test
  void suggestsInterleaveToAvoidUnnecessaryCloneRestart() throws CibException {
    String text =
        FENCED
            + """
              primitive dlm ocf:heartbeat:Dummy op monitor interval=10s
              primitive fs ocf:heartbeat:Dummy op monitor interval=10s
              clone dlms dlm
              clone filesystems fs
              order dlm-first inf: dlms filesystems
              """;
    FailureForecast failure = of(report(text).singles(), "resource dlm fails once");
    assertEquals(List.of("fs"), failure.restarted());
    assertEquals("resource meta filesystems interleave=true", failure.remedy());
  }

  @Test
  void forecastsOutageAfterSingleFailureWithOnFailStop() throws CibException {
    String text = FENCED.replace("interval=10s", "interval=10s on-fail=stop");
    assertEquals(List.of("web"), of(report(text).singles(), "resource web fails once").stopped());
  }

  @Test
  void assumesFullyStartedClusterIfCibHasNoHistory() throws CibException {
    String text =
        FENCED
            + """
              primitive db ocf:heartbeat:Dummy
              clone dbs db meta promotable=true
              primitive ip ocf:heartbeat:Dummy
              primitive off ocf:heartbeat:Dummy meta target-role=Stopped
              colocation with-db inf: ip dbs:Promoted
              location l dbs role=Promoted 100: n1
              location m web 100: n2
              rsc_ticket t T: web loss-policy=stop
              """;
    FailureReport report = report(text);
    assertEquals(List.of("off"), report.idle());
    List<FailureForecast> forecasts = report.singles();
    assertEquals(
        Set.of("db (promoted)", "ip"),
        of(forecasts, "node n1 loses power").downtimeSeconds().keySet());
    assertEquals(List.of("web"), of(forecasts, "ticket T is revoked").stopped());
  }

  @Test
  void hostFailureTakesDownServicesInGuest() throws CibException {
    String text =
        FENCED
            + """
              primitive vm ocf:heartbeat:Dummy op monitor interval=10s meta remote-node=g1
              location l vm 100: n1
              location m web inf: g1
              """;
    List<FailureForecast> forecasts = report(text).singles();
    assertEquals(
        Set.of("vm", "web"), of(forecasts, "node n1 loses power").downtimeSeconds().keySet());
    assertEquals(
        Set.of("vm", "web"), of(forecasts, "resource vm fails once").downtimeSeconds().keySet());
    assertEquals(
        3, of(forecasts, "resource web fails once").downtimeSeconds().get("web"), 1, "no fencing");
  }

  @Test
  void simulatesFailureOfAllNodesInRack() throws CibException {
    String text =
        FENCED
                .replace("node n1", "node n1 attributes rack=a")
                .replace("node n2", "node n2 attributes rack=a")
            + "property no-quorum-policy=ignore\n";
    FailureForecast failure = of(report(text).singles(), "rack a loses power");
    assertTrue(failure.survived(), failure::toString);
  }

  @Test
  void hangingStopFencesNodeAndInterruptsItsOtherServices() throws CibException {
    String text =
        FENCED.replace("monitor interval=10s", "monitor interval=10s op stop timeout=40s")
            + """
              primitive neighbour ocf:heartbeat:Dummy op monitor interval=10s
              colocation together inf: neighbour web
              """;
    FailureForecast failure = of(report(text).singles(), "resource web fails and its stop hangs");
    assertEquals(Set.of("neighbour", "web"), failure.downtimeSeconds().keySet());
    // The downtime is 40 s for the stop timeout, 5 s for fencing and 2 s for the start.
    assertEquals(47, failure.downtimeSeconds().get("web"), 2);
    String unfenced = text.replace("primitive power stonith:fence_x", "") + UNFENCED;
    FailureForecast held = of(report(unfenced).singles(), "resource web fails and its stop hangs");
    assertEquals(List.of("web"), held.stopped());
  }

  @Test
  void forecastsEffectOfUnreachablePingTargets() throws CibException {
    String text =
        FENCED
            + """
              primitive reach ocf:pacemaker:ping params host_list=10.0.0.1 multiplier=100
              clone reaches reach
              location connected web rule -inf: not_defined pingd or pingd lte 0
              location l web 100: n1
              """;
    FailureReport report = report(text);
    assertEquals(List.of(), report.idle());
    List<FailureForecast> forecasts = report.singles();
    assertEquals(
        Set.of("web"),
        of(forecasts, "node n1 cannot reach any ping target").downtimeSeconds().keySet());
    assertEquals(
        List.of("web"),
        of(forecasts, "a ping target of reach becomes unreachable from all nodes").stopped());
  }

  /**
   * Node n1 runs only the fence device. When n1 fails, the device moves to the service's node and
   * displaces the service.
   */
  @Test
  void rebalancesServiceWithoutStickinessAfterNodeFailure() throws CibException {
    String failure = "node n1 loses power";
    assertEquals(Set.of("web"), of(report(FENCED).singles(), failure).downtimeSeconds().keySet());
    String held = FENCED + "rsc_defaults resource-stickiness=1\n";
    assertEquals(Set.of(), of(report(held).singles(), failure).downtimeSeconds().keySet());
  }
}

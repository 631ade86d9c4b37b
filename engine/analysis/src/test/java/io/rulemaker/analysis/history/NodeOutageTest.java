package io.rulemaker.analysis.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Incident.Interruption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what is reported when a node is lost, shuts down or has no quorum. */
class NodeOutageTest extends TimelineScript {
  @Test
  void reportsServiceOnUnfencedNodeAsUnknown() {
    webRunsOn("s1");
    loss(60_000, "s1");
    decision(62_000, "fencing of s1 failed");
    assertEquals(
        "s1 was lost: ONGOING: web in an unknown state since 11:07:40.0Z",
        incidents().get(0).account());
    assertEquals(List.of(), outages());
  }

  @Test
  void outageOfANodeThatWasOffBeginsAtItsLastContact() {
    webRunsOn("s1");
    List<String> none = List.of();
    builder.take(
        BEGIN_MS + 60_000,
        new Event.MembershipChanged(
            "s2",
            none,
            List.of("s1"),
            none,
            true,
            List.of(),
            none,
            none,
            List.of(),
            Map.of("s1", 200L)));

    assertEquals(BEGIN_MS + 59_800, unknown().get(0).confirmedMs());
  }

  @Test
  void endsOutageWhenServiceStartedOnNodeThatWasOutOfContact() {
    webRunsOn("s1");
    loss(10_000, "s2");
    operation(12_000, "stop", "web", "s1", 0, 1_000);
    joinWithHistory(60_000, 15_000);

    assertEquals(web("s1", "s2", 11_000, 11_000, 15_999), outages());
  }

  @Test
  void reportsNoOutageIfOnlyTheRoleChangedOnNodeThatWasOutOfContact() {
    operation(1_000, "start", "web", "s2", 0, 10);
    loss(10_000, "s2");
    String promote = "operation='promote' last-rc-change='%d'";
    joinWithEntry(60_000, promote.formatted(seconds(30_000)));

    assertEquals(
        "s2 was lost: 1 service was in an unknown state for 21.9 s", incidents().get(0).account());
  }

  @Test
  void serviceOnExecutorIsUnknownOnlyWhileQuorumIsLost() {
    joinExecutor("x1");
    operation(1_000, "start", "web", "x1", 0, 10);
    quorumLost(60_000, "s1", "s2");
    assertEquals(
        "s1 was lost: ONGOING: web in an unknown state since 11:07:40.0Z (no quorum)",
        incidents().get(0).account());

    join(65_000, "s1");
    assertEquals("s1 was lost: no downtime", incidents().get(0).account());
  }

  @Test
  void serviceOnExecutorStaysUnknownWhileTimePassesWithoutQuorum() {
    joinExecutor("x1");
    operation(1_000, "start", "web", "x1", 0, 10);
    quorumLost(60_000, "s1", "s2");
    advanceTo(98_000);

    assertEquals(
        "s1 was lost: ONGOING: web in an unknown state since 11:07:40.0Z (no quorum)",
        incidents().get(0).account());
  }

  @Test
  void reportsNoOutageIfProbeFindsServiceOnLostNodeStillRunning() {
    webRunsOn("s1");
    loss(60_000, "s1");
    join(65_000, "s1", holder("s1"));
    operation(66_000, "probe", "web", "s1", 0, 10);

    assertEquals(List.of(), outages());
    assertEquals(web("s1", "s1", 59_000, 60_000, 66_000), unknown());
  }

  @Test
  void reportsNoOutageWhileAnotherInstanceMayBeRunning() {
    webRunsOn("s1", "s2");
    loss(60_000, "s2");
    operation(62_000, "stop", "web", "s1", 0, 1_000);

    assertEquals(List.of(), outages());
    assertEquals(web("s1", "", 61_000, 61_000, 62_000), unknown());
  }

  @Test
  void reportsServiceOnLostNodeAsDownIfFencingIsDisabled() {
    webRunsOn("s1");
    disableFencing();
    loss(60_000, "s1");

    assertEquals("s1 was lost: ONGOING: web down since 11:07:40.0Z", incidents().get(0).account());
  }

  @Test
  void reportsUnknownStateIfNodeThatWasAssumedDownReturnsAsHolder() {
    webRunsOn("s1");
    disableFencing();
    loss(60_000, "s1");
    join(61_000, "s1", holder("s1"));
    advanceTo(80_000);

    assertEquals(List.of(), outages());
    assertEquals(web("s1", "", 59_000, 60_000, 80_000), unknown());

    operation(81_000, "probe", "web", "s1", 7, 10);

    assertEquals(web("s1", "", 59_000, 60_000, 81_000), outages());
  }

  @Test
  void reportsNoOutageIfProbeFindsInstanceThatWasAssumedDown() {
    webRunsOn("s1");
    disableFencing();
    loss(60_000, "s1");
    operation(62_000, "start", "web", "s2", 0, 1_000);
    operation(65_000, "stop", "web", "s2", 0, 1_000);
    operation(66_000, "probe", "web", "s1", 0, 10);

    assertEquals(web("s1", "s2", 59_000, 60_000, 62_000), outages());
    assertEquals(web("s2", "s1", 64_000, 64_000, 66_000), unknown());
  }

  @Test
  void reportsNoOutageWhileHistoryShowsThatLostNodeRanService() {
    webRunsOn("s2");
    disableFencing();
    loss(60_000, "s2");
    operation(63_000, "start", "web", "s1", 0, 1_000);
    joinWithEntry(70_000, "operation='monitor' last-rc-change='%d'".formatted(seconds(60_000)));

    assertEquals(List.of(), outages());
  }

  @Test
  void historyOfAStartDoesNotRetractTheOutageThatItEnded() {
    webRunsOn("s1");
    disableFencing();
    loss(60_000, "s1");
    operation(62_500, "start", "web", "s2", 0, 100);
    newLeader(70_000, holder("s2"));
    joinWithHistory(70_000, 62_500);

    assertEquals(web("s1", "s2", 59_000, 60_000, 62_500), outages());
  }

  @Test
  void reportsNoOutageIfLostNodeRunsServiceBeforeItsRecoveryEnds() {
    webRunsOn("s1");
    disableFencing();
    loss(60_000, "s1");
    operation(63_000, "start", "web", "s2", 0, 2_000);
    operation(62_000, "probe", "web", "s1", 0, 10);

    assertEquals(List.of(), outages());
    assertEquals(web("s1", "s1", 59_000, 60_000, 62_000), unknown());
  }

  @Test
  void reportsNoOutageIfNodeShutsDownWithoutStoppingService() {
    webRunsOn("s1");
    leave(60_000, "s1", leftRunning("s1", "web"));
    startInstance(90_000, "s2");

    assertEquals(List.of(), incidents());
  }

  @Test
  void reportsNoOutageIfServiceStopsInPartitionWithoutQuorum() {
    webRunsOn("s2");
    quorumLost(60_000, "s1", "s3");
    operation(61_000, "stop", "web", "s2", 0, 1_000);
    join(90_000, "s1", holder("s1"));
    operation(91_000, "probe", "web", "s1", 0, 10);

    assertEquals(List.of(), outages());
    assertEquals(web("s2", "s1", 60_000, 60_000, 91_000), unknown());
  }

  @Test
  void reportsOngoingOutageAsUnknownOnlyWhileQuorumIsLost() {
    webRunsOn("s1");
    loss(60_000, "s1");
    fence(61_000, "s1");
    quorumLost(62_000, "s3");
    assertEquals(web("", "", 61_000, 61_000, 62_000), unknown());

    join(65_000, "s3");
    assertEquals("s1 was lost: ONGOING: web down since 11:07:45.0Z", incidents().get(0).account());
    assertEquals(4_000, unknown().get(0).durationMs());
  }

  @Test
  void reportsNoOutageIfCloneStartsWhileLostNodeHoldsAnInstance() {
    webRunsOn("s1");
    loss(60_000, "s1");
    startInstance(61_000, "s2");
    fence(62_000, "s1");

    assertEquals(List.of(), outages());
    assertEquals(web("s1", "s2", 59_000, 60_000, 61_000), unknown());
  }

  @ParameterizedTest
  @ValueSource(longs = {59_100, 59_500, 59_900})
  void reportsNoOutageIfStartOfCloneIsReportedAfterFencingOfAnotherInstance(long startedMs) {
    webRunsOn("s1");
    decision(59_000, "web was cloned");
    loss(60_000, "s1");
    fence(62_000, "s1");
    OperationResult late = OperationResult.done(0).endedAt(BEGIN_MS + startedMs);
    report(63_000, "start", "web", "s2", Map.of("clone_max", "3"), late);

    assertEquals(List.of(), outages());
  }

  @ParameterizedTest
  @CsvSource({"59100, 1", "59900, 1", "59500, 3"})
  void reportsFailoverThatClockOfNewHostDatesBeforeTheLoss(long startedMs, String cloneMax) {
    webRunsOn("s1");
    loss(60_000, "s1");
    fence(60_500, "s1");
    OperationResult early = OperationResult.done(0).endedAt(BEGIN_MS + startedMs);
    report(61_000, "start", "web", "s2", Map.of("clone_max", cloneMax), early);

    assertEquals(web("s1", "s2", 59_000, startedMs, startedMs), outages());
  }

  @Test
  void reportsNoOutageIfNodeLeavesServiceRunningAndFencingIsDisabled() {
    webRunsOn("s1");
    disableFencing();
    leave(60_000, "s1", leftRunning("s1", "web"));
    advanceTo(90_000);

    assertEquals(List.of(), incidents());
  }

  /** Only with two members can the lost one have fenced the leader, and recovered the service. */
  @ParameterizedTest
  @CsvSource({"s1 s2, false", "s1 s2 s3, true"})
  void outageIsUnknownWhileALostPeerMayHaveFencedTheLeader(String members, boolean known) {
    useStorageFencing(members.split(" "));
    webRunsOn("s2");
    operation(10_000, "monitor", "web", "s2", 7, 0);
    operation(11_000, "stop", "web", "s2", 0, 100);
    loss(20_000, "s1");
    advanceTo(60_000);
    assertEquals(known, outages().stream().anyMatch(Interruption::ongoing));

    fence(70_000, "s1");
    advanceTo(80_000);

    assertTrue(outages().stream().anyMatch(Interruption::ongoing));
  }
}

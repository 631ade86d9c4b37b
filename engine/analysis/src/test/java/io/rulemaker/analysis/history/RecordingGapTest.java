package io.rulemaker.analysis.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Interruption;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what is reported for the time in which a member did not follow a leader. */
class RecordingGapTest extends TimelineScript {
  /**
   * Only the saved timeline, not the new leader's CIB, shows which services ran before the restart.
   */
  @Test
  void tracksOutageAcrossLeaderRestart() {
    webRunsOn("s1");
    loss(60_000, "s1");
    restart(builder.build());
    builder.runs(BEGIN_MS + 80_000, Map.of());
    builder.runs(BEGIN_MS + 90_000, Map.of("web", Set.of("s2")));
    assertEquals(web("s1", "s2", 59_000, 60_000, 90_000), outages());
  }

  @Test
  void reportsNoDowntimeForServiceOnFollowerWhenLeaderIsLost() {
    webRunsOn("s2");
    builder.confirm(BEGIN_MS + 59_000);
    newLeader(62_000, holder("s2"), lostNode("s1"));
    joinWithHistory(62_000, -5_000, "s1");
    advanceTo(98_000);

    assertEquals("s1 was lost: no downtime", incidents().get(0).account());
  }

  /** Restarts the member, which last saw web running on s1 at 10 s. */
  private void restartWhileWebRuns() {
    webRunsOn("s1");
    builder.confirm(BEGIN_MS + 10_000);
    restart(builder.checkpoint(BEGIN_MS));
  }

  @Test
  void absenceIsNoDowntimeIfMemberReturnsDuringMove() {
    restartWhileWebRuns();
    establishedLeader(60_000);
    decision(60_000, "a running action ended");
    operation(61_000, "start", "web", "s1", 0, 500);
    advanceTo(98_000);

    assertEquals(web("", "s1", 60_000, 60_000, 61_000), outages());
  }

  @Test
  void absenceIsNoDowntimeIfMemberReturnsBeforeStopOfMove() {
    restartWhileWebRuns();
    establishedLeader(60_000, holder("s3"));
    operation(60_500, "stop", "web", "s3", 0, 100);
    restart(builder.build());
    operation(61_000, "start", "web", "s1", 0, 200);
    advanceTo(98_000);

    assertEquals(web("", "s1", 60_500, 60_500, 61_000), outages());
  }

  @Test
  void countsDowntimeFromReturnOfMemberIfLeaderIsEstablished() {
    restartWhileWebRuns();
    establishedLeader(60_000);
    operation(90_000, "start", "web", "s1", 0, 500);

    assertEquals(web("s1", Incident.FOUND_DOWN, 10_000, 60_000, 60_000), unknown());
    assertEquals(web("", "s1", 60_000, 60_000, 90_000), outages());
  }

  @Test
  void failureAfterReturnOfMemberDoesNotIncludeItsAbsence() {
    restartWhileWebRuns();
    establishedLeader(60_000, lostNode("s3"));
    fence(61_000, "s3");
    operation(62_000, "start", "web", "s1", 0, 500);

    assertEquals(web("", "s1", 61_000, 61_000, 62_000), outages());
  }

  @Test
  void reportsNoElectionOfEstablishedLeader() {
    establishedLeader(60_000);

    assertEquals("s2 is the leader", builder.build().events().get(0).text());
  }

  /** A follower lags behind the leader, so it can miss the first start of a service. */
  @Test
  void serviceThatWasNeverSeenRunningIsUnknownWithoutQuorum() {
    builder.runs(BEGIN_MS, Map.of());
    newLeader(60_000, "have-quorum='0'", lostNode("s1"), lostNode("s3"));
    quorumLost(60_000, "s1", "s3");
    advanceTo(98_000);

    assertEquals(
        "s1 was lost: ONGOING: mail, web in an unknown state since 11:07:40.0Z (no quorum)",
        incidents().get(0).account());
  }

  @Test
  void serviceThatWasNeverSeenStaysUnknownIfALostNodeIsOnlyAssumedDown() {
    disableFencing();
    builder.runs(BEGIN_MS, Map.of());
    newLeader(60_000, "have-quorum='0'", lostNode("s1"));
    quorumLost(60_000, "s1");
    loss(62_000, "s1");
    advanceTo(98_000);

    assertEquals(List.of(), outages());
    assertEquals(2, unknown().size());
  }

  @Test
  void serviceOnALostNodeStaysUnknownIfQuorumReturnsWithoutFencing() {
    disableFencing();
    webRunsOn("s1");
    quorumLost(60_000, "s1");
    builder.confirm(BEGIN_MS + 61_000);
    newLeader(63_000, lostNode("s1"));
    loss(63_000, "s1");
    advanceTo(98_000);

    assertEquals(List.of(), outages());
    assertEquals("s1", unknown().get(0).from());
  }

  @Test
  void serviceThatWasSeenNotToRunIsNoPartOfLossOfQuorum() {
    configured(0, "");
    webRunsOn("s2");
    quorumLost(60_000, "s1", "s3");
    advanceTo(98_000);

    assertEquals("s1 was lost: no downtime", incidents().get(0).account());
  }

  @Test
  void serviceOnExecutorIsUnknownUntilItIsFoundDownAfterLeaderWithoutQuorum() {
    joinExecutor("x1");
    operation(1_000, "start", "web", "x1", 0, 10);
    builder.confirm(BEGIN_MS + 59_000);
    newLeader(60_000, "have-quorum='0'", lostNode("s1"), lostNode("x1"));
    quorumLost(60_000, "s1");
    join(200_000, "s1");
    join(200_000, "x1");
    operation(201_000, "start", "web", "x1", 0, 500);

    assertEquals(1, incidents().size(), incidents().toString());
    assertEquals(
        List.of(141_000L),
        unknown().stream()
            .filter(each -> each.service().equals("web"))
            .map(each -> each.durationMs())
            .toList());
  }

  @Test
  void showsStartFromHistoryIfClockOfNewLeaderIsBehind() {
    operation(44_000, "probe", "web", "s2", 7, 10);
    newLeader(42_000);
    joinWithHistory(42_000, 45_000);

    assertEquals(
        List.of(Timeline.ONGOING),
        builder.build().runPeriods().stream().map(Timeline.RunPeriod::toMs).toList());
  }

  @Test
  void doesNotShowDeletedResourceAsRunningIfThatIsOnlyAssumed() {
    String probe = "operation='monitor' last-rc-change='%d' unconfirmed='true'";
    joinWithEntry(60_000, probe.formatted(seconds(30_000)));

    assertEquals(List.of(), builder.build().runPeriods());
  }

  @Test
  void reportsNoDowntimeIfNoOperationRanDuringLeaderChange() {
    operation(59_100, "start", "web", "s2", 0, 10);
    builder.confirm(BEGIN_MS + 59_200);
    newLeader(62_000, holder("s2"), lostNode("s1"));
    joinWithHistory(62_000, 59_100, "s1");

    assertEquals(
        List.of(Timeline.ONGOING),
        builder.build().runPeriods().stream().map(Timeline.RunPeriod::toMs).toList());
  }

  @Test
  void reportsFullClusterOutageFromLastSavedConfirmation() {
    webRunsOn("s2");
    restart(builder.build().until(BEGIN_MS + 60_000));
    newLeader(300_000);
    join(300_000, "s2");
    operation(303_000, "start", "web", "s2", 0, 1_000);

    assertEquals(
        "this member was down or had no leader: 1 service was down (240.0 s until noticed, then 3.0 s)",
        incidents().get(0).account());
  }

  /** Failed decisions interrupt the recording, and a refresh replaces the start with a probe. */
  @Test
  void reportsNoOutageIfRefreshErasesStartDuringGapInRecording() {
    operation(28_400, "start", "web", "s2", 0, 10);
    builder.confirm(BEGIN_MS + 29_000);
    newLeader(58_000, holder("s2"));
    joinWithEntry(58_000, "operation='monitor' last-rc-change='%d'".formatted(seconds(45_000)));
    builder.confirm(BEGIN_MS + 60_000);

    assertEquals(List.of(), incidents());
    assertEquals(
        List.of(BEGIN_MS + 29_000, Timeline.ONGOING),
        builder.build().runPeriods().stream().map(Timeline.RunPeriod::toMs).toList());
  }

  @Test
  void reportsNoOutageIfProbesFindThatServiceMovedDuringGapInRecording() {
    operation(1_000, "start", "web", "s1", 0, 10);
    newLeader(58_000, holder("s2"));
    join(58_000, "s2", holder("s2"));
    operation(59_000, "probe", "web", "s1", 7, 10);
    operation(60_000, "probe", "web", "s2", 0, 10);
    builder.confirm(BEGIN_MS + 61_000);

    assertEquals(List.of(), incidents());
  }

  @Test
  void reportsNoOutageIfStartFromGapIsReportedBeforeExecutorJoins() {
    joinExecutor("x1");
    operation(1_000, "start", "web", "x1", 0, 10);
    newLeader(60_000, lostNode("x1"));
    operation(60_000, "start", "web", "s2", 0, 5_000);

    assertEquals(List.of(), incidents());
  }

  /** The instance on s1 may have run until the end of the gap. */
  @Test
  void doesNotDateOutageBackToStopDuringGap() {
    webRunsOn("s1", "s2");
    newLeader(60_000, holder("s2"));
    delayedStop(60_000, "s2", 30_000);

    assertEquals(
        List.of(BEGIN_MS + 60_000, BEGIN_MS + 60_000),
        builder.build().runPeriods().stream().map(Timeline.RunPeriod::downMs).toList());
  }

  @Test
  void lateReportDoesNotDateOutageBeforeTheLastRun() {
    webRunsOn("s1", "s2");
    newLeader(60_000, holder("s1"), holder("s2"));
    operation(62_000, "probe", "web", "s1", 0, 10);
    operation(65_000, "stop", "web", "s1", 0, 0);
    delayedStop(70_000, "s2", 30_000);
    advanceTo(90_000);

    assertEquals(web("s1", "", 65_000, 65_000, 90_000), outages());
  }

  @Test
  void lateReportDoesNotDateOutageAtTheProbeThatFoundTheService() {
    webRunsOn("s1", "s2");
    newLeader(60_000, holder("s1"), holder("s2"));
    operation(62_000, "probe", "web", "s1", 0, 10);
    operation(62_020, "stop", "web", "s1", 0, 20);
    delayedStop(70_000, "s2", 30_000);
    advanceTo(90_000);

    assertEquals(
        List.of(62_000L), outages().stream().map(it -> it.confirmedMs() - BEGIN_MS).toList());
  }

  @ParameterizedTest
  @CsvSource({"s1, s2", "s2, s1"})
  void reportsUnknownStateOfCloneWhoseOtherHostWasLost(String lost, String other) {
    webRunsOn("s1", "s2");
    restart(builder.build().until(BEGIN_MS + 60_000));
    newLeader(70_000, "have-quorum='0'", holder(other));
    quorumLost(70_000, lost);
    restart(builder.build().until(BEGIN_MS + 72_000));
    newLeader(120_000, holder(lost));
    join(120_000, lost, holder(lost));
    join(120_000, other);
    startInstance(122_000, other);

    assertEquals(List.of(lost), unknown().stream().map(Interruption::from).toList());
  }

  @Test
  void reportsOutageOfCloneWhoseOnlyHolderHasRejectedItsStart() {
    webRunsOn("s1");
    restart(builder.build().until(BEGIN_MS + 60_000));
    newLeader(90_000);
    join(90_000, "s1", holder("s1"));
    join(90_000, "s2");
    report(90_500, "start", "web", "s1", Map.of(), OperationResult.missed());
    startInstance(91_000, "s2");

    assertEquals(1, outages().size());
  }

  @Test
  void reportsOutageAfterShutdownOfLeaderOnlyIfItStoppedService() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1"), "mail", Set.of("s1")));
    builder.confirm(BEGIN_MS + 59_000);
    newLeader(60_000, leftRunning("s1", "mail"));
    leave(60_000, "s1", leftRunning("s1", "mail"));
    operation(90_000, "start", "web", "s2", 0, 100);
    advanceTo(91_000);

    assertEquals(web("s1", "s2", 59_000, 60_000, 90_000), outages());
  }

  @Test
  void reportsNoOutageUntilNodeThatMayHaveStartedServiceIsFenced() {
    webRunsOn("s2");
    builder.confirm(BEGIN_MS + 59_000);
    newLeader(62_000, lostNode("s1"));
    join(62_000, "s2");
    loss(62_000, "s1");
    assertEquals(List.of(), outages());

    fence(65_000, "s1");
    assertEquals(web("s2", "", 59_000, 62_000, 65_000), outages());
  }

  @Test
  void reportsNoOutageOfCloneThatStartsBeforeItsHolderIsProbed() {
    webRunsOn("s1", "x1");
    restart(builder.build().until(BEGIN_MS + 60_000));
    newLeader(90_000, lostNode("x1"));
    join(90_000, "s1");
    join(90_010, "x1", holder("x1"));
    startInstance(91_000, "s1");

    assertEquals(List.of(), incidents());
  }

  @Test
  void reportsOutageOfCloneThatNoNodeHoldsAfterRestart() {
    webRunsOn("s1");
    restart(builder.build().until(BEGIN_MS + 60_000));
    newLeader(90_000, lostNode("x1"));
    join(90_000, "s1");
    join(90_010, "x1");
    startInstance(91_000, "s1");

    assertEquals(web("s1", "s1", 60_000, 90_000, 91_000), outages());
  }

  @Test
  void reportsNoOutageOfServiceThatWasLeftRunningDuringGap() {
    webRunsOn("s1");
    newLeader(60_000, leftRunning("s1", "web"));
    join(60_000, "s2");
    advanceTo(90_000);

    assertEquals(List.of(), incidents());
  }

  @Test
  void reportsNoOutageIfNodeThatWasAssumedDownHasServiceAfterRestart() {
    webRunsOn("s1");
    disableFencing();
    loss(60_000, "s1");
    restart(builder.build());
    newLeader(90_000, holder("s1"));
    join(90_000, "s1", holder("s1"));
    operation(91_000, "probe", "web", "s1", 0, 10);

    assertEquals(List.of(), outages());
    assertEquals(web("s1", "s1", 59_000, 60_000, 91_000), unknown());
  }

  /** With startup-fencing=false, a new leader does not wait for a node that it has never seen. */
  @ParameterizedTest
  @CsvSource({"s3, false", "x1, false", "x1, true"})
  void reportsNoOutageIfUnseenNodeJoinsAsHolder(String node, boolean startedElsewhere) {
    webRunsOn("s1");
    if (node.equals("x1")) {
      newLeader(60_000, Holder.ofAnything(node, Holder.Contact.AWAITED));
      join(60_000, "s1");
      leave(70_000, node);
    } else {
      newLeader(60_000);
      join(60_000, "s1");
    }
    if (startedElsewhere) {
      operation(85_000, "start", "web", "s1", 0, 100);
    }
    advanceTo(89_000);
    assertEquals(1, outages().size());

    join(90_000, node, holder(node));
    operation(91_000, "probe", "web", node, 0, 10);

    assertEquals(List.of(), outages());
  }

  @Test
  void lateStartDoesNotRestoreOutageThatWasOnlyAssumedAfterGap() {
    disableFencing();
    webRunsOn("s2");
    loss(10_000, "s1");
    operation(20_000, "stop", "web", "s2", 0, 100);
    builder.confirm(BEGIN_MS + 25_000);
    newLeader(28_000, holder("s1"), lostNode("s1"));
    loss(28_000, "s1");
    join(29_000, "s1", holder("s1"));
    operation(29_500, "probe", "web", "s1", 0, 10);
    operation(30_000, "start", "web", "s2", 0, 1_500);

    assertEquals(List.of(), outages());
  }

  @Test
  void keepsOutageThatWasObservedOnAllNodesBeforeOneWasAssumedDown() {
    disableFencing();
    webRunsOn("s1");
    operation(20_000, "stop", "web", "s1", 0, 100);
    loss(50_000, "s1");
    builder.confirm(BEGIN_MS + 60_000);
    newLeader(70_000, holder("s1"), lostNode("s1"));
    join(70_000, "s1", holder("s1"));
    operation(71_000, "probe", "web", "s1", 0, 10);

    assertEquals(web("s1", Incident.UNOBSERVED, 19_900, 19_900, 60_000), outages());
  }

  /** The member loses power after the recovery, but before it saves the timeline again. */
  @Test
  void endsDowntimeAtCheckpointInWhichOutageIsStillOpen() {
    webRunsOn("s1");
    loss(60_000, "s1");
    fence(61_000, "s1");
    builder.confirm(BEGIN_MS + 61_500);
    Timeline saved = builder.checkpoint(BEGIN_MS);
    operation(62_000, "start", "web", "s3", 0, 100);
    restart(saved);
    newLeader(90_000, holder("s2"));
    joinWithHistory(90_000, 79_000);

    assertEquals(
        "s1 was lost: 1 service was down (1.0 s until noticed, then 1.5 s);"
            + " 1 service was in an unknown state for 18.4 s",
        incidents().get(0).account());
  }

  @Test
  void excludesEachGapFromOutageThatIsObservedAgain() {
    webRunsOn("s1");
    loss(60_000, "s1");
    fence(61_000, "s1");
    for (long atMs : List.of(80_000L, 100_000L)) {
      restart(builder.checkpoint(BEGIN_MS));
      newLeader(atMs);
      join(atMs, "s2");
      builder.confirm(BEGIN_MS + atMs + 2_000);
    }
    operation(103_000, "start", "web", "s2", 0, 100);

    assertEquals(
        List.of(
            "web last confirmed running on s1 at 11:07:39.0Z, noticed at 11:07:40.0Z, observation interrupted at 11:07:41.0Z",
            "web from 11:08:00.0Z, observation interrupted at 11:08:02.0Z",
            "web from 11:08:20.0Z, running again on s2 at 11:08:23.0Z"),
        outages().stream().map(Incident.Interruption::describe).toList());
    assertEquals(
        List.of(19_000L, 18_000L),
        unknown().stream().map(Incident.Interruption::durationMs).toList());
  }

  @Test
  void doesNotDateOutageBackToFailureBeforeGap() {
    webRunsOn("s1");
    loss(60_000, "s1");
    restart(builder.checkpoint(BEGIN_MS));
    newLeader(80_000);
    join(80_000, "s2");
    operation(82_000, "start", "web", "s2", 0, 100);

    assertEquals(
        "s1 was lost: 1 service was down (0.0 s until noticed, then 2.0 s);"
            + " 1 service was in an unknown state for 21.0 s",
        incidents().get(0).account());
  }
}

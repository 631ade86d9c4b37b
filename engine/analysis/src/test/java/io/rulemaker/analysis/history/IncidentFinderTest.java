package io.rulemaker.analysis.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.FencingResult.Outcome;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.controller.report.RecentCauses.Explained;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.fixtures.RetainedSize;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests where incidents begin and end, and how they are summarized. */
class IncidentFinderTest extends TimelineScript {
  @Test
  void reportsNodeFailureWithResultingOutage() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1"), "mail", Set.of("s2")));
    loss(60_000, "s1");
    decision(60_010, "s1 was lost");
    builder.take(BEGIN_MS + 60_010, new Effect.FenceNode(null, 1, fencingOf("s1")));
    fence(64_010, "s1");
    operation(66_000, "start", "web", "s2", 0, 1_900);
    Incident incident = incidents().get(0);
    assertEquals(1, incidents().size());
    assertEquals("s1 was lost", incident.summary());
    assertEquals("s1", incident.subject());
    assertEquals(web("s1", "s2", 59_000, 60_000, 66_000), incident.outages());
    assertEquals("fence on s1 took 4.0 s", incident.longestStep());
    assertEquals("s1 was lost", incident.decisions().get(0).text());
    assertEquals(List.of("* Move web ( s1 )"), incident.decisions().get(0).details());
  }

  @Test
  void addsUpRepeatedOutagesOfOneService() {
    webRunsOn("s1");
    loss(11_000, "s1");
    operation(12_000, "start", "web", "s2", 0, 500);
    loss(16_000, "s2");
    operation(18_000, "start", "web", "s3", 0, 500);
    assertEquals(
        "s1 was lost: 1 service was down (2.0 s until noticed, then 3.0 s)",
        incidents().get(0).account());
  }

  /** A requested move is not an incident, and losing one of several instances is not an outage. */
  @Test
  void doesNotReportMoveAsIncident() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1"), "balancer", Set.of("s1", "s2")));
    decision(10_000, "web prefers s2");
    operation(11_000, "stop", "web", "s1", 0, 900);
    operation(13_000, "start", "web", "s2", 0, 1_000);
    assertEquals(List.of(), incidents());
    loss(90_000, "s1");
    assertEquals(List.of(), outages());
  }

  @Test
  void reportsFailuresFarApartAsSeparateIncidents() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1"), "mail", Set.of("s2")));
    loss(10_000, "s1");
    operation(12_000, "start", "web", "s2", 0, 1_000);
    loss(100_000, "s3");
    assertEquals(2, incidents().size());
    assertEquals(List.of(), incidents().get(1).outages());
    assertTrue(incidents().get(0).id().compareTo(incidents().get(1).id()) < 0);
  }

  /** Two of three hosts lose power; the third loses quorum and stops its services. */
  @Test
  void keepsIncidentOpenUntilServicesRecover() {
    webRunsOn("s3");
    quorumLost(60_000, "s1", "s2");
    operation(61_000, "stop", "web", "s3", 0, 1_000);
    Timeline later = builder.build().until(BEGIN_MS + 90_000);
    assertEquals(
        "s1 was lost: ONGOING: web in an unknown state since 11:07:40.0Z (no quorum)",
        IncidentFinder.in(later).get(0).account());

    // s1 returns and becomes leader; s2 is fenced.
    join(95_000, "s1");
    loss(95_100, "s2");
    builder.runs(BEGIN_MS + 95_200, Map.of());
    operation(99_000, "start", "web", "s1", 0, 1_000);
    assertEquals(1, incidents().size(), incidents().toString());
    assertEquals(
        "s1 was lost: 1 service was down (0.0 s until noticed, then 39.0 s)",
        incidents().get(0).account());
    assertEquals(39_000, incidents().get(0).toMs() - incidents().get(0).fromMs());
  }

  @Test
  void reportsUnintendedOutageAsIncidentEvenWithoutFailure() {
    webRunsOn("s1");
    configured(10_000, "");
    decision(10_010, "s1 is on standby");
    operation(11_000, "stop", "web", "s1", 0, 900);
    advanceTo(60_000);
    Incident incident = incidents().get(0);
    assertEquals("s1 is on standby: ONGOING: web down since 11:06:50.1Z", incident.account());
    configured(70_000, STOPPED);
    advanceTo(90_000);
    assertEquals(web("s1", Incident.ON_REQUEST, 10_100, 10_100, 70_000), outages());
  }

  @Test
  void reportsOutageAtOnceOnlyIfTheDecisionLeavesTheServiceDown() {
    webRunsOn("s1");
    decision(10_010, "s1 is on standby");
    operation(11_000, "stop", "web", "s1", 0, 900);
    advanceTo(12_000);
    leavesDown(10_010, "mail");
    assertEquals(List.of(), incidents());

    leavesDown(10_010, "web");
    assertEquals(web("s1", "", 10_100, 10_100, 12_000), outages());
    String id = incidents().get(0).id();
    advanceTo(60_000);
    assertEquals(List.of(id), incidents().stream().map(Incident::id).toList());
  }

  private void leavesDown(long atMs, String service) {
    Cause down = Cause.of(service, Cause.DOWN, List.of(), List.of());
    builder.explain(
        new RecentCauses(
            List.of(new Explained(seconds(atMs), Explained.digestOf(List.of()), List.of(down)))));
  }

  /** A change waits for the lease, and can therefore share its step with a fencing result. */
  @Test
  void reportsUnknownStateIfServiceIsDisabledWhenItsLostNodeIsFenced() {
    webRunsOn("s1");
    loss(60_000, "s1");
    fence(61_000, "s1");
    configured(61_000, STOPPED);
    advanceTo(70_000);

    assertEquals(List.of(), outages());
    assertEquals(web("s1", Incident.ON_REQUEST, 59_000, 60_000, 61_000), unknown());
  }

  @Test
  void doesNotReportRequestedStopAsIncident() {
    webRunsOn("s1");
    configured(10_000, STOPPED);
    decision(10_010, "web was stopped");
    operation(11_000, "stop", "web", "s1", 0, 900);
    advanceTo(60_000);
    assertEquals(List.of(), incidents());
  }

  @Test
  void retainsNothingForResourcesThatStoppedBeforeTheRetentionPeriod() {
    long[] bytes = new long[3];
    for (int day = 0; day < bytes.length; day++) {
      long atMs = day * 86_400_000L;
      operation(atMs, "start", "vm" + day, "s1", 0, 100);
      operation(atMs + 1_000, "stop", "vm" + day, "s1", 0, 100);
      builder.forget(BEGIN_MS + atMs + 2_000);
      bytes[day] = RetainedSize.of(builder, type -> false);
    }
    assertEquals(bytes[1], bytes[2]);
  }

  /** The start that is in progress at the split is reported with its earlier start time. */
  @Test
  void continuesOutageAfterSplit() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1"), "mail", Set.of("s2")));
    operation(40_000, "monitor", "web", "s1", 7, 0);
    operation(41_000, "stop", "web", "s1", 0, 100);
    Incident first = IncidentFinder.in(builder.build().until(BEGIN_MS + 45_000)).get(0);

    builder.split(BEGIN_MS + 45_000, List.of(first));
    operation(48_000, "start", "web", "s1", 0, 6_000);

    assertEquals(1, incidents().size());
    assertEquals("continuation of incident " + first.id(), incidents().get(0).summary());
    assertEquals(web("s1", "s1", 45_000, 45_000, 48_000), outages());
    assertEquals(
        "web: monitor on s1 returned 'Not running' (disk full): 1 service was down"
            + " (10.0 s until noticed, then 5.0 s); continued in the next incident",
        first.asContinued().account());
  }

  @Test
  void recordsOnlyActualQuorumChangesInTheWordsOfTheirDecisions() {
    newLeader(1_000, "have-quorum='0'");
    join(1_000, "s1");
    quorumLost(60_000, "s1");
    join(70_000, "s1");

    assertEquals(
        List.of("quorum was lost", "quorum was acquired"),
        builder.build().events().stream()
            .map(Timeline.TimelineEvent::text)
            .filter(text -> text.contains("quorum"))
            .toList());
  }

  @Test
  void keepsLossOfQuorumAsBlockerAfterSplit() {
    webRunsOn("s1");
    quorumLost(60_000, "s1");

    builder.split(BEGIN_MS + 70_000, incidents());
    decision(80_000, "recheck");

    assertEquals("no quorum", incidents().get(0).blocker());
  }

  @Test
  void namesBrokerOutageAsCauseOfNodeLosses() {
    webRunsOn("s1");
    builder.setIsolated(true);
    newLeader(60_000);
    loss(60_000, "s1");

    assertEquals(
        List.of("the Kafka brokers were unavailable to this member"),
        incidents().stream().map(Incident::summary).toList());
  }

  @Test
  void isolatedMemberAnnouncesOnlyTheBrokerOutage() {
    webRunsOn("s1");
    builder.setIsolated(true);
    Event lost = new Event.MembershipChanged("s2", List.of(), List.of("s1"), List.of(), false);

    List<Timeline.TimelineEvent> announced =
        builder.take(
            new Recording.StepTaken(
                BEGIN_MS + 60_000, List.of(lost), List.of(), Recording.Ending.COMPLETED, null));

    assertEquals(
        List.of("the Kafka brokers were unavailable to this member", "quorum was lost"),
        announced.stream().map(Timeline.TimelineEvent::text).toList());
  }

  @Test
  void reportsWhatIsKnownAfterAWatchdogWait() {
    webRunsOn("s1");
    loss(11_000, "s1");
    watchdogWait(12_000, Outcome.CANCELED, "'s1' rejoined before the watchdog wait ended");
    watchdogWait(13_000, Outcome.DONE, "");
    assertEquals(
        List.of(
            "s1 was lost",
            "fencing of s1 canceled: 's1' rejoined before the watchdog wait ended",
            "fencing of s1 succeeded (assumed after the watchdog wait to be reset or to have"
                + " stopped its resources; no reboot was confirmed)"),
        incidents().get(0).failures());
  }

  private void watchdogWait(long atMs, Outcome outcome, String reason) {
    FencingResult result = new FencingResult(outcome, reason, FencingResult.WATCHDOG);
    builder.take(BEGIN_MS + atMs, new Event.FencingFinished(null, fencingOf("s1"), result));
  }
}

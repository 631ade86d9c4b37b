package io.rulemaker.analysis.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holder;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Interruption;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.fixtures.RetainedSize;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IncidentTest {
  private static final long BEGIN_MS = 1_795_000_000_000L;
  private static final String STOPPED =
      """
      <meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>
      """;

  private final TimelineBuilder builder = new TimelineBuilder(1_000);

  private void operation(
      long atMs, String task, String resource, String node, int rc, long tookMs) {
    operation(atMs, task, resource, node, rc, tookMs, Map.of());
  }

  private void operation(
      long atMs,
      String task,
      String resource,
      String node,
      int rc,
      long tookMs,
      Map<String, String> meta) {
    long intervalMs = task.equals("monitor") ? 10_000 : 0;
    builder.take(
        BEGIN_MS + atMs,
        new Event.OperationFinished(
            new TransitionKey(1, 1, 0, "s1"),
            node,
            new OperationRequest(
                resource,
                new AgentId("ocf", "heartbeat", "Dummy"),
                task.replace("probe", "monitor"),
                intervalMs,
                node,
                Map.of(),
                meta,
                20_000,
                0),
            new OperationResult(rc, ExecutionStatus.DONE, rc == 0 ? "" : "disk full", "", tookMs)));
  }

  private void loss(long atMs, String node) {
    builder.take(
        BEGIN_MS + atMs,
        new Event.MembershipChanged("s2", List.of(), List.of(node), List.of(), true));
  }

  private void decision(long atMs, String cause) {
    builder.take(
        BEGIN_MS + atMs,
        new Effect.Decided(1, List.of(cause), List.of("  * Move   web ( s1 )"), 3));
  }

  private List<Incident> incidents() {
    return IncidentFinder.in(builder.build());
  }

  private static List<Interruption> web(
      String from, String to, long confirmedMs, long noticedMs, long endMs) {
    return List.of(
        new Interruption(
            "web", from, to, BEGIN_MS + confirmedMs, BEGIN_MS + noticedMs, BEGIN_MS + endMs));
  }

  @Test
  void reportsNodeFailureWithResultingOutage() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1"), "mail", Set.of("s2")));
    loss(60_000, "s1");
    decision(60_010, "s1 was lost");
    FencingRequest action = new FencingRequest("s1", "off", 60_000, 0, 0);
    builder.take(BEGIN_MS + 60_010, new Effect.FenceNode(null, 1, action));
    FencingResult done = new FencingResult(FencingResult.Outcome.DONE, "", "ipmi");
    builder.take(BEGIN_MS + 64_010, new Event.FencingFinished(null, action, done));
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
  void reportsOutageUntilFailedResourceRestarts() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    operation(30_000, "monitor", "web", "s1", 0, 5);
    operation(40_000, "monitor", "web", "s1", 7, 5);
    operation(41_000, "stop", "web", "s1", 0, 900);
    operation(43_000, "start", "web", "s1", 0, 1_000);
    Incident incident = incidents().get(0);
    assertEquals("web: monitor on s1 returned 'Not running' (disk full)", incident.summary());
    assertEquals(web("s1", "s1", 30_000, 40_000, 43_000), incident.outages());
  }

  @Test
  void addsUpRepeatedOutagesOfOneService() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    loss(11_000, "s1");
    operation(12_000, "start", "web", "s2", 0, 500);
    loss(16_000, "s2");
    operation(18_000, "start", "web", "s3", 0, 500);
    assertEquals(
        "s1 was lost: 1 service was down (2.0 s until noticed, then 3.0 s)",
        incidents().get(0).account());
  }

  @Test
  void reportsServiceOnUnfencedNodeAsUnknown() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    loss(60_000, "s1");
    decision(62_000, "fencing of s1 failed");
    assertEquals(
        "s1 was lost: ONGOING: web in an unknown state since 11:07:40.0Z",
        incidents().get(0).account());
    assertEquals(List.of(), incidents().get(0).outages());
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
    assertEquals(List.of(), incidents().get(0).outages());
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
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s3")));
    builder.take(
        BEGIN_MS + 60_000,
        new Event.MembershipChanged("s3", List.of(), List.of("s1", "s2"), List.of(), false));
    operation(61_000, "stop", "web", "s3", 0, 1_000);
    Timeline later = builder.build().until(BEGIN_MS + 90_000);
    assertEquals(
        "s1 was lost: ONGOING: web possibly down since 11:07:40.0Z (no quorum)",
        IncidentFinder.in(later).get(0).account());

    // s1 returns and becomes leader; s2 is fenced.
    builder.take(
        BEGIN_MS + 95_000,
        new Event.MembershipChanged("s1", List.of("s1"), List.of(), List.of(), true));
    loss(95_100, "s2");
    builder.runs(BEGIN_MS + 95_200, Map.of());
    operation(99_000, "start", "web", "s1", 0, 1_000);
    assertEquals(1, incidents().size(), incidents().toString());
    assertEquals(
        "s1 was lost: 1 service was down (0.0 s until noticed, then 39.0 s)",
        incidents().get(0).account());
    assertEquals(39_000, incidents().get(0).toMs() - incidents().get(0).fromMs());
  }

  /**
   * Only the saved timeline, not the new leader's CIB, shows which services ran before the restart.
   */
  @Test
  void tracksOutageAcrossLeaderRestart() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    loss(60_000, "s1");
    TimelineBuilder restarted = new TimelineBuilder(1_000);
    restarted.resume(builder.build());
    restarted.runs(BEGIN_MS + 80_000, Map.of());
    restarted.runs(BEGIN_MS + 90_000, Map.of("web", Set.of("s2")));
    assertEquals(
        web("s1", "s2", 59_000, 60_000, 90_000),
        IncidentFinder.in(restarted.build()).get(0).outages());
  }

  private void configured(long atMs, String meta) throws CibException {
    Element configuration =
        CibReader.parse(
            """
            <configuration><crm_config/><nodes/><resources>
              <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">%s</primitive>
            </resources><constraints/></configuration>
            """
                .formatted(meta),
            "test",
            "configuration");
    builder.take(
        BEGIN_MS + atMs, new Event.ConfigurationChanged(configuration, "a change", "test"));
  }

  @Test
  void reportsUnintendedOutageAsIncidentEvenWithoutFailure() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    configured(10_000, "");
    decision(10_010, "s1 is on standby");
    operation(11_000, "stop", "web", "s1", 0, 900);
    builder.addClusterEvent(BEGIN_MS + 60_000, "later");
    Incident incident = incidents().get(0);
    assertEquals("s1 is on standby: ONGOING: web down since 11:06:50.1Z", incident.account());
    configured(70_000, STOPPED);
    builder.addClusterEvent(BEGIN_MS + 90_000, "later");
    assertEquals(
        web("s1", Incident.ON_REQUEST, 10_100, 10_100, 70_000), incidents().get(0).outages());
  }

  @Test
  void reportsOutageThatBeganWhileResourceWasUnmanaged() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    String unmanaged = STOPPED.replace("target-role", "is-managed").replace("Stopped", "false");
    configured(10_000, unmanaged);
    operation(40_000, "monitor", "web", "s1", 7, 0);
    configured(45_000, unmanaged);
    configured(50_000, "");
    operation(52_000, "start", "web", "s1", 0, 1_000);
    assertEquals(web("s1", "s1", 30_000, 40_000, 52_000), incidents().get(0).outages());
  }

  @Test
  void doesNotReportRequestedStopAsIncident() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    configured(10_000, STOPPED);
    decision(10_010, "web was stopped");
    operation(11_000, "stop", "web", "s1", 0, 900);
    builder.addClusterEvent(BEGIN_MS + 60_000, "later");
    assertEquals(List.of(), incidents());
  }

  /** Begins a recording segment of a new leader, whose CIB has no status of connected nodes. */
  private void newLeader(TimelineBuilder timeline, long atMs, Holder... holders)
      throws CibException {
    Element cib =
        CibReader.parse(
            """
            <cib have-quorum="1"><configuration><crm_config/><nodes/><resources>
              <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
              <primitive id="mail" class="ocf" provider="heartbeat" type="Dummy"/>
            </resources><constraints/></configuration><status/></cib>
            """,
            "test",
            "cib");
    Holder.write(cib, Holder.COMMITTED, List.of(holders));
    Controller.Identity leader = new Controller.Identity("id", "s2", 2);
    timeline.take(
        new Recording.SegmentBegun(BEGIN_MS + atMs, leader, cib, 0, 0, Map.of(), List.of(), 0));
  }

  /** Reports that s2 has joined, and that it started web at the given time. */
  private void joinWithHistory(TimelineBuilder timeline, long atMs, long startedMs, String... lost)
      throws CibException {
    String start = "operation='start' last-rc-change='%d'".formatted(seconds(startedMs));
    joinWithEntry(timeline, atMs, start, lost);
  }

  private static long seconds(long atMs) {
    return (BEGIN_MS + atMs) / 1000;
  }

  /** Reports that s2 has joined, with one successful operation in the history of web. */
  private void joinWithEntry(TimelineBuilder timeline, long atMs, String attributes, String... lost)
      throws CibException {
    Element history =
        CibReader.parse(
            """
            <node_state uname="s2"><lrm><lrm_resources><lrm_resource id="web" class="ocf">
              <lrm_rsc_op id="web_last_0" call-id="2" rc-code="0" op-status="0" interval="0" %s/>
            </lrm_resource></lrm_resources></lrm></node_state>
            """
                .formatted(attributes),
            "test",
            "node_state");
    timeline.take(
        BEGIN_MS + atMs,
        new Event.MembershipChanged(
            "s2", List.of("s2"), List.of(lost), List.of(), true, List.of(history)));
  }

  @Test
  void reportsNoDowntimeForServiceOnFollowerWhenLeaderIsLost() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s2")));
    builder.confirm(BEGIN_MS + 59_000, true);
    newLeader(builder, 62_000);
    joinWithHistory(builder, 62_000, -5_000, "s1");
    builder.addClusterEvent(BEGIN_MS + 98_000, "later");

    assertEquals("s1 was lost: no downtime", incidents().get(0).account());
  }

  @Test
  void endsOutageWhenServiceStartedOnNodeThatWasOutOfContact() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    loss(10_000, "s2");
    operation(12_000, "stop", "web", "s1", 0, 1_000);
    joinWithHistory(builder, 60_000, 15_000);

    assertEquals(web("s1", "s2", 11_000, 11_000, 15_999), incidents().get(0).outages());
  }

  @Test
  void reportsNoOutageIfOnlyTheRoleChangedOnNodeThatWasOutOfContact() throws CibException {
    operation(1_000, "start", "web", "s2", 0, 10);
    loss(10_000, "s2");
    String promote = "operation='promote' last-rc-change='%d'";
    joinWithEntry(builder, 60_000, promote.formatted(seconds(30_000)));

    assertEquals(
        "s2 was lost: 1 service was in an unknown state for 21.9 s", incidents().get(0).account());
  }

  @Test
  void showsStartFromHistoryIfClockOfNewLeaderIsBehind() throws CibException {
    operation(44_000, "probe", "web", "s2", 7, 10);
    newLeader(builder, 42_000);
    joinWithHistory(builder, 42_000, 45_000);

    assertEquals(
        List.of(Timeline.ONGOING),
        builder.build().runPeriods().stream().map(Timeline.RunPeriod::toMs).toList());
  }

  @Test
  void doesNotShowDeletedResourceAsRunningIfThatIsOnlyAssumed() throws CibException {
    String probe = "operation='monitor' last-rc-change='%d' unconfirmed='true'";
    joinWithEntry(builder, 60_000, probe.formatted(seconds(30_000)));

    assertEquals(List.of(), builder.build().runPeriods());
  }

  @Test
  void failureFoundByFirstMonitorMayHaveOccurredAtAnyTimeSinceTheStart() {
    operation(1_000, "start", "web", "s1", 0, 10);
    operation(60_000, "monitor", "web", "s1", 7, 5);
    operation(62_000, "start", "web", "s1", 0, 1_000);

    assertEquals(web("s1", "s1", 1_000, 60_000, 62_000), incidents().get(0).outages());
  }

  @Test
  void serviceOnExecutorIsUnknownOnlyWhileQuorumIsLost() {
    List<String> x1 = List.of("x1");
    builder.take(
        BEGIN_MS,
        new Event.MembershipChanged(
            "s1", x1, List.of(), List.of(), true, List.of(), List.of(), x1));
    operation(1_000, "start", "web", "x1", 0, 10);
    builder.take(
        BEGIN_MS + 60_000,
        new Event.MembershipChanged("s3", List.of(), List.of("s1", "s2"), List.of(), false));
    assertEquals(
        "s1 was lost: ONGOING: web in an unknown state since 11:07:40.0Z (no quorum)",
        incidents().get(0).account());

    builder.take(
        BEGIN_MS + 65_000,
        new Event.MembershipChanged("s3", List.of("s1"), List.of(), List.of(), true));
    assertEquals("s1 was lost: no downtime", incidents().get(0).account());
  }

  @Test
  void reportsNoDowntimeIfNoOperationRanDuringLeaderChange() throws CibException {
    operation(59_100, "start", "web", "s2", 0, 10);
    builder.confirm(BEGIN_MS + 59_200, true);
    newLeader(builder, 62_000);
    joinWithHistory(builder, 62_000, 59_100, "s1");

    assertEquals(
        List.of(Timeline.ONGOING),
        builder.build().runPeriods().stream().map(Timeline.RunPeriod::toMs).toList());
  }

  @Test
  void reportsNoOutageIfProbeFindsServiceOnLostNodeStillRunning() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    loss(60_000, "s1");
    builder.take(
        BEGIN_MS + 65_000,
        new Event.MembershipChanged("s2", List.of("s1"), List.of(), List.of(), true));
    operation(66_000, "probe", "web", "s1", 0, 10);

    assertEquals(List.of(), incidents().get(0).outages());
    assertEquals(web("s1", "s1", 59_000, 60_000, 66_000), incidents().get(0).unknown());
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
    assertEquals(web("s1", "s1", 45_000, 45_000, 48_000), incidents().get(0).outages());
    assertEquals(
        "web: monitor on s1 returned 'Not running' (disk full): 1 service was down"
            + " (10.0 s until noticed, then 5.0 s); continued in the next incident",
        first.asContinued().account());
  }

  @Test
  void keepsLossOfQuorumAsBlockerAfterSplit() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    builder.take(
        BEGIN_MS + 60_000,
        new Event.MembershipChanged("s2", List.of(), List.of("s1"), List.of(), false));

    builder.split(BEGIN_MS + 70_000, incidents());
    decision(80_000, "recheck");

    assertEquals("no quorum", incidents().get(0).blocker());
  }

  private void migrate(long atMs, String task, String node) {
    operation(
        atMs, task, "web", node, 0, 100, Map.of("migrate_source", "s1", "migrate_target", "s2"));
  }

  @Test
  void lossOfFormerMigrationTargetCausesNoOutage() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    migrate(10_000, "migrate_to", "s1");
    operation(11_000, "stop", "web", "s1", 0, 100);
    operation(12_000, "start", "web", "s1", 0, 100);
    loss(60_000, "s2");

    assertEquals("s2 was lost: no downtime", incidents().get(0).account());
  }

  @Test
  void endsOutageWhenProbeFindsServiceRunning() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    operation(40_000, "monitor", "web", "s1", 7, 0);
    operation(41_000, "stop", "web", "s1", 0, 100);
    operation(600_000, "probe", "web", "s1", 0, 10);

    assertEquals(web("s1", "s1", 30_000, 40_000, 600_000), incidents().get(0).outages());
  }

  @Test
  void reportsFullClusterOutageFromLastSavedConfirmation() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s2")));
    TimelineBuilder restarted = new TimelineBuilder(1_000);
    restarted.resume(builder.build().until(BEGIN_MS + 60_000));
    newLeader(restarted, 300_000);
    restarted.take(
        BEGIN_MS + 300_000,
        new Event.MembershipChanged("s2", List.of("s2"), List.of(), List.of(), true));
    restarted.idle(BEGIN_MS + 301_000);
    joinWithHistory(restarted, 305_000, 303_000);

    assertEquals(
        "this member was down or had no leader: 1 service was down (241.0 s until noticed, then 2.9 s)",
        IncidentFinder.in(restarted.build()).get(0).account());
  }

  /** Failed decisions interrupt the recording, and a refresh replaces the start with a probe. */
  @Test
  void reportsNoOutageIfRefreshErasesStartDuringGapInRecording() throws CibException {
    operation(28_400, "start", "web", "s2", 0, 10);
    builder.confirm(BEGIN_MS + 29_000, false);
    newLeader(builder, 58_000);
    joinWithEntry(
        builder, 58_000, "operation='monitor' last-rc-change='%d'".formatted(seconds(45_000)));
    builder.confirm(BEGIN_MS + 60_000, true);

    assertEquals(List.of(), incidents());
    assertEquals(
        List.of(BEGIN_MS + 29_000, Timeline.ONGOING),
        builder.build().runPeriods().stream().map(Timeline.RunPeriod::toMs).toList());
  }

  @Test
  void reportsNoOutageIfProbesFindThatServiceMovedDuringGapInRecording() throws CibException {
    operation(1_000, "start", "web", "s1", 0, 10);
    newLeader(builder, 58_000);
    operation(59_000, "probe", "web", "s1", 7, 10);
    operation(60_000, "probe", "web", "s2", 0, 10);
    builder.confirm(BEGIN_MS + 61_000, true);

    assertEquals(List.of(), incidents());
  }

  @Test
  void reportsNoOutageWhileAnotherInstanceMayBeRunning() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1", "s2")));
    loss(60_000, "s2");
    operation(62_000, "stop", "web", "s1", 0, 1_000);
    builder.confirm(BEGIN_MS + 63_000, true);

    assertEquals(List.of(), incidents().get(0).outages());
    assertEquals(web("s1", "", 61_000, 61_000, 62_000), incidents().get(0).unknown());
  }

  private void disableFencing() throws CibException {
    Element configuration =
        CibReader.parse(
            """
            <configuration><crm_config><cluster_property_set id="p">
              <nvpair id="s" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config><nodes/><resources>
              <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
            </resources><constraints/></configuration>
            """,
            "test",
            "configuration");
    builder.take(BEGIN_MS, new Event.ConfigurationChanged(configuration, "a change", "test"));
  }

  @Test
  void reportsServiceOnLostNodeAsDownIfFencingIsDisabled() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    disableFencing();
    loss(60_000, "s1");
    builder.idle(BEGIN_MS + 60_000);

    assertEquals("s1 was lost: ONGOING: web down since 11:07:40.0Z", incidents().get(0).account());
  }

  @Test
  void reportsNoOutageIfProbeFindsInstanceThatWasAssumedDown() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    disableFencing();
    loss(60_000, "s1");
    builder.idle(BEGIN_MS + 60_000);
    operation(62_000, "start", "web", "s2", 0, 1_000);
    operation(65_000, "stop", "web", "s2", 0, 1_000);
    operation(66_000, "probe", "web", "s1", 0, 10);

    assertEquals(web("s1", "s2", 59_000, 60_000, 62_000), incidents().get(0).outages());
    assertEquals(web("s2", "s1", 64_000, 64_000, 66_000), incidents().get(0).unknown());
  }

  @Test
  void reportsNoOutageIfLostNodeRunsServiceBeforeItsRecoveryEnds() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    loss(60_000, "s1");
    operation(63_000, "start", "web", "s2", 0, 2_000);
    operation(62_000, "probe", "web", "s1", 0, 10);

    assertEquals(List.of(), incidents().get(0).outages());
    assertEquals(web("s1", "s1", 59_000, 60_000, 62_000), incidents().get(0).unknown());
  }

  @Test
  void reportsOutageIfSecondInstanceStartsOnNodeWhoseClockIsBehind() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    loss(60_000, "s1");
    operation(66_000, "start", "web", "s2", 0, 100);
    operation(65_000, "start", "web", "s3", 0, 100);

    assertEquals(web("s1", "s3", 59_000, 60_000, 65_000), incidents().get(0).outages());
  }

  @Test
  void reportsNoOutageIfStartFromGapIsReportedBeforeExecutorJoins() throws CibException {
    List<String> x1 = List.of("x1");
    builder.take(
        BEGIN_MS,
        new Event.MembershipChanged(
            "s1", x1, List.of(), List.of(), true, List.of(), List.of(), x1));
    operation(1_000, "start", "web", "x1", 0, 10);
    newLeader(builder, 60_000);
    operation(60_000, "start", "web", "s2", 0, 5_000);

    assertEquals(List.of(), incidents());
  }

  private void leave(long atMs, String node) {
    builder.take(
        BEGIN_MS + atMs,
        new Event.MembershipChanged("s2", List.of(), List.of(), List.of(node), true));
  }

  @Test
  void reportsNoOutageIfNodeShutsDownWithoutStoppingService() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    leave(60_000, "s1");
    builder.idle(BEGIN_MS + 61_000);
    operation(90_000, "start", "web", "s2", 0, 100);

    assertEquals(List.of(), incidents());
  }

  @Test
  void reportsOutageAfterShutdownOfLeaderOnlyIfItStoppedService() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1"), "mail", Set.of("s1")));
    builder.confirm(BEGIN_MS + 59_000, true);
    newLeader(builder, 60_000, new Holder("s1", Holder.Contact.LEFT, "mail", false));
    leave(60_000, "s1");
    builder.idle(BEGIN_MS + 61_000);
    operation(90_000, "start", "web", "s2", 0, 100);
    builder.addClusterEvent(BEGIN_MS + 91_000, "later");

    assertEquals(web("s1", "s2", 59_000, 60_000, 90_000), incidents().get(0).outages());
  }

  @Test
  void reportsOutageIfServiceIsStartedAgainAfterImpliedStop() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("guest")));
    loss(9_000, "s3");
    operation(12_000, "start", "web", "guest", 0, 1_000);

    assertEquals(web("guest", "guest", 11_000, 11_000, 12_000), incidents().get(0).outages());
  }

  @Test
  void liveMigrationDoesNotInterruptService() {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    loss(9_000, "s3");
    migrate(10_000, "migrate_to", "s1");
    migrate(11_000, "migrate_from", "s2");
    operation(12_000, "stop", "web", "s1", 0, 100);

    assertEquals("s3 was lost: no downtime", incidents().get(0).account());
  }

  @Test
  void namesBrokerOutageAsCauseOfNodeLosses() throws CibException {
    builder.runs(BEGIN_MS, Map.of("web", Set.of("s1")));
    builder.setIsolated(true);
    newLeader(builder, 60_000);
    loss(60_000, "s1");

    assertEquals(
        List.of("the Kafka brokers were unavailable to this member"),
        incidents().stream().map(Incident::summary).toList());
  }
}

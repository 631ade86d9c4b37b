package io.rulemaker.node.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incident.Interruption;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.controller.report.RecentCauses.Explained;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.report.SurvivalVerdict;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the incident reports that a member stores. */
@Timeout(60)
class TimelineRecorderTest {
  private static final long BEGIN_MS = 1_795_000_000_000L;
  private static final int FLOOD = 2 * TimelineRetention.MAX_EVENTS;

  @TempDir Path directory;

  private volatile long nowMs = BEGIN_MS + 100_000;
  private volatile long completeMs;
  private final FakeCluster cluster = new FakeCluster();
  private final Deque<Recording> lines = new ConcurrentLinkedDeque<>();
  private final Semaphore polls = new Semaphore(0);

  private final List<String> notifications = new CopyOnWriteArrayList<>();

  private final TimelineRecorder.Listener listener =
      new TimelineRecorder.Listener() {
        @Override
        public void onStep(long epoch, long step, Recording line, List<TimelineEvent> events) {
          events.forEach(each -> notifications.add(epoch + "-" + step + " " + each.text()));
        }

        @Override
        public void onIncident(Incident incident) {
          notifications.add(incident.account());
        }
      };

  private RecentCauses causes = RecentCauses.NONE;

  private TimelineRecorder timelineRecorder() {
    return new TimelineRecorder(
        directory.resolve("incidents"),
        1_000,
        (command, answer) ->
            answer.accept(command instanceof Command.GetRecording ? next() : cluster.ask(command)),
        () -> causes,
        () -> nowMs,
        List::of,
        listener);
  }

  private synchronized Reply next() {
    polls.release();
    List<Recording> page = lines.isEmpty() ? List.of() : List.of(lines.remove());
    return new Reply.Recorded("n1", 3, 1, page, lines.isEmpty(), completeMs);
  }

  @Test
  void storesCausesOfDecisionAndOfOngoingOutage() throws Exception {
    List<Factor> ban = List.of(Factor.of(Factor.Type.RULE, "vip", "banned"));
    Cause move = Cause.of("vip", "Move", ban, List.of());
    long time = BEGIN_MS / 1000 + 50;
    causes =
        causes
            .and(new Explained(time, Explained.digestOf(List.of("  * Move vip")), List.of(move)))
            .and(new Explained(time, 1, List.of(Cause.of("other", "Move", ban, List.of()))))
            .and(
                new Explained(
                    time + 1, 0, List.of(Cause.of("apache", Cause.DOWN, ban, List.of()))));
    lines.add(segmentStart(BEGIN_MS));
    lines.add(lossOfN1());
    recorded(1);
    causes = RecentCauses.NONE;
    Incident stored = incidents(timelineRecorder(), null).incidents().get(0);
    assertEquals(
        List.of("vip", "apache"),
        stored.decisions().get(0).causes().stream().map(Cause::subject).toList());
    assertEquals("apache: banned", stored.blocker());
  }

  @Test
  void resolvesOngoingIncidentAfterServiceRestart() throws Exception {
    lines.add(segmentStart(BEGIN_MS));
    lines.add(lossOfN1());
    List<Incident> incidents = recorded(1);
    assertEquals("n1 was lost", incidents.get(0).summary());
    assertTrue(
        incidents.get(0).outages().stream().anyMatch(each -> each.service().equals("apache")),
        incidents.toString());
    Path file = directory.resolve("incidents").resolve(incidents.get(0).id() + ".json");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));

    TimelineRecorder restarted = timelineRecorder();
    assertEquals(incidents, incidents(restarted, null).incidents());
    assertEquals(2, incidents(restarted, incidents.get(0).id()).timeline().events().size());
    assertInstanceOf(
        Reply.Refused.class, restarted.query(new Command.GetIncidents("../incidents/unfinished")));

    // The service restarts; in the meantime, all resources have recovered.
    assertTrue(incidents.get(0).ongoing(), incidents.toString());
    for (Element operation : cluster.cib.descendants("lrm_rsc_op")) {
      operation.set("last-rc-change", Long.toString(BEGIN_MS / 1000 + 79));
    }
    lines.add(segmentStart(BEGIN_MS + 80_000));
    Incident resolved = recorded(2).get(0);
    assertEquals(incidents.get(0).id(), resolved.id());
    assertEquals(
        "n1 was lost: 3 services were down (1.0 s until noticed, then 29.9 s)", resolved.account());
    assertEquals(List.of(resolved), incidents(timelineRecorder(), null).incidents());
  }

  @Test
  @Tag("system")
  void suggestsRemedyFromAnalysisThatPrecededFailure() throws Exception {
    lines.add(segmentStart(BEGIN_MS));
    try (TimelineRecorder recorder = timelineRecorder()) {
      recorder.start();
      polls.acquire(3); // The recorder has seen the idle cluster, but no analysis of it yet.
      synchronized (this) {
        cluster.findings = new Reply.Findings(summaryWithRemedy("node online n2"));
        nowMs += Incident.QUIET_MS;
        polls.drainPermits();
      }
      polls.acquire(2);
      lines.add(lossOfN1());
      while (notifications.stream().noneMatch(each -> each.startsWith("n1 was lost:"))) {
        Thread.sleep(20);
      }
      assertEquals("node online n2", incidents(recorder, null).incidents().get(0).remedy());
    }
  }

  private ResilienceSummary summaryWithRemedy(String remedy) {
    List<String> none = List.of();
    FailureForecast forecast =
        new FailureForecast(
            "node n1 loses power",
            List.of("apache"),
            Map.of(),
            none,
            none,
            none,
            none,
            remedy,
            null,
            List.of());
    return new ResilienceSummary(
        "0.1",
        ResilienceSummary.basisOf(cluster.cib),
        SurvivalVerdict.no(""),
        RuntimeFacts.UNKNOWN,
        1,
        1,
        none,
        List.of(forecast));
  }

  @Test
  void readsAndWritesGoldenReport() throws Exception {
    GoldenFile golden = new GoldenFile("incident.json");
    Path reports = Files.createDirectories(directory.resolve("incidents"));
    Files.write(reports.resolve("2026-01-01T00:00:00Z.json"), golden.bytes());
    Incidents report = incidents(timelineRecorder(), "2026-01-01T00:00:00Z");
    golden.assertMatches(IncidentStore.JSON.write(report));
  }

  @Test
  void readsAndWritesGoldenCheckpoint() throws Exception {
    GoldenFile golden = new GoldenFile("timeline-checkpoint.json");
    Path file = Files.write(directory.resolve("timeline.checkpoint"), golden.bytes());
    IncidentStore store = new IncidentStore(directory);
    store.saveCheckpoint(store.readCheckpoint().orElseThrow());
    golden.assertMatches(Files.readAllBytes(file));
  }

  @Test
  void skipsUnreadableReportsWithWarning() throws Exception {
    Path reports = Files.createDirectories(directory.resolve("incidents"));
    Incidents intact = cluster.account;
    Files.write(reports.resolve("2026-01-03T00:00:00Z.json"), IncidentStore.JSON.write(intact));
    Files.writeString(reports.resolve("2026-01-04T00:00:00Z.json"), "{\"format\":2}");
    Files.writeString(reports.resolve("2026-01-02T00:00:00Z.json"), "{\"timeline\":{\"fro");
    Files.writeString(reports.resolve("2026-01-01T00:00:00Z.json"), "null");

    Incidents listed = incidents(timelineRecorder(), null);

    assertEquals(intact.incidents(), listed.incidents());
    assertEquals(
        List.of(
            "Skipped '2026-01-04T00:00:00Z.json': unsupported timeline format 2: expected 1; use the release that wrote it, or a later one.",
            "Skipped the unreadable incident report '2026-01-02T00:00:00Z.json'.",
            "Skipped the unreadable incident report '2026-01-01T00:00:00Z.json'."),
        listed.warnings());
  }

  /** No incident is open when all members fail, so only the checkpoint shows what ran before. */
  @Test
  void remembersRunningServicesAcrossRestart() throws Exception {
    lines.add(segmentStart(BEGIN_MS));
    completeMs = BEGIN_MS + 20_000;
    try (TimelineRecorder first = timelineRecorder()) {
      first.start();
      while (!Files.exists(directory.resolve("incidents/timeline.checkpoint"))) {
        Thread.sleep(20);
      }
    }
    Timeline saved =
        IncidentStore.JSON.read(
            Files.readAllBytes(directory.resolve("incidents/timeline.checkpoint")), Timeline.class);
    assertEquals(completeMs, saved.toMs());

    TimelineRecorder restarted = timelineRecorder();
    restarted.resume();
    assertEquals(saved.runPeriods(), incidents(restarted, null).timeline().runPeriods());
    assertTrue(saved.runPeriods().stream().anyMatch(each -> each.service().equals("apache")));
  }

  @Test
  void keepsOnlyTheLatestEventsInMemory() throws Exception {
    List<TimelineEvent> events = eventsAfterFlood(List.of());
    assertEquals(TimelineRetention.MAX_EVENTS, events.size());
    assertEquals(BEGIN_MS + 60_000 + FLOOD - 1, events.get(events.size() - 1).atMs());
  }

  @Test
  void keepsOlderEventsWhileTheirIncidentIsOngoing() throws Exception {
    List<TimelineEvent> events = eventsAfterFlood(List.of(lossOfN1()));
    assertEquals("n1 was lost", events.get(0).text());
    assertEquals(2 + FLOOD, events.size());
  }

  @Test
  void continuesOversizedIncidentInNewReport() throws Exception {
    addOversizedIncident();
    try (TimelineRecorder recorder = timelineRecorder()) {
      recorder.start();
      checkpointAt(BEGIN_MS + 100_000);
      nowMs += 1_000;

      Incidents listed = incidents(recorder, null);
      assertEquals(1, listed.timeline().events().size());
      Incident first = listed.incidents().get(1);
      assertEquals("n1 was lost", first.summary());
      assertEquals(
          List.of(Incident.CONTINUED),
          first.outages().stream().map(Interruption::to).distinct().toList());
      assertEquals(
          2 + TimelineRetention.MAX_INCIDENT_ENTRIES,
          incidents(recorder, first.id()).timeline().events().size());
      Incident second = listed.incidents().get(0);
      assertEquals("continuation of incident " + first.id(), second.summary());
      assertTrue(second.ongoing());
      assertEquals(first.toMs(), second.fromMs());
      assertEquals(servicesOf(first), servicesOf(second));
    }
  }

  @Test
  @Tag("system")
  void savesSplitIncidentOnceDiskIsWritableAgain() throws Exception {
    Path obstacle = Files.createFile(directory.resolve("incidents"));
    addOversizedIncident();
    try (TimelineRecorder recorder = timelineRecorder()) {
      recorder.start();
      checkpointAt(BEGIN_MS + 100_000);
      assertEquals(1, incidents(recorder, null).timeline().events().size());

      Files.delete(obstacle);
      checkpointAt(BEGIN_MS + 200_000);

      assertEquals("n1 was lost", incidents(recorder, null).incidents().get(1).summary());
    }
  }

  private void addOversizedIncident() {
    lines.add(segmentStart(BEGIN_MS));
    lines.add(lossOfN1());
    addHarmlessEvents(TimelineRetention.MAX_INCIDENT_ENTRIES);
  }

  private static List<String> servicesOf(Incident incident) {
    return incident.outages().stream().map(Interruption::service).sorted().toList();
  }

  @Test
  @Tag("system")
  void resolvesIncidentThatLastsForWeeks() throws Exception {
    lines.add(segmentStart(BEGIN_MS));
    lines.add(lossOfN1());
    String id = recorded(1).get(0).id();
    long recoveryMs = BEGIN_MS + TimeUnit.DAYS.toMillis(20);
    nowMs = recoveryMs - 60_000;
    try (TimelineRecorder recorder = timelineRecorder()) {
      recorder.start();
      checkpointAt(nowMs);
      for (Element operation : cluster.cib.descendants("lrm_rsc_op")) {
        operation.set("last-rc-change", Long.toString(recoveryMs / 1000));
      }
      lines.add(segmentStart(recoveryMs + 1_000));
      checkpointAt(recoveryMs + 60_000);

      Incident incident = incidents(recorder, id).incidents().get(0);
      assertFalse(incident.ongoing(), incident.account());
    }
  }

  /** Returns the events in memory after the given steps and a flood of harmless events. */
  private List<TimelineEvent> eventsAfterFlood(List<Recording> steps) throws InterruptedException {
    lines.add(segmentStart(BEGIN_MS));
    lines.addAll(steps);
    addHarmlessEvents(FLOOD);
    try (TimelineRecorder recorder = timelineRecorder()) {
      recorder.start();
      checkpointAt(BEGIN_MS + 100_000);
      return incidents(recorder, null).timeline().events();
    }
  }

  private void addHarmlessEvents(int count) {
    Event join = new Event.MembershipChanged("n2", List.of("n9"), List.of(), List.of(), true);
    for (int i = 0; i < count; i++) {
      lines.add(
          new Recording.StepTaken(
              BEGIN_MS + 60_000 + i, List.of(join), List.of(), Recording.Ending.COMPLETED, null));
    }
  }

  /** Lets the recorder read all lines, and then save a timeline that is complete until a time. */
  private void checkpointAt(long atMs) throws InterruptedException {
    while (!lines.isEmpty()) {
      polls.acquire();
    }
    synchronized (this) {
      nowMs = atMs;
      completeMs = atMs;
      polls.drainPermits();
    }
    polls.acquire(2);
  }

  private static Recording lossOfN1() {
    return new Recording.StepTaken(
        BEGIN_MS + 50_000,
        List.of(new Event.MembershipChanged("n2", List.of(), List.of("n1"), List.of(), true)),
        List.of(
            new Recording.Decided(
                2,
                List.of("n1 was lost"),
                List.of("  * Move vip"),
                new Element("transition_graph"))),
        Recording.Ending.COMPLETED,
        null);
  }

  private Recording segmentStart(long atMs) {
    return new Recording.SegmentBegun(
        atMs,
        new Controller.Identity("u-u-i-d", "n2", 3),
        cluster.cib.copy(),
        1,
        1,
        Map.of(),
        List.of(),
        0,
        List.of());
  }

  /**
   * Runs a recorder until it has reported the given number of incidents, and returns the incidents.
   */
  private List<Incident> recorded(int reports) throws InterruptedException {
    try (TimelineRecorder timelineRecorder = timelineRecorder()) {
      timelineRecorder.start();
      while (notifications.stream().filter(each -> each.startsWith("n1 was lost: ")).count()
          < reports) {
        Thread.sleep(20);
      }
      return incidents(timelineRecorder, null).incidents();
    }
  }

  private static Incidents incidents(TimelineRecorder timelineRecorder, String id) {
    Reply reply = timelineRecorder.query(new Command.GetIncidents(id));
    return (Incidents) assertInstanceOf(Reply.Analyzed.class, reply).result();
  }

  @Test
  void exportsIncidentAfterServiceRestart() throws Exception {
    lines.add(segmentStart(BEGIN_MS));
    completeMs = BEGIN_MS + 1_000;
    String id = Incident.idAt(BEGIN_MS + 50_000);
    try (TimelineRecorder recorder = timelineRecorder()) {
      recorder.start();
      polls.acquire(3); // The recorder has seen the idle cluster.
      lines.add(lossOfN1());
      while (notifications.stream().noneMatch(each -> each.startsWith("n1 was lost:"))) {
        Thread.sleep(20);
      }
    }
    Reply reply = timelineRecorder().query(new Command.GetIncidents(id, true));
    IncidentExport export = (IncidentExport) assertInstanceOf(Reply.Analyzed.class, reply).result();
    assertTrue(export.files().get("scenario.yaml").contains("node-lost: [n1]"), export::toString);
    assertInstanceOf(
        Reply.Refused.class,
        timelineRecorder().query(new Command.GetIncidents("../incidents/" + id, true)));
  }
}

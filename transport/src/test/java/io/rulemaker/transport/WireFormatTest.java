package io.rulemaker.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.ControllerTimer;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.StopOrder;
import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.Hold;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.RecentCauses;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.report.SurvivalVerdict;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.controller.report.Timeline.ExecutedAction;
import io.rulemaker.controller.report.Timeline.Kind;
import io.rulemaker.controller.report.Timeline.RunPeriod;
import io.rulemaker.controller.report.Timeline.TimelineEvent;
import io.rulemaker.fixtures.GoldenFile;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.FenceCall;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import io.rulemaker.membership.WitnessMessage;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.transition.TransitionRun;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that messages survive a round trip and stay compatible across versions. */
class WireFormatTest {
  private static final List<Hold> HOLDS =
      List.of(
          new Hold(
              "db",
              AgentId.parse("ocf:heartbeat:Dummy"),
              true,
              Hold.State.CONFIRMED,
              "web1",
              Map.of(),
              null));

  private static final TransitionKey KEY = new TransitionKey(3, 17, 7, "u-u-i-d");
  private static final OperationRequest REQUEST =
      new OperationRequest(
          "web",
          AgentId.parse("ocf:heartbeat:apache"),
          "monitor",
          20_000,
          "web1",
          Map.of("statusurl", "http://127.0.0.1/server-status"),
          Map.of("timeout", "60000"),
          60_000,
          0);
  private static final OperationResult RESULT =
      new OperationResult(7, ExecutionStatus.DONE, "gone", "some\noutput <&>", 12);
  private static final FencingRequest FENCING = new FencingRequest("web1", "reboot", 60_000, 0, 0);

  private static final MemberMessage.VoteResponse VOTE =
      new MemberMessage.VoteResponse(
          129,
          "web2#1",
          /* allMembersSeen= */ true,
          /* leaving= */ false,
          new ConfigurationVersion(0, 65, 7, 0),
          65,
          12,
          /* recovering= */ true,
          1_767_225_599_700L);

  private final WireFormat wire = new WireFormat();

  record Sample(int size) {
    public boolean isEmpty() {
      return size == 0;
    }
  }

  static Stream<Message> messages() {
    return Stream.of(
        new Event.MembershipChanged("web2", List.of("web3"), List.of("web1"), List.of(), true),
        new Event.ShutdownRequested("web1"),
        new Event.OperationFinished(KEY, "web1", REQUEST, RESULT),
        new Event.FencingFinished(
            KEY, FENCING, new FencingResult(FencingResult.Outcome.FAILED, "no response", "ipmi")),
        new Event.AttributeChanged("web1", "master-db", null),
        new Event.TicketChanged("site-a", true, null),
        new Event.HistoryCleared(null, "web1", true),
        new Event.FailureReported("db", "web1"),
        new Event.ClockStepped(),
        new Event.DispatchResumed(),
        new Event.HoldersChanged(
            List.of(new Holder("web3", Holder.Contact.LEFT, "db", false)), true),
        new Event.PoliciesChanged(),
        new Event.DecisionsPaused(true),
        new Event.TimerFired(new ControllerTimer(ControllerTimer.Kind.ACTION, 2, 5, 3)),
        new Effect.PerformOperation(KEY, 4, "web1", REQUEST),
        new Effect.FenceNode(KEY, 4, FENCING),
        new Effect.LetLeave(KEY, 4, "web1"),
        new Effect.SetTimer(new ControllerTimer(ControllerTimer.Kind.RECHECK, 2, 6, 0), 900_000),
        new Effect.Decided(17, List.of("web1 was lost"), List.of("Move web"), 4),
        new Effect.Note("a warning"),
        new Effect.TransitionEnded(17, TransitionRun.Outcome.COMPLETE),
        new Command.Query(),
        new Command.SubmitEvent(new Event.AttributeChanged("web1", "master-db", "5")),
        new Command.Dampen(new Event.AttributeChanged("web1", "pingd", "0"), 5000),
        new Command.FenceNow("web1", "off"),
        new Command.ConfirmDown("web1"),
        new Command.ReleaseResource("db", "web1"),
        new Command.ClearFencingHistory("web1"),
        new Command.AddMembers(
            List.of(new Command.MemberAddress("web4", List.of("10.0.0.4:7800")))),
        new Command.RemoveMember("web4"),
        new Command.ConfirmChange(),
        new Command.EnablePolicy("site.drl"),
        new Command.Recover(List.of("web3")),
        new Command.ChangeQuorum(Map.of("wait_for_all", "true")),
        new Command.Leave("web1"),
        new Command.StopCluster(),
        new Command.GetDiagnostics("web1", 5, 7, 0),
        new Reply.Chunk("YQ==", true),
        new Command.GetWatchdog("web1"),
        new Reply.WatchdogStatus(true, 5000, 6000, 12000, "", List.of("it is a virtual machine")),
        new Command.FindMissing("web1", List.of("systemd:app"), List.of("/bin/app")),
        new Reply.Missing(List.of("systemd:app"), List.of("/bin/app")),
        new Command.OnBehalfOf("alice", List.of("ops"), new Command.ConfirmDown("web1")),
        new Command.GetRecording(129, 7, true),
        new Command.GetVersions("0.7"),
        new Command.GetIncidents("2026-11-21T12:00:00Z"),
        INCIDENTS,
        new Reply.Analyzed(INCIDENTS),
        new IncidentExport(Map.of("scenario.yaml", "title: n1 was lost")),
        FINDINGS.survival(),
        RecentCauses.NONE.and(
            new RecentCauses.Explained(
                5,
                7,
                List.of(
                    Cause.of(
                        "web",
                        Cause.DOWN,
                        List.of(
                            Factor.of(Factor.Type.RULE, "web", "banned")
                                .with(List.of("web1"), List.of("web1 has disk=slow"))),
                        List.of())))),
        new Reply.Versions(
            List.of(
                new Reply.StoredVersion(
                    "0.7",
                    "2026-11-21T12:00:00Z",
                    "root",
                    "a change",
                    ChangePurpose.EDIT,
                    List.of(),
                    null))),
        new Reply.Done("web was moved"),
        new Reply.Refused(Reply.Kind.NO_QUORUM, "no quorum"),
        new MemberMessage.Hello("web1#3", 65, new ConfigurationVersion(0, 65, 3, 1), "next=1 a#0="),
        new MemberMessage.VoteRequest(129, new ConfigurationVersion(0, 65, 7, 0), "web1#1"),
        VOTE,
        new MemberMessage.FetchRequest(129, 3, true, MemberMessage.StatusScope.ALL),
        new MemberMessage.SnapshotProbe(129, 2),
        new MemberMessage.SnapshotProbeResponse(129, 2),
        new MemberMessage.Dispatch(new Effect.PerformOperation(KEY, 4, "web1", REQUEST), "web1#3"),
        new MemberMessage.RecallFencing(
            new Effect.FenceNode(KEY, 4, new FencingRequest("web2", "off", 60_000, 0, 0))),
        new WitnessMessage.WitnessVoteRequest(
            "web1",
            129,
            2_000,
            new ConfigurationVersion(0, 65, 7, 0),
            null,
            1_767_225_600_000L,
            "9c1e"),
        new WitnessMessage.WitnessVoteResponse(
            "5f3a",
            129,
            1_767_225_600_000L,
            WitnessMessage.Refusal.HELD,
            194,
            "web2",
            1_200,
            new ConfigurationVersion(0, 65, 7, 0),
            "9c1e",
            4_500),
        new MemberMessage.ExecutorHeartbeat(),
        new MemberMessage.PoweredOff("web2"),
        new MemberMessage.VotePending(129),
        new MemberMessage.VoteRejection(129, 194, "web2", "another leader is connected"),
        new MemberMessage.Heartbeat(
            129,
            1_767_225_600_000L,
            List.of("web1", "web2"),
            /* quorate= */ true,
            /* allMembersSeen= */ false,
            new ConfigurationVersion(0, 129, 7, 3),
            41,
            List.of("web3"),
            1_000,
            /* watchdogsReleased= */ false,
            Map.of("web2#1", 1_767_225_599_700L),
            "a",
            /* watchesExecutors= */ true),
        new MemberMessage.HeartbeatResponse(
            129,
            1_767_225_600_000L,
            "web2#1",
            14_000,
            "site.drl:3: unknown fact",
            /* recovering= */ true,
            /* received= */ 0,
            1_767_225_600_002L),
        new MemberMessage.Recovering("web2#1", new ConfigurationVersion(0, 65, 7, 0)),
        new MemberMessage.Readmit(129, "web2#1", new ConfigurationVersion(0, 129, 7, 3)),
        new MemberMessage.Resign(129, "shutting down"),
        new MemberMessage.ReplicateResponse(129, 4, null, 7),
        new MemberMessage.CheckPoliciesResponse(129, 5, "site.drl:3: unknown fact"),
        new MemberMessage.Resync(129),
        new MemberMessage.RegisterExecutor(
            129, "box1#1", true, 7, List.of(), List.of("web"), HOLDS),
        new MemberMessage.RegisterExecutorResponse(
            129,
            "box1#1",
            4,
            "stop",
            /* storageFencing= */ false,
            /* probed= */ true,
            new MemberMessage.LeaderlessStops(
                new StopOrder(List.of(new StopOrder.Step("db", true))), List.of("web"))),
        new MemberMessage.ForwardRequest(5, new Command.ConfirmDown("web3")),
        new MemberMessage.ForwardResponse(5, new Reply.Done("web3 is confirmed down")),
        new MemberMessage.Report(
            "web2#1", 6, new Event.OperationFinished(KEY, "web1", REQUEST, RESULT), null),
        new MemberMessage.FencedInstance(129, "web3", "web3#2"),
        new MemberMessage.LeaveRequest(129, "web3#2", HOLDS),
        new MemberMessage.LeaveResponse(129, "web3#2", true));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void roundTripsMessage(Message message) throws WireFormat.WireException {
    Envelope sent = new Envelope("web2", 9, message);
    assertEquals(sent, wire.read(wire.write(sent)).orElseThrow());
  }

  static final Function<Element, Recording> SEGMENT_OF =
      cib ->
          new Recording.SegmentBegun(
              12,
              new Controller.Identity("u-u-i-d", "web1", 129),
              cib,
              3,
              4,
              Map.of("web3", 2),
              List.of("why"),
              0,
              List.of(Holder.connected("web1", "web")));

  private static final Incidents INCIDENTS =
      new Incidents(
          new Timeline(
              5,
              9,
              List.of(new TimelineEvent(5, Kind.FAILURE, "web1", "web1 was lost", List.of())),
              List.of(new ExecutedAction(6, 9, "web1", "", "fence", "")),
              List.of(
                  new RunPeriod(
                      "web",
                      "web2",
                      9,
                      10,
                      11,
                      12,
                      Timeline.ONGOING,
                      List.of(new Timeline.Unobserved(13, 14))))),
          List.of());

  private static final Reply.Findings FINDINGS =
      new Reply.Findings(
          new ResilienceSummary(
              "0.7",
              "1f",
              SurvivalVerdict.no("web is not running"),
              new RuntimeFacts(
                  1,
                  1000,
                  2400,
                  new QuorumCounter.Settings(
                      Set.of("web1"),
                      /* twoNode= */ false,
                      /* waitForAll= */ false,
                      /* autoTieBreaker= */ true,
                      null)),
              3,
              1,
              List.of("off"),
              List.of(
                  new FailureForecast(
                      "node web1 loses power",
                      List.of("web"),
                      Map.of("db", 7L),
                      List.of(),
                      List.of(),
                      List.of(),
                      List.of(),
                      null,
                      "a second link",
                      List.of()))));

  private static Element cib() {
    Element cib = new Element("cib").set("epoch", "5");
    cib.add(new Element("configuration")).add(new Element("nodes"));
    return cib;
  }

  /**
   * Returns messages that contain XML elements. Elements have no {@code equals} method, so the
   * serialized text is compared.
   */
  static Stream<Message> withDocuments() {
    Element earlier = new Element("cib");
    earlier.add(new Element("configuration"));
    Element cib = cib();
    Element configuration = cib().child("configuration");
    return Stream.of(
        new Event.ConfigurationChanged(configuration, "test", "root"),
        new Command.ChangeConfiguration("0.4", configuration, "test", "root"),
        new Reply.State(
            "web1",
            "web2",
            77,
            true,
            List.of("web2", "web1"),
            false,
            cib,
            List.of("a note"),
            List.of(new Reply.Fencing("web3", "off", "web2", 12, "done", "by ipmi", 0)),
            List.of(new PeerLink("web2", 1, "10.0.0.2:7800", false, 12)),
            List.of(new PolicySource("site.drl", "package site;")),
            FINDINGS,
            new Voting(List.of("web3"), Voting.WitnessVerdict.OUTDATED),
            List.of(new NearMissSummary(new NearMiss("web2", 4_200, 4_100), 12, 2, 1))),
        new MemberMessage.Replicate(129, 4, 129, cib),
        new MemberMessage.Replicate(129, 5, 129, cib)
            .relativeTo(new MemberMessage.Replicate(129, 4, 129, earlier)),
        new MemberMessage.CheckPolicies(129, 5, configuration),
        SEGMENT_OF.apply(cib),
        new Recording.StepTaken(
            12,
            List.of(new Event.ShutdownRequested("web1")),
            List.of(new Recording.Decided(3, List.of("why"), List.of("Stop web"), configuration)),
            Recording.Ending.COMPLETED,
            null),
        new Reply.Recorded("web1", 129, 7, List.of(SEGMENT_OF.apply(cib)), true, 9),
        new MemberMessage.FullStatus(status(cib)),
        new MemberMessage.InitialStatus(status(cib), 65, 12, List.of("web2")),
        new MemberMessage.StatusUpdate(
            129,
            8,
            new Element("root").set("have-quorum", "1"),
            List.of(
                new MemberMessage.NodeChange(
                    new Element("node_state").set("uname", "web1"),
                    null,
                    List.of(new Element("lrm_resource").set("id", "web")),
                    List.of("db"),
                    129,
                    8)),
            List.of("web7"),
            cib.child("configuration"),
            List.of(),
            List.of("a note"),
            null,
            true,
            FINDINGS,
            new MemberMessage.EventChanges(
                List.of(new Element("event").set("time", "9")), List.of(1_767_225_600_000L))),
        new MemberMessage.FetchResponse(
            3,
            VOTE,
            cib,
            status(cib),
            5,
            List.of(
                new MemberMessage.Report("web2#1", 6, new Event.ShutdownRequested("web2"), null)),
            List.of(KEY.toString()),
            List.of(new FenceCall(new Effect.FenceNode(KEY, 4, FENCING), "web2#1")),
            HOLDS,
            new QuorumCounter.Settings(Map.of("web1", 2), false, true, true, "web1", 10_000, true),
            Map.of("web1", 7_100L)));
  }

  private static MemberMessage.StatusSnapshot status(Element cib) {
    return new MemberMessage.StatusSnapshot(
        129,
        7,
        new Element("root").set("dc-uuid", "1"),
        List.of(
            new MemberMessage.NodeSnapshot(
                new Element("node_state").set("uname", "web1"),
                cib.child("configuration"),
                List.of(new Element("lrm_resource").set("id", "web")),
                129,
                3)),
        null,
        List.of(new MemberMessage.ReportAck("web2", "web2#1", 5)),
        List.of("a note"),
        List.of(new Reply.Fencing("web3", "off", "web2", 12, "done", "by ipmi", 0)),
        true,
        FINDINGS,
        List.of(new Element("event").set("time", "9")));
  }

  @ParameterizedTest
  @MethodSource("withDocuments")
  void roundTripsMessageContainingCib(Message message) throws WireFormat.WireException {
    byte[] written = wire.write(new Envelope("web2", 1, message));
    Envelope read = wire.read(written).orElseThrow();
    assertEquals(message.getClass(), read.message().getClass());
    assertEquals(
        new String(written, StandardCharsets.UTF_8),
        new String(wire.write(read), StandardCharsets.UTF_8));
    String text = new String(written, StandardCharsets.UTF_8);
    assertTrue(text.contains("<nodes/>") || text.contains("[\"nodes\",{}]"), text);
  }

  @Test
  void omitsDerivedPropertiesOfRecords() throws Exception {
    assertEquals(
        "{\"size\":0}", WireFormat.mapperBuilder().build().writeValueAsString(new Sample(0)));
  }

  @Test
  void roundTripTestsCoverEveryMessageType() {
    Set<String> untested = new TreeSet<>(WireFormat.TYPES.keySet());
    Stream.concat(messages(), withDocuments())
        .forEach(message -> untested.remove(message.getClass().getSimpleName()));

    assertEquals(
        Set.of(),
        untested,
        "Add a sample to messages(), or to withDocuments() if it contains XML.");
  }

  /** Compares trees, because the order of the keys of a map differs between runs. */
  @Test
  void readsAndWritesGoldenMessages() throws Exception {
    List<String> written =
        Stream.concat(messages(), withDocuments())
            .map(message -> wire.write(new Envelope("web2", 9, message)))
            .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
            .toList();
    GoldenFile file = new GoldenFile("messages.jsonl");
    file.rewriteIfRequested(String.join("\n", written) + "\n");
    List<String> golden = file.text().lines().toList();
    assertEquals(golden.size(), written.size(), GoldenFile.CHANGED);
    ObjectMapper json = new ObjectMapper();
    for (int i = 0; i < golden.size(); i++) {
      JsonNode expected = json.readTree(golden.get(i));
      assertEquals(expected, json.readTree(written.get(i)), GoldenFile.CHANGED);
      Envelope read = wire.read(bytes(golden.get(i))).orElseThrow();
      assertEquals(expected, json.readTree(wire.write(read)));
    }
  }

  @Test
  void keepsGoldenFieldsAndEnumConstants() throws Exception {
    new GoldenFile("message-fields.txt").assertListsFieldsOf(WireFormat.TYPES.values());
  }

  private static byte[] bytes(String json) {
    return json.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void ignoresUnknownFieldsFromNewerMembers() throws WireFormat.WireException {
    byte[] newer =
        bytes(
            """
            {"schema":1,"sender":"n9","number":1,"colour":"red",
             "body":{"is":"ShutdownRequested","node":"n9","rack":{"row":7}}}""");
    assertEquals(new Event.ShutdownRequested("n9"), wire.read(newer).orElseThrow().message());
  }

  @Test
  void usesDefaultsForOptionalFields() throws WireFormat.WireException {
    byte[] older = bytes("{\"schema\":1,\"body\":{\"is\":\"TicketChanged\",\"ticket\":\"t\"}}");
    assertEquals(
        new Event.TicketChanged("t", null, null), wire.read(older).orElseThrow().message());
  }

  @Test
  void missingHoldsDoNotMeanThatNothingRuns() {
    String envelope = "{\"schema\":2,\"sender\":\"x1\",\"number\":1,\"body\":{%s}}";
    for (String body :
        List.of(
            "'is':'RegisterExecutor','term':64,'instance':'x1#1','reports':[],'busyResources':[]",
            "'is':'LeaveRequest','term':64,'instance':'x1#1'")) {
      String reason = message(envelope.formatted(body.replace('\'', '"')));
      assertTrue(reason.contains("holds"), reason);
    }
  }

  @Test
  void skipsUnknownMessageTypes() throws WireFormat.WireException {
    assertTrue(wire.read(bytes("{\"schema\":1,\"body\":{\"is\":\"MoonPhase\"}}")).isEmpty());
    byte[] within =
        bytes("{\"schema\":1,\"body\":{\"is\":\"SubmitEvent\",\"event\":{\"is\":\"MoonPhase\"}}}");
    assertTrue(wire.read(within).isEmpty());
  }

  @Test
  void reportsReasonForUnreadableMessage() {
    assertEquals(
        "message has schema version 3, but this node supports 1 to 2; upgrade this node",
        message("{\"schema\":3,\"body\":{\"is\":\"ShutdownRequested\",\"node\":\"n\"}}"));
    assertTrue(message("\u0000\u0001garbage").startsWith("malformed message: "));
    assertEquals("the message has no body", message("{\"schema\":1}"));
    assertEquals("the message has no type", message("{\"schema\":1,\"body\":{\"node\":\"n\"}}"));
    assertEquals("malformed message: it has no valid schema version", message("[]"));
    assertEquals(
        "malformed message: it has no valid schema version", message("{\"schema\":\"x\"}"));
  }

  private String message(String json) {
    return assertThrows(WireFormat.WireException.class, () -> wire.read(bytes(json))).getMessage();
  }
}

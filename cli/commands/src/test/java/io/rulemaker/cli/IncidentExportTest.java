package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.Pseudonyms;
import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Console;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.IncidentExport;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.diagnostics.IncidentJournal;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.recording.RecordingHeader;
import io.rulemaker.scenarios.recording.RecordingWriter;
import io.rulemaker.scenarios.replay.CompletedAction;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import io.rulemaker.scenarios.replay.ReplayResult;
import io.rulemaker.scenarios.replay.ScenarioInput;
import io.rulemaker.scenarios.replay.StepSource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records incidents of a simulated cluster as a member does, and replays the records. */
class IncidentExportTest {
  /** Stands in every field that neither the scheduler nor a policy reads. */
  private static final String MARKER = "m" + UUID.randomUUID();

  private static final String CLUSTER =
      """
      node 1: n1 description=MARKER attributes owner=MARKER-1 rack=a
      node 2: n2
      node 3: n3
      primitive power stonith:fence_dummy params pcmk_host_list="n1 n2 n3" password=hunter22 ip=MARKER-2
      primitive app Dummy description=MARKER params passwd=sesame99 fake=MARKER-3 name=MARKER rack=a \
        meta note=MARKER description=MARKER op monitor interval=10s description=MARKER \
        op reload note=MARKER
      primitive link ocf:pacemaker:ping params host_list="MARKER-4 MARKER-5" name=reach options=MARKER
      clone links link description=MARKER
      location connected app rule -inf: reach lt 2
      location rack app rule 10: rack eq {rack}
      alert mail "/MARKER" attributes subject=MARKER meta note=MARKER to "MARKER@example.org"
      role reader description=MARKER read xpath:"//MARKER"
      property cluster-name=MARKER note=MARKER
      op_defaults note=MARKER
      primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted \
        op monitor interval=11s role=Unpromoted
      clone db-clone db meta promotable=true
      location home app 100: n2
      rsc_defaults resource-stickiness=1 note=MARKER
      """
          .replace("MARKER", MARKER);

  private static final String POLICY =
      """
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;
      // Ask MARKER for a license.
      rule "app needs a license" /* "MARKER" */
      when
        ClusterNode( $n : name )
        not NodeAttribute( node == $n, name == "seats", Integer.parseInt( value ) > 0 )
      then insertLogical( new NodeBan( "app", $n, "" ) );
      end
      """
          .replace("MARKER", MARKER);

  @TempDir Path directory;
  private final IncidentJournal journal = new IncidentJournal();
  private final TimelineBuilder timeline = new TimelineBuilder(7_000);
  private final List<Recording> recording = new ArrayList<>();
  private Reply.Recorded position = new Reply.Recorded("", 0, 0, List.of(), false, 0);
  private VirtualCluster cluster;

  /** Collects the actions after the start of the cluster. */
  private static final class Actions implements ReplayListener {
    final List<String> done = new ArrayList<>();

    @Override
    public void acted(long timeMs, CompletedAction action) {
      if (action.changes()) {
        done.add(action + " " + action.ok());
        done.sort(null);
      }
    }
  }

  private void poll() {
    Reply.Recorded asked = position;
    cluster.machines().stream()
        .filter(SimulatedMachine::serves)
        .reduce((one, next) -> next)
        .orElseThrow()
        .service()
        .ask(
            new Command.GetRecording(asked.term(), asked.last(), false),
            reply -> {
              if (reply instanceof Reply.Recorded page && position.equals(asked)) {
                position = page;
                journal.take(page);
                recording.addAll(page.lines());
                page.lines().forEach(timeline::take);
              }
            });
    cluster.time().after(250, this::poll);
  }

  /** Runs steps while recording, and returns their actions. */
  private List<String> record(String steps) throws Exception {
    Files.writeString(directory.resolve("cluster.crm"), CLUSTER);
    Files.writeString(
        directory.resolve("extended.crm"), CLUSTER + "primitive web Dummy\ngroup site web\n");
    Element licensed = ScenarioInput.cib("cluster", CLUSTER);
    ConfiguredPolicies.put(
        licensed.child("configuration"), new PolicySource("license.drl", POLICY));
    Files.writeString(directory.resolve("licensed.xml"), CibWriter.write(licensed));
    Scenario scenario =
        ScenarioReader.read(
            Files.writeString(
                directory.resolve("original.yaml"),
                "cluster: cluster.crm\nsteps: [wait: 20s, " + steps + ", wait: 20s]"));
    Actions actions = new Actions();
    StepSource source = StepSource.of(scenario.steps());
    Replay.run(
        scenario,
        PolicySet.builtIn(),
        state -> {
          if (cluster == null) {
            cluster = state.virtual();
            actions.done.clear();
            assertDoesNotThrow(
                () ->
                    journal.snapshot(
                        cluster.time().nowMs(), state.observed().cib, List.of(), List.of()));
            poll();
          }
          return source.next(state);
        },
        actions);
    return actions.done;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node-lost: n1",
        "node-lost: n2",
        "node-lost: [n1, n2]",
        "node-lost: n2, node-joined: n2",
        "fencing-fails: n2, node-lost: n2",
        "service-fails: app",
        "service-fails: {resource: db, node: n1}",
        "operation-hangs: {resource: app, operation: monitor}",
        "operation-fails: {resource: app, operation: stop, reason: bad sesame99 MARKER}, move: app",
        "operation-fails: {resource: app, operation: start, node: n2}, service-fails: app, cleanup: all",
        "operation-fails: {resource: db, operation: stop, node: n1}, standby: n1",
        "parameters: {resource: app, set: {fake: MARKER-6}}, attribute: {node: n3, name: note, value: MARKER}, node-lost: n2",
        "node-leaves: n3, standby: [n1, n2]",
        "operation-fails: {resource: web, operation: start, times: 1}, configure: extended.crm",
        "operation-hangs: {resource: site, operation: start, times: 1}, configure: extended.crm",
        "configure: licensed.xml, wait: 1min, attribute: {node: n3, name: seats, value: 1}"
      })
  void exportReplaysWithSameActionsAndWithoutSecrets(String steps) throws Exception {
    List<String> original = record(steps.replace("MARKER", MARKER));
    Incident incident = IncidentFinder.in(timeline.build().until(cluster.time().nowMs())).get(0);
    IncidentExport withValues = journal.export(incident).orElseThrow();
    assertTrue(withValues.files().get("cluster.xml").contains(MARKER));
    assertFalse(withValues.toString().matches("(?s).*(hunter22|sesame99).*"));
    Map<String, String> files = Pseudonyms.apply(withValues).files();
    for (Map.Entry<String, String> file : files.entrySet()) {
      assertFalse(file.getValue().matches("(?s).*(hunter22|sesame99).*"), file.getKey());
      assertFalse(file.getValue().contains(MARKER), file::toString);
      Files.createDirectories(directory.resolve(file.getKey()).getParent());
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
    Actions replayed = new Actions();
    ReplayResult result =
        Replay.run(ScenarioReader.read(directory.resolve("scenario.yaml")), replayed);
    assertEquals(List.of(), result.failures(), files.get("scenario.yaml"));
    assertEquals(
        withoutRetries(original), withoutRetries(replayed.done), files.get("scenario.yaml"));
    assertTrue(result.checks() > 0);
  }

  /** A failed fencing is retried for as long as the cluster is observed. */
  private static List<String> withoutRetries(List<String> actions) {
    Set<String> failedFencings = new HashSet<>();
    return actions.stream()
        .filter(each -> !each.matches("fence .* false") || failedFencings.add(each))
        .toList();
  }

  @Test
  void recordingFollowsPolicyThatIsLoadedAndDisabled() throws Exception {
    record("configure: licensed.xml, attribute: {node: n3, name: seats, value: x}, standby: n1");
    assertEquals(
        List.of(
            "NEWS policy license.drl was loaded",
            "FAILURE policy license.drl was disabled after a failure"),
        timeline.build().events().stream()
            .filter(each -> each.subject().equals("license.drl"))
            .map(each -> each.kind() + " " + each.text())
            .toList());

    Path file = directory.resolve("recording.jsonl");
    try (RecordingWriter writer =
        new RecordingWriter(file, new RecordingHeader(RecordingHeader.FORMAT, 1, "", "", ""))) {
      writer.write("n1", recording);
    }
    StringWriter out = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(out));
    assertEquals(0, Main.run(new String[] {"replay", file.toString()}, console), out::toString);

    Path empty = Files.writeString(directory.resolve("license.drl"), "package site;");
    assertEquals(
        1, Main.run(new String[] {"replay", "--policy=" + empty, file.toString()}, console));
    assertTrue(out.toString().matches("(?s).*recorded: Stop +app.*"), out::toString);
  }
}

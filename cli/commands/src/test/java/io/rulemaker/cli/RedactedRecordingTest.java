package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.RecordingRedactor;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Effects;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.Recording;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.recording.RecordingHeader;
import io.rulemaker.scenarios.recording.RecordingWriter;
import io.rulemaker.scheduler.transition.GraphXml;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a recording loses its passwords, and still yields the same decisions. */
class RedactedRecordingTest {
  private static final long NOW_MS = 1_767_225_600_000L;
  private static final String CIB =
      """
      <cib validate-with="pacemaker-4.0" epoch="1"><configuration><crm_config>
      <cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/>
      </cluster_property_set></crm_config>
      <nodes><node id="1" uname="n1"/></nodes>
      <resources><primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
      <instance_attributes id="p"><nvpair id="p1" name="password" value="%s"/>
      <nvpair id="p2" name="url" value="pg://app:hunter-url@db/app"/>
      <nvpair id="p3" name="datadir" value="/srv/db"/></instance_attributes>
      <operations><op id="m" name="monitor" interval="10s"/></operations>
      </primitive></resources><constraints/></configuration><status/></cib>
      """;

  private final List<Recording> entries = new ArrayList<>();
  private final Controller controller =
      new Controller(
          new Planner(PolicySet.builtIn()),
          PolicySet.builtIn(),
          new Controller.Identity("u", "n1", 64),
          CibReader.parse(CIB.formatted("hunter-1"), "a test"));

  RedactedRecordingTest() throws Exception {}

  @Test
  void replaysPasswordChangesWithoutContainingThem(@TempDir Path directory) throws Exception {
    entries.add(controller.checkpoint(NOW_MS));
    run(new Event.MembershipChanged("n1", List.of("n1"), List.of(), List.of(), true));
    entries.add(controller.checkpoint(NOW_MS));
    run(new Event.PoliciesChanged());
    run(change(CIB.formatted("hunter-2")));
    // This checkpoint has the digests of a password that is no longer configured.
    String managed = "name=\"stonith-enabled\" value=\"false\"/>";
    String maintenance = managed + "<nvpair id='o2' name='maintenance-mode' value='true'/>";
    run(change(CIB.formatted("hunter-3").replace(managed, maintenance)));
    entries.add(controller.checkpoint(NOW_MS));
    run(change(CIB.formatted("hunter-3")));

    Path file = directory.resolve("r.jsonl");
    RecordingHeader header =
        new RecordingHeader(RecordingHeader.FORMAT, 1, "demo", "2026-01-01T00:00:00Z", "a test");
    try (RecordingWriter writer = new RecordingWriter(file, header)) {
      writer.write("n1", entries.stream().map(new RecordingRedactor()::redact).toList());
    }
    String text = Files.readString(file);
    assertFalse(text.contains("hunter"), text);
    assertTrue(text.contains("/srv/db"), text);
    for (Recording entry : entries) {
      if (entry instanceof Recording.SegmentBegun checkpoint) {
        for (Element operation : checkpoint.cib().descendants("lrm_rsc_op")) {
          assertFalse(text.contains(operation.get("op-digest", "no digest")), text);
        }
      }
    }

    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    String[] replay = {"replay", file.toString()};
    assertEquals(ExitCodes.OK, Main.run(replay, new Console(writer, writer)), output::toString);
    assertEquals(
        2,
        output.toString().lines().filter(line -> line.contains("Restart ")).count(),
        output::toString);
  }

  private static Event change(String cib) throws Exception {
    return new Event.ConfigurationChanged(
        CibReader.parse(cib, "a test").getOrCreateChild("configuration"), "Changed db", "a test");
  }

  /** Records an event, and the success of every operation that follows from it. */
  private void run(Event first) {
    Deque<Event> events = new ArrayDeque<>(List.of(first));
    while (!events.isEmpty()) {
      List<Event> batch = List.of(events.remove());
      Effects effects = controller.step(batch, NOW_MS);
      List<Recording.Decided> decisions =
          effects.of(Effect.Decided.class).stream()
              .map(
                  each ->
                      new Recording.Decided(
                          each.transition(),
                          each.causes(),
                          each.summary(),
                          GraphXml.write(Objects.requireNonNull(controller.decision()).graph())))
              .toList();
      entries.add(
          new Recording.StepTaken(NOW_MS, batch, decisions, Recording.Ending.COMPLETED, null));
      for (Effect.PerformOperation action : effects.of(Effect.PerformOperation.class)) {
        events.add(action.finished(OperationResult.done(action.request().probes() ? 7 : 0)));
      }
    }
  }
}

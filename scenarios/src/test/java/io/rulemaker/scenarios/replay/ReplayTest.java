package io.rulemaker.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what replays of small scenarios detect and print. */
class ReplayTest {
  private static final String CLUSTER =
      """
      cluster: |
        <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
          <configuration>
            <crm_config><cluster_property_set id="o">
              <nvpair id="o1" name="stonith-enabled" value="false"/>
              <nvpair id="o2" name="no-quorum-policy" value="ignore"/>
            </cluster_property_set></crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources>
              <primitive id="db" class="ocf" provider="heartbeat" type="Dummy">
                <operations><op id="m" name="monitor" interval="10s"/></operations>
              </primitive>
            </resources>
            <constraints/>
          </configuration>
          STATUS
        </cib>
      """;

  @TempDir Path directory;
  private final List<String> lines = new ArrayList<>();

  private ReplayResult run(String status, String steps) throws ScenarioException, IOException {
    Path file = directory.resolve("s.yaml");
    Files.writeString(file, CLUSTER.replace("STATUS", status) + "steps:\n" + steps);
    return Replay.run(ScenarioReader.read(file), new ReplayPrinter(lines::add));
  }

  private ReplayResult run(String steps) throws ScenarioException, IOException {
    return run("<status/>", steps);
  }

  @Test
  void showsAnUnfencingOnlyOnTheNodeThatPerformsIt() throws ScenarioException, IOException {
    Path file = directory.resolve("s.yaml");
    Files.writeString(
        file,
        """
        cluster: |
          node 1: n1
          node 2: n2
          primitive disks stonith:fence_scsi meta provides=unfencing
        steps:
          - wait: 1s
        """);

    Replay.run(ScenarioReader.read(file), new ReplayPrinter(lines::add));

    assertEquals(
        List.of("unfence n1: OK", "unfence n2: OK"),
        lines.stream()
            .filter(line -> line.contains("unfence n"))
            .map(line -> line.substring(line.indexOf("unfence")))
            .sorted()
            .toList());
  }

  @Test
  void marksARunningMigrationAndOmitsItsReservation() throws ScenarioException {
    Path file = Path.of("running-actions/failover-during-migration.yaml");
    Replay.run(ScenarioReader.read(file), new ReplayPrinter(lines::add));

    String text = String.join("\n", lines);
    assertTrue(text.contains("( n1 -> n2 )  in progress: migrate_to of guest on n1; "), text);
    assertFalse(text.contains("reserve guest"), text);
  }

  @ParameterizedTest
  @CsvSource({
    "running-actions/move-cleared-during-migration.yaml, was active on several nodes",
    "running-actions/source-fails-to-stop.yaml, was active on several nodes",
    "watchdog/end-of-maintenance.yaml, has no armed watchdog"
  })
  void givesNoFalseAdvice(Path file, String advice) throws ScenarioException {
    assertTrue(Replay.run(ScenarioReader.read(file), new ReplayPrinter(lines::add)).passed());

    assertEquals(List.of(), lines.stream().filter(line -> line.contains(advice)).toList());
  }

  @Test
  void reportsUnmetExpectationWithLineNumber() throws ScenarioException, IOException {
    ReplayResult result = run("  - node-lost: n1\n    expect:\n      running: {db: n1}\n");
    assertFalse(result.passed());
    ReplayResult.Failure failure = result.failures().get(0);
    assertEquals("db runs on n1", failure.expected());
    assertEquals("db runs on n2", failure.actual());
    assertEquals(1, failure.step());
    String cited = Files.readAllLines(directory.resolve("s.yaml")).get(failure.line() - 1);
    assertEquals("      running: {db: n1}", cited);
    assertTrue(lines.get(lines.size() - 1).endsWith("actual 'db runs on n2'"));
  }

  @Test
  void reportsServiceRunningOnTwoNodesEvenWithoutExpectation()
      throws ScenarioException, IOException {
    ReplayResult result = run("  - node-isolated: n1\n");
    assertEquals(
        "db was started on n2 while it was running on n1", result.failures().get(0).actual());
    assertTrue(String.join("\n", lines).contains("fencing is disabled, so"), lines::toString);
  }

  @Test
  void replaysScenarioDeterministically() throws ScenarioException, IOException {
    String steps = "  - service-fails: db\n  - node-lost: n1\n  - node-joined: n1\n";
    run(steps);
    List<String> first = List.copyOf(lines);
    lines.clear();
    run(steps);
    assertEquals(first, lines);
  }

  @Test
  void resumesRecordedClusterWithoutMovingResources() throws ScenarioException, IOException {
    String status =
        "<status>"
            + state(1, "n1", operation("start", 0, 2) + operation("monitor", 10_000, 3))
            + state(2, "n2", "")
            + "</status>";
    ReplayResult result =
        run(
            status,
            "  - expect: {running: {db: n1}, nothing-moved: true}\n"
                + "  - service-fails: db\n    expect: {done: start db on n1}\n");
    assertEquals(List.of(), result.failures(), String.join("\n", lines));
  }

  @ParameterizedTest
  @CsvSource({"10000, db_last_failure_0, 7", "60000, db_monitor_60000, 0"})
  void resumesSeveralMonitorEntriesWithoutFailure(long intervalMs, String id, int exitCode)
      throws ScenarioException, IOException {
    String earlier =
        operation("monitor", intervalMs, 1)
            .replaceFirst("db_monitor_\\d+", id)
            .replace("rc-code=\"0\"", "rc-code=\"" + exitCode + "\"")
            .replace("0:0;", "0:" + exitCode + ";");
    String history = operation("start", 0, 2) + operation("monitor", 10_000, 3) + earlier;

    // A single node leads while the first monitor is still running.
    String cluster =
        CLUSTER
            .replace("<node id=\"2\" uname=\"n2\"/>", "")
            .replace("STATUS", "<status>" + state(1, "n1", history) + "</status>");
    Path file =
        Files.writeString(
            directory.resolve("s.yaml"),
            cluster + "steps: [{wait: 2min, expect: {running: {db: n1}, nothing-moved: true}}]");

    ReplayResult result = Replay.run(ScenarioReader.read(file), new ReplayPrinter(lines::add));

    String output = String.join("\n", lines);
    assertEquals(List.of(), result.failures(), output);
    assertFalse(output.contains("FAILED"), output);
  }

  @Test
  void rejectsInitialNodesIfReplayResumesFromStatus() {
    String status = "<status>" + state(1, "n1", "") + "</status>";
    String message =
        assertThrows(ScenarioException.class, () -> run(status, "  - wait: 1s\nnodes: [n2]\n"))
            .getMessage();
    assertTrue(message.contains("s.yaml: 'nodes' conflicts with the status"), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes: [n1, n7]                                   | s.yaml: 'nodes': unknown node 'n7'
          nodes: []                                         | : 'nodes' is empty
          quorum: {auto-tie-breaker: true, tie-breaker: n7} | s.yaml: 'tie-breaker': unknown node
          quorum: {tie-breaker: n2}                         | : 'tie-breaker' requires
          """)
  void rejectsSettingThatCannotTakeEffect(String setting, String expected) {
    String message =
        assertThrows(ScenarioException.class, () -> run("  - wait: 1s\n" + setting)).getMessage();
    assertTrue(message.contains(expected), message);
  }

  private static String state(int id, String name, String operations) {
    String history =
        operations.isEmpty()
            ? ""
            : "<lrm_resource id=\"db\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\">"
                + operations
                + "</lrm_resource>";
    return String.format(
        "<node_state id=\"%d\" uname=\"%s\" in_ccm=\"true\" crmd=\"online\" join=\"member\""
            + " expected=\"member\"><lrm id=\"%d\"><lrm_resources>%s</lrm_resources></lrm>"
            + "</node_state>",
        id, name, id, history);
  }

  /** Returns an operation history entry whose digest matches a resource without parameters. */
  private static String operation(String task, long intervalMs, int call) {
    String id = intervalMs == 0 ? "db_last_0" : "db_monitor_" + intervalMs;
    String digest =
        intervalMs == 0 ? "f2317cad3d54cec5d7d7aa7d0bf35cf8" : "4811cef7f7f94e3a35a70be7916cb2fd";
    return String.format(
        "<lrm_rsc_op id=\"%s\" operation_key=\"db_%s_%d\" operation=\"%s\" call-id=\"%d\""
            + " rc-code=\"0\" op-status=\"0\" interval=\"%d\" op-digest=\"%s\""
            + " on_node=\"n1\" last-rc-change=\"1\" transition-key=\"1:1:0:x\""
            + " transition-magic=\"0:0;1:1:0:x\"/>",
        id, task, intervalMs, task, call, intervalMs, digest);
  }

  @Test
  void rejectsImpossibleStepWithLineNumber() {
    assertRefused("  - node-joined: n1\n", "node 'n1' is already up");
    assertRefused(
        "  - node-lost: n7\n", "unknown node 'n7' (did you mean 'n1'?); expected one of: n1, n2");
    assertRefused(
        "  - stop: web\n", "resource 'web' is not configured; configured resources: [db]");
    assertRefused(
        "  - service-fails: {resource: db, node: n2}\n",
        "cannot fail resource 'db': it is not running on n2");
  }

  private void assertRefused(String steps, String why) {
    String message = assertThrows(ScenarioException.class, () -> run(steps)).getMessage();
    assertTrue(message.matches(".*s\\.yaml:\\d+: .*"), message);
    assertTrue(message.endsWith(why), message);
  }

  @Test
  void printsEachStageOfAFailover() throws ScenarioException, IOException {
    run("  - step: power fails\n    node-lost: n1\n    expect: {running: {db: n2}}\n");
    String text = String.join("\n", lines);
    for (String part :
        List.of(
            "Step 1: power fails",
            "n1 lost power",
            "triggered by: n1 was lost; n2 became the leader",
            "db  Start ( n2 )  n1 is offline",
            "start db on n2: OK",
            "now             db: n2",
            "as expected     db runs on n2",
            "PASSED")) {
      assertTrue(text.contains(part), part + " is missing in\n" + text);
    }
  }

  @Test
  void printsHoursOrTheDateOfTheScenario() throws ScenarioException, IOException {
    String steps = "  - wait: 3700s\n  - node-lost: n1\n";
    run(steps);
    assertPrinted("1:01:4\\d\\.\\d +event +n1 lost power");
    run("  - node-lost: n1\nstart: 2026-03-02T08:55+01:00\n");
    assertPrinted("2026-03-02 07:55:0\\d\\.\\dZ +event +n1 lost power");
  }

  @Test
  void namesThePartitionOfEachDecision() throws ScenarioException, IOException {
    run("  - cut: n1\n");
    assertPrinted(".* decision \\d+ +in partition n1 \\(leader n1\\), triggered by: n2 was lost.*");
    assertPrinted(".* decision \\d+ +in partition n2 \\(leader n2\\), triggered by: n1 was lost.*");
  }

  private void assertPrinted(String pattern) {
    assertTrue(lines.stream().anyMatch(line -> line.matches(pattern)), String.join("\n", lines));
  }
}

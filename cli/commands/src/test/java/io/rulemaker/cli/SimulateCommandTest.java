package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.console.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options, output and exit codes of {@code simulate} (SO-35 to SO-44). */
class SimulateCommandTest {
  private static final String CLUSTER =
      """
        <cib have-quorum="1" validate-with="pacemaker-3.9" execution-date="1735689600">
          <configuration>
            <crm_config>
              <cluster_property_set id="o">
                <nvpair id="o1" name="stonith-enabled" value="false"/>
              </cluster_property_set>
            </crm_config>
            <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
            <resources>
              <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>
            </resources>
            <constraints/>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
            <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
          </status>
        </cib>
        """;

  @TempDir Path directory;
  private String cib;
  private String output;
  private String errors;

  @BeforeEach
  void writeCluster() throws IOException {
    cib = Files.writeString(directory.resolve("cib.xml"), CLUSTER).toString();
  }

  @Test
  void showsStatusByDefault() {
    assertEquals(0, simulate("-x", cib));
    assertEquals(
        """
        Using the original execution date of: 2025-01-01 00:00:00Z
        Current cluster status:
          * Node List:
            * Online: [ n1 n2 ]

          * Full List of Resources:
            * db\t(ocf:heartbeat:Dummy):\t Stopped
        """,
        output);
    assertEquals("", errors);
  }

  @Test
  void assumesNodesOnlineForConfigurationWithoutStatus() throws IOException {
    String unseen = CLUSTER.replaceAll("<node_state.*/>", "");
    Files.writeString(Path.of(cib), unseen);
    assertEquals(0, simulate("-S", "-x", cib));
    assertTrue(output.contains("OFFLINE: [ n1 n2 ]"), "a recorded status is used unchanged");
    Files.writeString(
        Path.of(cib), unseen.replaceAll(" (execution-date|have-quorum|dc-uuid)=\"[^\"]*\"", ""));
    assertEquals(0, simulate("-S", "-x", cib));
    assertTrue(output.contains("Online: [ n1 n2 ]"), output);
    assertTrue(output.contains("Started n1"), output);
  }

  @Test
  void ignoresChangeOfPrivateParameterLikeCrmSimulate() throws IOException {
    String parameter =
        """
        type="Dummy"><instance_attributes id="i"><nvpair id="p" name="passwd" value="****"/>
        </instance_attributes></primitive>
        """;
    String history =
        """
        expected="member"><lrm id="1"><lrm_resources>
        <lrm_resource id="db" class="ocf" provider="heartbeat" type="Dummy">
        <lrm_rsc_op id="db_last_0" operation="start" interval="0" call-id="1" rc-code="0"
          op-status="0" transition-key="1:1:0:u" op-digest="0" op-secure-params=" passwd "
          op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
        </lrm_resource></lrm_resources></lrm></node_state>
        """;
    String running =
        CLUSTER
            .replace("type=\"Dummy\"/>", parameter)
            .replaceFirst("expected=\"member\"/>", history);
    Files.writeString(Path.of(cib), running);
    assertEquals(0, simulate("-R", "-x", cib));
    assertFalse(output.contains("Restart"), output);
    Files.writeString(Path.of(cib), running.replace("name=\"passwd\"", "name=\"state\""));
    assertEquals(0, simulate("-R", "-x", cib));
    assertTrue(output.contains("Restart"), output);
  }

  @Test
  void printsFullSimulationAsText() {
    assertEquals(0, simulate("-x", cib, "-S"));
    assertTrue(
        output.endsWith(
            """

        Transition Summary:
          * Start      db      (    n1 )

        Executing Cluster Transition:
          * Resource action: db              monitor on n2
          * Resource action: db              monitor on n1
          * Resource action: db              start on n1
        Using the original execution date of: 2025-01-01 00:00:00Z

        Revised Cluster Status:
          * Node List:
            * Online: [ n1 n2 ]

          * Full List of Resources:
            * db\t(ocf:heartbeat:Dummy):\t Started n1
        """),
        output);
  }

  @Test
  void printsOnlyScoresInQuietMode() {
    assertEquals(0, simulate("-x", cib, "-s", "-S", "-Q"));
    assertEquals(
        """
        pcmk__primitive_assign: db allocation score on n1: 0
        pcmk__primitive_assign: db allocation score on n2: 0
        """,
        output);
  }

  @Test
  void injectsChangesInFixedOrderRegardlessOfOptionOrder() {
    simulate("-x", cib, "-r", "T", "-d", "n2", "-q", "false", "-u", "n3");
    assertTrue(
        output.contains(
            """
            Performing Requested Modifications:
              * Setting quorum: false
              * Bringing node n3 online
              * Taking node n2 offline
              * Revoking ticket T
            Using the original execution date of: 2025-01-01 00:00:00Z
            """),
        output);
  }

  @Test
  void ignoresQuorumOptionUnlessAnotherChangeIsInjected() {
    simulate("-x", cib, "-q", "false");
    assertFalse(output.contains("Modifications"), output);
  }

  @Test
  void injectedFailureUpdatesFailCountAndHistory() throws IOException {
    String changed = directory.resolve("changed.xml").toString();
    assertEquals(0, simulate("-x", cib, "-i", "db_monitor_10000@n1=1", "-I", changed));
    assertTrue(
        output.contains(
            "  * Injecting attribute fail-count-db#monitor_10000=1 into /node_state '1'"),
        output);
    String written = Files.readString(Path.of(changed));
    assertTrue(written.contains("exit-reason=\"Simulated action result\""), written);
  }

  @Test
  void reportsAndSkipsInvalidInjections() {
    assertEquals(
        0, simulate("-x", cib, "-i", "none_monitor_0@n1=1", "-i", "x", "-i", "db_start_0@n1=soon"));
    assertEquals(
        """
        Invalid resource name: none
        Invalid operation spec: x.  Only found 1 fields
        Invalid operation spec: db_start_0@n1=soon.  Only found 2 fields
        """,
        errors);
  }

  @Test
  void abortsTransitionOnActionFailure() {
    assertEquals(0, simulate("-x", cib, "-F", "db_monitor_0@N2=1", "-F", "db_start_0@n1=x"));
    assertTrue(
        output.contains(
            """
              * Resource action: db              monitor on n2
            Pretending action 2 failed with rc=1
              * Injecting attribute fail-count-db#monitor_0=1 into /node_state '2'
            """),
        output);
    assertFalse(output.contains("start on n1"), output);
  }

  @Test
  void writesResultBackToInputFile() throws IOException {
    assertEquals(0, simulate("-x", cib, "-X", "-Q"));
    assertTrue(Files.readString(Path.of(cib)).contains("operation=\"start\""));
    simulate("-x", cib);
    assertTrue(output.contains("Started n1"), output);
  }

  @Test
  void writesGraphAndDotFiles() throws IOException {
    Path graph = directory.resolve("graph.xml");
    Path dot = directory.resolve("graph.dot");
    assertEquals(0, simulate("-x", cib, "-G", graph.toString(), "-D", dot.toString()));
    assertTrue(Files.readString(graph).startsWith("<transition_graph "));
    assertTrue(Files.readString(dot).startsWith(" digraph \"g\" {"));
  }

  @Test
  void jsonContainsStatusSummaryActionsAndScores() throws IOException {
    assertEquals(0, simulate("-x", cib, "-S", "-s", "--output-as=json"));
    JsonNode json = new ObjectMapper().readTree(output);
    assertEquals("recorded", json.at("/time/source").asText());
    assertEquals("Stopped", json.at("/current/resources/0/role").asText());
    assertEquals("Start", json.at("/summary/resources/0/kind").asText());
    assertEquals("n1", json.at("/summary/resources/0/to").asText());
    assertEquals(3, json.at("/actions").size());
    assertEquals("0", json.at("/scores/0/score").asText());
    assertEquals("Started", json.at("/revised/resources/0/role").asText());
  }

  @Test
  void reportsInvalidInputInOneLineWithExitCode() throws IOException {
    String text = Files.writeString(directory.resolve("text"), "no XML").toString();
    String strange =
        Files.writeString(
                directory.resolve("strange.xml"), CLUSTER.replace("maker-3.9", "maker-99"))
            .toString();
    List<Object[]> mistakes = new ArrayList<>();
    mistakes.add(new Object[] {64, "-x", cib, "--nonsense"});
    mistakes.add(new Object[] {64, "-x"});
    mistakes.add(new Object[] {65, "-x", directory.resolve("missing").toString()});
    mistakes.add(new Object[] {65, "-x", text});
    mistakes.add(new Object[] {65, "-x", directory.toString()});
    mistakes.add(new Object[] {74, "-x", cib, "-G", directory.resolve("no/graph").toString()});
    mistakes.add(new Object[] {78, "-x", strange});
    mistakes.add(new Object[] {105, "-P", directory.resolve("missing").toString()});
    for (Object[] mistake : mistakes) {
      String[] arguments = List.of(mistake).subList(1, mistake.length).toArray(String[]::new);
      assertEquals(mistake[0], simulate(arguments), errors);
      assertEquals(1, errors.lines().count(), errors);
      assertTrue(errors.startsWith("rulemaker: "), errors);
    }
  }

  @Test
  void profilePrintsTimingForEachFile() {
    assertEquals(0, simulate("-P", directory.toString(), "-N", "2"));
    assertTrue(
        output.matches("(?s)Timings:\n  \\* Testing \\S+cib.xml \\.\\.\\. \\d+\\.\\d\\d secs\n"),
        output);
  }

  @Test
  void profileLoadsGivenPolicies() throws IOException {
    Path policy = Files.writeString(directory.resolve("broken.drl"), "rule without an end");
    assertEquals(78, simulate("-P", directory.toString(), "--policy", policy.toString()));
    assertTrue(errors.contains("broken.drl"), errors);
    assertEquals("", output);
  }

  @Test
  void profilePrintsTimingsAsJson() throws IOException {
    assertEquals(0, simulate("-P", directory.toString(), "--json"));
    JsonNode timing = new ObjectMapper().readTree(output).get(0);
    assertEquals(cib, timing.get("file").asText());
    assertTrue(timing.get("cpuSeconds").asDouble() > 0, output);
  }

  private int simulate(String... arguments) {
    List<String> all = new ArrayList<>(List.of("simulate"));
    all.addAll(List.of(arguments));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode =
        Main.run(
            all.toArray(String[]::new), new Console(new PrintWriter(out), new PrintWriter(err)));
    output = out.toString();
    errors = err.toString();
    return exitCode;
  }
}

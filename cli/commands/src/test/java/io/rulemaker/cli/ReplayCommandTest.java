package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.report.Timeline;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/** Tests the exit codes and output formats of the {@code replay} command. */
class ReplayCommandTest {
  private static final String SCENARIO =
      """
      title: one node
      cluster: >-
        <cib validate-with="pacemaker-3.9"><configuration><crm_config><cluster_property_set id="o">
        <nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
        <nodes><node id="1" uname="n1"/></nodes>
        <resources><primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/></resources>
        <constraints/></configuration><status/></cib>
      steps:
        - expect:
            running: {db: NODE}
      """;

  @TempDir Path directory;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run(String node, String... options) throws IOException {
    Path file = Files.writeString(directory.resolve("s.yaml"), SCENARIO.replace("NODE", node));
    String[] args = new String[options.length + 2];
    args[0] = "replay";
    System.arraycopy(options, 0, args, 1, options.length);
    args[args.length - 1] = file.toString();
    return Main.run(args, new Console(new PrintWriter(out), new PrintWriter(err)));
  }

  @Test
  void exitsWithZeroWhenExpectationsAreMet() throws IOException {
    assertEquals(ExitCodes.OK, run("n1"));
    assertTrue(out.toString().contains("PASSED  one node"));
  }

  @Test
  void exitsWithOneWhenExpectationFails() throws IOException {
    assertEquals(ExitCodes.PROBLEM_FOUND, run("[]", "--quiet"));
    String[] lines = out.toString().split("\n");
    assertEquals(2, lines.length, out.toString());
    assertTrue(lines[0].startsWith("FAILED  one node"));
    assertTrue(
        lines[1].endsWith(
            "s.yaml:10: step 1: expected 'db runs on no node', actual 'db runs on n1'"));
  }

  @Test
  void printsFailedExpectationAsJson() throws IOException {
    assertEquals(ExitCodes.PROBLEM_FOUND, run("[]", "--json"));
    JsonNode replay = new ObjectMapper().readTree(out.toString()).get(0);
    assertEquals("one node", replay.get("title").asText());
    assertEquals(false, replay.get("passed").asBoolean());
    assertEquals("db runs on n1", replay.get("failures").get(0).get("actual").asText());
    assertTrue(replay.get("steps").get(0).get("timeline").size() > 0);
  }

  @Test
  void printsOutcomeAndPathOfHtmlPageAsJson() throws IOException {
    Path page = directory.resolve("replay.html");
    assertEquals(ExitCodes.OK, run("n1", "--json", "--html", page.toString()));
    JsonNode replay = new ObjectMapper().readTree(out.toString()).get(0);
    assertTrue(replay.get("passed").asBoolean());
    assertEquals(page.toString(), replay.get("html").asText());
    assertTrue(Files.readString(page).contains("one node"));
  }

  @Test
  void showsNoDowntimeForServicesOfAResumedCluster() throws IOException {
    String status =
        """
        <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" \
        expected="member"><lrm id="1"><lrm_resources>\
        <lrm_resource id="db" class="ocf" provider="heartbeat" type="Dummy">\
        <lrm_rsc_op id="db_last_0" operation="start" call-id="2" rc-code="0" op-status="0" \
        interval="0" transition-key="1:1:0:e" transition-magic="0:0;1:1:0:e" \
        op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>\
        </lrm_resource></lrm_resources></lrm></node_state></status>""";
    String scenario = SCENARIO.replace("NODE", "n1").replace("<status/>", status);
    Path file = Files.writeString(directory.resolve("s.yaml"), scenario);
    Path page = directory.resolve("replay.html");
    String[] args = {"replay", "--html", page.toString(), file.toString()};
    int exitCode = Main.run(args, new Console(new PrintWriter(out), new PrintWriter(err)));
    assertEquals(ExitCodes.OK, exitCode, err.toString());

    String data = Files.readString(page).split("id=\"timeline\">", 2)[1];
    JsonNode timeline = new ObjectMapper().readTree(data).get("timeline");
    JsonNode periods = timeline.get("runPeriods");
    assertEquals(1, periods.size(), periods.toString());
    assertEquals(0, periods.get(0).get("fromMs").asLong());
    assertEquals(Timeline.ONGOING, periods.get(0).get("toMs").asLong());
  }

  @Test
  void writesJUnitReportWithPassedFailedAndInvalidScenarios() throws Exception {
    Path report = directory.resolve("report.xml");
    Files.writeString(directory.resolve("a.yaml"), SCENARIO.replace("NODE", "n1"));
    Files.writeString(directory.resolve("b.yaml"), SCENARIO.replace("NODE", "[]"));
    Files.writeString(directory.resolve("c.yaml"), "cluster: <cib/>\nsteps: maybe\n");
    String[] args = {"replay", "--junit", report.toString(), directory.toString()};
    int exitCode = Main.run(args, new Console(new PrintWriter(out), new PrintWriter(err)));
    assertEquals(ExitCodes.BAD_INPUT, exitCode);

    Document xml = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile());
    XPath path = XPathFactory.newInstance().newXPath();
    assertEquals(
        "3 1 1", path.evaluate("concat(/*/@tests, ' ', /*/@failures, ' ', /*/@errors)", xml));
    assertEquals("0", path.evaluate("count(//testcase[1]/*)", xml));
    assertTrue(path.evaluate("//testcase[2]/failure/@message", xml).contains("b.yaml:10: step 1"));
    assertTrue(path.evaluate("//testcase[3]/error/@message", xml).contains("c.yaml:2"));
  }

  @Test
  void showsPolicyErrorsInVerdictAndJUnitReport() throws Exception {
    Files.writeString(
        directory.resolve("typo.drl"),
        """
        import io.rulemaker.rules.fact.ClusterNode;
        import io.rulemaker.rules.place.NodeBan;
        rule "typo" when ClusterNode( $n : name )
        then insertLogical( new NodeBan( "bd", $n, "" ) ); end
        """);
    Path report = directory.resolve("report.xml");
    Path file = directory.resolve("s.yaml");
    Files.writeString(file, SCENARIO.replace("NODE", "n1") + "policies: [typo.drl]\n");
    String[] args = {"replay", "-q", "--junit", report.toString(), file.toString()};
    int exitCode = Main.run(args, new Console(new PrintWriter(out), new PrintWriter(err)));
    assertEquals(ExitCodes.OK, exitCode, err.toString());

    Document xml = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile());
    XPath path = XPathFactory.newInstance().newXPath();
    String warning = path.evaluate("//testcase/properties/property[@name='warning']/@value", xml);
    assertTrue(warning.contains("resource 'bd', which does not exist"), warning);
    assertEquals(List.of("warning: " + warning), out.toString().lines().skip(1).toList());
  }

  @Test
  void reportsInvalidScenarioInOneLine() throws IOException {
    Files.writeString(directory.resolve("bad.yaml"), "cluster: <cib/>\nsteps: maybe\n");
    String[] args = {"replay", directory.resolve("bad.yaml").toString()};
    int exitCode = Main.run(args, new Console(new PrintWriter(out), new PrintWriter(err)));
    assertEquals(ExitCodes.BAD_INPUT, exitCode);
    assertEquals(1, err.toString().lines().count(), err.toString());
    assertTrue(err.toString().contains("bad.yaml:2: a step must be a mapping"));
  }

  private int replayPolicy(String rule) throws IOException {
    Files.writeString(
        directory.resolve("p.drl"),
        "import io.rulemaker.rules.demand.*;\nimport io.rulemaker.rules.fact.*;\n" + rule);
    Path file = directory.resolve("s.yaml");
    Files.writeString(file, SCENARIO.replace("NODE", "n1") + "policies: [p.drl]\n");
    String[] args = {"replay", "-q", file.toString()};
    return Main.run(args, new Console(new PrintWriter(out), new PrintWriter(err)));
  }

  @Test
  void exitsWithDocumentedCodeIfPolicyIsInvalid() throws IOException {
    assertEquals(ExitCodes.BAD_CONFIGURATION, replayPolicy("rule \"r\" when Qourum() then end"));
    assertTrue(err.toString().contains("p.drl:3"), err.toString());
  }

  @Test
  void failsIfAClusterWouldRejectThePolicy() throws IOException {
    String rule =
        "rule \"r\" when Quorum() then insertLogical( new QuorumDemand( \"ignore\" ) ); end";
    assertEquals(ExitCodes.PROBLEM_FOUND, replayPolicy(rule));
    assertTrue(out.toString().matches("(?s)FAILED.*@EndangersData.*"), out.toString());
  }

  @Test
  void continuesAfterScenarioWithInvalidPolicy() throws IOException {
    String valid = SCENARIO.replace("NODE", "n1");
    Files.writeString(directory.resolve("a.yaml"), valid + "inline-policies: {p.drl: rule}\n");
    Files.writeString(directory.resolve("b.yaml"), valid);
    Console console = new Console(new PrintWriter(out), new PrintWriter(err));

    int exitCode = Main.run(new String[] {"replay", "-q", directory.toString()}, console);
    assertEquals(ExitCodes.BAD_CONFIGURATION, exitCode);
    assertTrue(err.toString().contains("p.drl:1"), err.toString());
    String expected = "FAILED  .*a.yaml.*\nPASSED  one node.*\n\n1 of 2 scenarios passed\n";
    assertTrue(out.toString().matches(expected), out.toString());

    out.getBuffer().setLength(0);
    Main.run(new String[] {"replay", "--json", directory.toString()}, console);
    JsonNode replays = new ObjectMapper().readTree(out.toString());
    assertEquals(List.of("false", "true"), replays.findValuesAsText("passed"));
    assertTrue(replays.at("/0/error").asText().contains("p.drl:1"), out.toString());
  }
}

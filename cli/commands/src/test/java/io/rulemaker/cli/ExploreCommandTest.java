package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code explore} finds, and that {@code replay} reproduces it. */
class ExploreCommandTest {
  private static final String UNFENCED =
      """
      node 1: n1
      node 2: n2
      primitive web ocf:heartbeat:Dummy op monitor interval=1s
      property stonith-enabled=false
      """;
  private static final String FENCED =
      """
      node 1: n1 attributes lag=0
      node 2: n2 attributes lag=0
      node 3: n3 attributes lag=0
      primitive web ocf:heartbeat:Dummy op monitor interval=1s
      primitive fence stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
      """;
  private static final String IMPORTS =
      """
      package test;
      import io.rulemaker.rules.fact.NodeAttribute;
      import io.rulemaker.rules.fact.NodeUptime;
      import io.rulemaker.rules.place.NodeBan;
      """;

  @TempDir Path directory;
  private String output;
  private String errors;

  private int run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode = Main.run(args, new Console(new PrintWriter(out), new PrintWriter(err)));
    output = out.toString();
    errors = err.toString();
    return exitCode;
  }

  /** Runs {@code explore} with options that are separated by spaces, followed by more arguments. */
  private int explore(String options, String... more) {
    List<String> args = new ArrayList<>(List.of("explore", "--out", directory + "/found"));
    args.addAll(List.of(options.split(" ")));
    args.addAll(List.of(more));
    return run(args.toArray(String[]::new));
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  /** Returns the only failure, after checking that its scenario reproduces it without any input. */
  private JsonNode reproducedFailure() throws IOException {
    JsonNode failures = new ObjectMapper().readTree(output).get("failures");
    assertEquals(1, failures.size(), output);
    return reproduced(failures.get(0));
  }

  private JsonNode reproduced(JsonNode failure) throws IOException {
    for (String input : List.of("c.crm", "p.drl", "s.yaml")) {
      Files.deleteIfExists(directory.resolve(input));
    }
    assertEquals(ExitCodes.PROBLEM_FOUND, run("replay", "--json", failure.get("file").asText()));
    JsonNode replayed = new ObjectMapper().readTree(output).at("/0/failures/0");
    assertEquals(failure.get("expected"), replayed.get("expected"));
    assertEquals(Math.max(1, failure.get("steps").size()), replayed.get("step").asInt());
    return failure;
  }

  @Test
  void shrinksSplitBrainToOnePartition() throws IOException {
    assertEquals(1, explore("--json --runs 4 --without wait -x", file("c.crm", UNFENCED)), errors);
    assertTrue(errors.startsWith("Run 1 of 4 "), errors);
    JsonNode report = new ObjectMapper().readTree(output);
    assertEquals("false 4", report.get("passed") + " " + report.get("runs"));
    JsonNode failure = reproducedFailure();
    assertEquals("no split brain", failure.get("expected").asText());
    assertTrue(failure.get("steps").toString().matches("..cut: n[12].."), failure.toString());
  }

  @Test
  void sameSeedProducesSameRuns() throws IOException {
    String cluster = file("c.crm", UNFENCED);
    explore("--runs 3 --without wait --seed 1 -x", cluster);
    String first = output;
    explore("--runs 3 --without wait --seed 1 -x", cluster);
    assertEquals(first, output);
    explore("--runs 3 --without wait --seed 2 -x", cluster);
    assertNotEquals(first, output.replace("seed 2", "seed 1"));
  }

  @Test
  void reportsNoViolationIfClusterToleratesSingleFaults() throws IOException {
    String cluster = file("c.crm", FENCED);
    assertEquals(
        ExitCodes.OK,
        explore("--runs 4 --without wait -x", cluster, "--invariants", "max-downtime: {web: 1m}"),
        output);
    assertEquals("PASSED  4 runs (40 steps, seed 1, max-down 1)\n", output);
  }

  @Test
  void findsAttributeValueThatPolicyMishandles() throws IOException {
    file("c.crm", FENCED);
    file(
        "p.drl",
        IMPORTS
            + """
            rule "lagging" when NodeAttribute( $node : node, name == "lag", value > 10 )
            then insertLogical( new NodeBan( "web", $node, "lagging" ) ); end
            """);
    String scenario =
        file(
            "s.yaml",
            """
            cluster: c.crm
            policies: p.drl
            invariants: {only-on: {resource: web, attribute: lag, max: 10}}
            """);
    String others = "power-loss,reboot,partition,standby,service-failure,operation-failure,wait";
    assertEquals(1, explore("--json --runs 3 --without " + others, scenario), output + errors);
    String steps = reproducedFailure().get("steps").toString();
    assertTrue(
        steps.matches("..node-attribute: .node: n1, name: lag(, value: unknown)?..."), steps);
  }

  @Test
  void shrinksInitialScenarioStepsToThoseThatCauseViolation() throws IOException {
    String scenario =
        file(
            "s.yaml",
            """
            invariants: {only-on: {resource: web, nodes: [n1, n2]}}
            steps:
              - {wait: 1s, expect: {stopped: web}}
              - move: {resource: web, to: n3}
            cluster: |
            """
                + FENCED.indent(2));
    assertEquals(1, explore("--json", scenario), errors);
    assertEquals(
        "[\"move: {resource: web, to: n3}\"]", reproducedFailure().get("steps").toString());
  }

  @Test
  void reportsEachCauseOfAViolationOnce() throws IOException {
    String cluster = file("c.crm", FENCED + "location home web 10: n1\n");
    String others = "reboot,partition,service-failure,operation-failure,wait";
    String invariant = "only-on: {resource: web, nodes: n1}";
    explore(
        "--json --runs 6 --steps 2 --without " + others + " -x",
        cluster,
        "--invariants",
        invariant);
    JsonNode report = new ObjectMapper().readTree(output);
    assertTrue(report.get("failedRuns").asInt() > 2, output);
    assertEquals(
        List.of("[\"node-lost: n1\"]", "[\"standby: n1\"]"),
        report.get("failures").findValues("steps").stream()
            .map(JsonNode::toString)
            .sorted()
            .toList());
  }

  @Test
  void aimsSimultaneousFaultsAtTheResourcesOfAnInvariant() throws IOException {
    // Of the 21 pairs of nodes, only the loss of n1 and n2 makes a and b share a node.
    String cluster =
        """
        node 1: n1
        node 2: n2
        node 3: n3
        node 4: n4
        node 5: n5
        node 6: n6
        node 7: n7
        property stonith-enabled=false
        primitive a Dummy
        primitive b Dummy
        location a1 a 20: n1
        location a3 a 10: n3
        location b2 b 20: n2
        location b3 b 10: n3
        """;
    String others = "reboot,partition,standby,service-failure,operation-failure,wait";
    explore(
        "--json --runs 4 --steps 1 --max-down 2 --without " + others + " -x",
        file("c.crm", cluster),
        "--invariants",
        "apart: {resources: [a, b]}");
    String steps = reproducedFailure().get("steps").toString();
    assertTrue(steps.matches("..node-lost: .(n1, n2|n2, n1)..."), steps);
  }

  @Test
  void injectsConnectivityLoss() throws IOException {
    String ping =
        """
        primitive gateway ocf:pacemaker:ping params host_list=192.0.2.1 op monitor interval=1s
        clone gateways gateway
        location connected web rule -inf: not_defined pingd or pingd lt 1
        location home web 10: n1
        """;
    String others = "power-loss,reboot,partition,standby,service-failure,operation-failure,wait";
    String invariant = "only-on: {resource: web, nodes: n1}";
    explore(
        "--json --runs 2 --without " + others + " -x",
        file("c.crm", FENCED + ping),
        "--invariants",
        invariant);
    assertEquals(
        "[\"connectivity-lost: {node: n1, resource: gateway}\"]",
        reproducedFailure().get("steps").toString());
  }

  @Test
  void doesNotPassIfAServiceNeedsAnAttributeThatNothingSets() throws IOException {
    String cluster = file("c.crm", FENCED + "location l web rule -inf: not_defined san\n");
    assertEquals(1, explore("--runs 1 --steps 1 -x", cluster), output);
    assertTrue(output.contains("node attribute 'san'") && output.contains("\nUNKNOWN "), output);
  }

  @Test
  void rejectsInvalidArguments() throws IOException {
    String cluster = file("c.crm", FENCED);
    assertRejected(64, "did you mean 'partition'", explore("--without partiton -x", cluster));
    assertRejected(64, "Invalid --runs '0'", explore("--runs 0 -x", cluster));
    assertRejected(64, "use -x for a CIB", explore(cluster));
    assertRejected(64, "only one of a scenario", explore("s.yaml -x", cluster));
    assertRejected(
        65,
        "--invariants:1: unknown resource 'wep' (did you mean 'web'?)",
        explore("-x", cluster, "--invariants", "must-run: wep"));
    assertRejected(
        65,
        "s.yaml:2: node 'n1' is already up",
        explore(file("s.yaml", "cluster: c.crm\nsteps: [node-joined: n1]")));
    assertRejected(74, cluster, run("explore", "-x", cluster, "--out", cluster));
  }

  private void assertRejected(int expected, String problem, int actual) {
    assertEquals(expected, actual, errors);
    assertTrue(errors.contains(problem), errors);
  }

  @Test
  @Tag("long")
  void defaultChecksFindOutageCausedByRollingReboot() throws IOException {
    String policy =
        file(
            "p.drl",
            IMPORTS
                + """
                rule "young" when NodeUptime( $node : node, seconds < 600 )
                    exists NodeUptime( seconds >= 600 )
                then insertLogical( new NodeBan( "web", $node, "young" ) ); end
                """);
    assertEquals(1, explore("--json -x", file("c.crm", FENCED), "--policy", policy), output);
    JsonNode failure = reproduced(new ObjectMapper().readTree(output).at("/failures/0"));
    assertEquals("no needless outage caused by a policy", failure.get("expected").asText());
    assertTrue(failure.get("steps").size() <= 5, failure.toString());
  }
}

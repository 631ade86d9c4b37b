package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.Console;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.compiler.PolicyCompiler;
import io.rulemaker.rules.compiler.PolicyCompilers;
import io.rulemaker.scenarios.replay.ScenarioInput;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.policy.PolicyReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code policy init} and {@code policy test}, and the replacement of policies by name. */
class PolicyProjectTest {
  private static final String BAN =
      """
      import io.rulemaker.rules.fact.ClusterNode;
      import io.rulemaker.rules.place.NodeBan;
      rule "ban" when ClusterNode( $n : name, name == "%s" )
      then insertLogical( new NodeBan( "db", $n, "" ) ); end
      """;

  @TempDir Path directory;

  /** Runs a command, in which {@code @} is the directory, and returns all its output. */
  private String run(int exitCode, String command) {
    StringWriter out = new StringWriter();
    String[] words =
        Stream.of(command.split(" "))
            .map(word -> word.replace("@", directory.toString()))
            .toArray(String[]::new);
    assertEquals(
        exitCode,
        Main.run(words, new Console(new PrintWriter(out), new PrintWriter(out))),
        out::toString);
    return out.toString();
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  @Test
  void newProjectPassesAndIsNotOverwritten() throws IOException {
    run(0, "policy init @");
    assertEquals("3 passed, 0 failed\n", run(0, "policy test --fail-uncovered @"));
    run(0, "replay @");
    write("tests.yaml", "edited");
    run(108, "policy init --from headroom @");
    assertEquals("edited", Files.readString(directory.resolve("tests.yaml")));
    assertFalse(Files.exists(directory.resolve("headroom.drl")));
    run(105, "policy init --from nothing @/other");
  }

  @Test
  void findsAndFiltersTestsInSubdirectories() throws IOException {
    write("policies/home.drl", BAN.formatted("n1"));
    write(
        "tests/unit/a.yml",
        "- {name: banned, given: [ClusterNode: {name: n1}], expect: [NodeBan]}");
    write(
        "tests/b.yaml", "- {name: mistaken, given: [ClusterNode: {name: n2}], expect: [NodeBan]}");
    write(".ci/pipeline.yaml", "steps: [build]");
    assertTrue(run(1, "policy test @").endsWith("1 passed, 1 failed\n"));
    assertEquals("1 passed, 0 failed\n", run(0, "policy test --run ^ban @"));
    run(105, "policy test --run nothing @");
    write("broken.yaml", "steps: [");
    run(65, "policy test --junit @/out.xml @");
    String report = Files.readString(directory.resolve("out.xml"));
    assertTrue(report.contains("tests=\"3\" failures=\"1\" errors=\"1\""), report);
  }

  @ParameterizedTest
  @ValueSource(strings = {"cordon", "no-cascading-restart"})
  void scenarioCoversOnlyRulesThatFire(String policy) throws IOException {
    run(0, "policy init @ --from " + policy);
    Files.delete(directory.resolve("tests.yaml"));
    write("unused/home.drl", BAN.formatted("n1"));
    String output = run(1, "policy test --fail-uncovered @");
    assertTrue(output.matches("(?s)FAILED [^\n]*home.drl: ban.*1 passed, 1 failed\n"), output);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fileReplacesLoadedPolicyOfSameName(boolean disabled) throws Exception {
    Element cib =
        ScenarioInput.cib(
            "cluster",
            "node 1: n1\nnode 2: n2\nproperty stonith-enabled=false\nprimitive db Dummy\n");
    PolicySource loaded = new PolicySource("home.drl", BAN.formatted("n1"));
    ConfiguredPolicies.put(cib.child("configuration"), loaded);
    if (disabled) {
      PolicyRecord.NONE
          .decided(
              List.of(), new PolicyReport(Map.of("home.drl", "run:db:n1"), List.of(), List.of()))
          .with(new DisabledPolicy("home.drl", loaded.digest(), false, "it failed"))
          .writeTo(cib);
    }
    write("cluster.xml", CibWriter.write(cib));
    write("home.drl", BAN.formatted("n2"));
    String output = run(0, "simulate --run -x @/cluster.xml --policy @/home.drl");
    assertTrue(output.matches("(?s).*Start +db +\\( +n1 .*"), output);

    String steps = "cluster: cluster.xml\nsteps: [{%s, expect: {running: {db: n1}}}]\n";
    write("s.yaml", steps.formatted("configure: cluster.xml"));
    run(1, "replay @");
    run(0, "replay --policy @/home.drl @");
    write("s.yaml", steps.formatted("wait: 1s") + "policies: [home.drl]");
    run(0, "replay @");
    if (!disabled) {
      write("s.yaml", steps.formatted("policies: home.drl"));
      run(0, "replay @");
    }
  }

  @Test
  void followsEachSymbolicLinkOnce() throws IOException {
    write("shared/home.drl", BAN.formatted("n1"));
    write("shared/a.yaml", "- {name: banned, given: [ClusterNode: {name: n1}], expect: [NodeBan]}");
    Path project = Files.createDirectory(directory.resolve("project"));
    Files.createSymbolicLink(project.resolve("shared"), directory.resolve("shared"));
    Files.createSymbolicLink(project.resolve("loop"), project);

    assertEquals("1 passed, 0 failed\n", run(0, "policy test @/project"));
  }

  @Test
  void writesNothingIfFileIsInPlaceOfDirectory() throws IOException {
    write("schemas", "");

    assertTrue(run(74, "policy init @").contains("is not a directory"));
    assertFalse(Files.exists(directory.resolve("cordon.drl")));
  }

  @Test
  void rejectsTwoPoliciesOfOneName() throws IOException {
    write("a/home.drl", BAN.formatted("n1"));
    write("b/home.drl", BAN.formatted("n2"));
    assertTrue(run(78, "policy check @/a @/b").contains("has the same name"));
  }

  @Test
  void reportsUnrelatedFilesAndUnselectedTestsAsSkipped() throws IOException {
    run(0, "policy init @");
    write("playbook.yml", "- {name: deploy, hosts: all, tasks: []}");
    assertTrue(
        run(0, "policy test --run stays --junit @/new/out.xml @").contains("1 passed, 0 failed"));
    String report = Files.readString(directory.resolve("new/out.xml"));
    assertTrue(report.contains("tests=\"4\" failures=\"0\" errors=\"0\" skipped=\"3\""), report);
  }

  @Test
  void explainsInvalidFilter() {
    assertTrue(run(64, "policy test --run ( @").contains("Invalid regular expression '('"));
  }

  @Test
  void compilesAllPoliciesInOneCall() throws IOException {
    for (String node : List.of("n1", "n2")) {
      write(node + "/home.drl", BAN.formatted(node));
      write(
          "project/" + node + ".yaml",
          """
          cluster: "node 1: n1\\nnode 2: n2\\nproperty stonith-enabled=false\\nprimitive db Dummy"
          policies: [../%s]
          steps: [wait: 1s]
          """
              .formatted(node));
    }
    PolicyCompiler usual = PolicyCompilers.current();
    List<Integer> batches = new ArrayList<>();
    PolicyCompilers.use(
        texts -> {
          batches.add(texts.size());
          return usual.compile(texts);
        });
    try {
      run(0, "policy test @/project");
    } finally {
      PolicyCompilers.use(usual);
    }
    assertEquals(List.of(2), batches);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      78 | kind == ResourceKind.GROUP, agent == "ocf:heartbeat:Dummy"
      78 | agent.endsWith(":Dummy"), kind != ResourceKind.PRIMITIVE
      78 | kind in (ResourceKind.CLONE, ResourceKind.BUNDLE), $a : agent
      0  | kind != ResourceKind.GROUP, agent == "ocf:heartbeat:Dummy"
      0  | kind == ResourceKind.GROUP, agent == ""
      """)
  void rejectsAgentOfCollectiveResource(int exitCode, String constraints) throws IOException {
    write(
        "a.drl",
        BAN.formatted("n1")
            .replace("ClusterNode;", "*;")
            .replace("when", "when ConfiguredResource(" + constraints + ")"));
    assertEquals(exitCode != 0, run(exitCode, "policy check @/a.drl").contains("always empty"));
  }
}

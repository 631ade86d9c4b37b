package io.rulemaker.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.StepAction.BreakService;
import io.rulemaker.scenarios.StepAction.LoseNodes;
import io.rulemaker.scenarios.StepAction.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests parsing of scenario files and the error messages for invalid ones. */
class ScenarioReaderTest {
  private static final String HEAD = "cluster: <cib/>\n";

  @TempDir Path directory;

  private Scenario read(String text) throws ScenarioException, IOException {
    return ScenarioReader.read(Files.writeString(directory.resolve("s.yaml"), text));
  }

  /** Returns the error message with the directory removed. */
  private String refused(String text) {
    String message = assertThrows(ScenarioException.class, () -> read(text)).getMessage();
    assertEquals(1, message.lines().count(), message);
    return message.replace(directory + "/", "");
  }

  @Test
  void parsesStepsWithLineNumbers() throws ScenarioException, IOException {
    Scenario scenario =
        read(
            """
            title: a test
            cluster: <cib/>
            quorum: {two-node: true}
            timing: {loss: 10s}
            steps:
              - step: first
                node-lost: [a, b]
                wait: 2min
                expect:
                  running: {db: [c, d], web: c}
                  stopped: mail
                  fenced: []
              - service-fails: {resource: db, rc: 1}
            """);
    assertEquals("a test", scenario.title());
    assertTrue(scenario.quorum().twoNode());
    assertEquals(10_000, scenario.timing().lossMs());
    Scenario.Step first = scenario.steps().get(0);
    assertEquals(List.of(new LoseNodes(List.of("a", "b")), new Wait(120_000)), first.actions());
    assertEquals(
        List.of(
            new Expectation.Running(10, "db", Set.of("c", "d")),
            new Expectation.Running(10, "web", Set.of("c")),
            new Expectation.Running(11, "mail", Set.of()),
            new Expectation.Fenced(12, Set.of())),
        first.expected());
    assertEquals(13, scenario.steps().get(1).line());
    assertEquals(List.of(new BreakService("db", null, 1)), scenario.steps().get(1).actions());
  }

  @Test
  void preservesLiteralValuesAndActionOrder() throws ScenarioException, IOException {
    String step = "  - {wait: 1, property: {a: on, b: 1.10, c: 007, d: }, expect: {fenced: }}\n";
    Scenario.Step read = read(HEAD + "steps:\n" + step).steps().get(0);
    Map<String, String> properties = Map.of("a", "on", "b", "1.10", "c", "007", "d", "");
    assertEquals(List.of(new Wait(1000), new StepAction.SetProperties(properties)), read.actions());
    assertEquals(List.of(new Expectation.Fenced(3, Set.of())), read.expected());
  }

  /** Each step starts on line 3; {@code @} stands for a line break within the step. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node-lots: a | 3: unknown key 'node-lots' (did you mean 'node-lost'?); expected one of: a
          wait: soon | 3: 'wait' must be a duration such as 30s or 5min, but is 'soon'
          wait: | 3: 'wait' must be a duration
          wait: 1s@wait: 2s | 4: duplicate key 'wait'; remove one
          step: nothing | 3: the step has no action and no expectation
          standby | 3: a step must be a mapping
          standby: | 3: 'standby': 'node' is required
          standby: {a: b} | 3: 'standby' must be a single value
          standby: [a, ~] | 3: 'standby': a name in the list is empty
          slow: a | 3: 'slow' must be a mapping
          ban: {node: a} | 3: 'ban': 'resource' is required
          ban:@  resuorce: a@  node: b | 4: unknown key 'resuorce' (did you mean 'resource'?)
          service-fails:@  resource: a@  rc: 1.5 | 5: 'rc' must be an integer, but is '1.5'
          service-fails: {resource: a, rc: 9999999999} | 3: Numeric value (9999999999) out of range
          operation-fails: {resource: a, operation: dance} | 3: 'operation-fails': unknown operation
          operation-hangs: {resource: a, operation: stop, rc: 1} | 3: unknown key 'rc'
          expect:@  nodes: {a: down} | 4: unknown node state 'down'; expected one of: maintenance,
          expect:@  runing: {a: b}@  stopped: c | 4: unknown key 'runing' (did you mean 'running'?)
          expect:@  running: a | 4: 'running' must be a mapping
          expect:@  nothing-moved: | 4: 'nothing-moved' must be true or false
          """)
  void reportsInvalidStepWithItsLine(String step, String expected) {
    String message = refused(HEAD + "steps:\n  - " + step.replace("@", "\n    ") + "\n");
    assertTrue(message.startsWith("s.yaml:" + expected), message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          steps: [] | 1: 'cluster' is required
          cluster: <cib/> | 1: 'steps' is required
          cluster: <cib/>@stpes: [] | 2: unknown key 'stpes' (did you mean 'steps'?)
          cluster: <cib/>@steps:@  - | 3: 'steps' has an empty value
          title: x@cluster: no.xml | 2: cannot read 'no.xml'; specify a path relative to
          cluster: <cib/>@steps: [wait: 1s]@---@steps: [] | 4: the file has a second document
          @ | 1: the file is empty
          - a@- b | 1: the document must be a mapping
          """)
  void reportsInvalidDocument(String text, String expected) {
    String message = refused(text.replace('@', '\n'));
    assertTrue(message.startsWith("s.yaml:" + expected), message);
  }

  @Test
  void reportsLineOfYamlSyntaxError() {
    String message = refused("cluster: x\nsteps: [\n  - {a: b\n");
    assertTrue(message.matches("s\\.yaml:\\d+: invalid YAML: .*"), message);
  }

  @Test
  void reportsMissingScenarioFile() {
    Path none = directory.resolve("none.yaml");
    assertEquals(
        none + ": no such file; check the path",
        assertThrows(ScenarioException.class, () -> ScenarioReader.read(none)).getMessage());
  }
}

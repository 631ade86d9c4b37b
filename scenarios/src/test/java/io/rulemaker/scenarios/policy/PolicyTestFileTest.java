package io.rulemaker.scenarios.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.yaml.YamlException;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scenarios.policy.PolicyTestFile.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTestFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gvien: []                          | unknown key 'gvien' (did you mean 'given'?)
          never: []                          | duplicate key 'never'
          given: [Sunshine: {}]              | unknown record 'Sunshine'
          given: [ClusterNode]               | expected one 'Record: {component: value}'
          given: [ClusterNode: {onlin: yes}] | unknown component 'onlin' (did you mean 'online'?)
          given: [ClusterNode: {online: x}]  | invalid value 'x' for 'online' of ClusterNode
          given: [NodeLost: n1]              | 'NodeLost' must be a mapping of its components
          expect: [FencingHold: n9]          | 'FencingHold' must be a mapping of its components
          expect: [FencingHold: [node: n9]]  | 'FencingHold' must be a mapping of its components
          time: noon                         | invalid time 'noon'
          given: [NodeLost: {ago: soon}]     | invalid value 'soon' for 'ago'
          given: [NodeLost: {ago: 200h}]     | invalid value '200h' for 'ago'
          """)
  void reportsInvalidCaseWithItsLine(String line, String expected) throws IOException {
    assertRejectedAtSecondLine("- never: [FencingHold]\n  " + line + "\n", expected);
  }

  @Test
  void rejectsInputFactAsForbiddenConclusion() throws IOException {
    assertRejectedAtSecondLine(
        "- name: stays stopped\n  never: [Running]\n", "'Running' is an input fact");
  }

  private void assertRejectedAtSecondLine(String text, String expected) throws IOException {
    Path file = Files.writeString(directory.resolve("tests.yaml"), text);
    String message =
        assertThrows(YamlException.class, () -> PolicyTestFile.read(file).run(PolicySet.builtIn()))
            .getMessage();
    assertTrue(message.startsWith(file + ":2: " + expected), message);
  }

  @Test
  void evaluatesTimeWindowsAtTimeOfTestCase() throws Exception {
    String policy =
        PolicyReplay.rule(
            "DecisionTime( hour == 22, weekday == 1 ) NodeLost( $n : node ) over window:time( 2m )",
            "FencingHold( $n )");
    Path file =
        Files.writeString(
            directory.resolve("tests.yaml"),
            """
            - time: 2026-01-05T22:30:00+01:00
              given: [NodeLost: {node: n1, ago: 119s}]
              expect: [FencingHold: {node: n1}]
            - time: 2026-01-05T22:30:00+01:00
              given: [NodeLost: {node: n1, ago: 2m}]
              never: [FencingHold]
            """);
    PolicySet policies = PolicySet.of(List.of(new PolicySource("grace.drl", policy)));
    assertEquals(
        List.of(List.of(), List.of()),
        PolicyTestFile.read(file).run(policies).stream().map(Outcome::failures).toList());
  }
}

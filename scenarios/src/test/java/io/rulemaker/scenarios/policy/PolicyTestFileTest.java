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
          expect: [NodeBan: {nod: n1}]       | unknown component 'nod' (did you mean 'node'?)
          expect: [LocationScore: {role: x}] | invalid value 'x' for 'role' of LocationScore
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
        assertThrows(YamlException.class, () -> new PolicyTestFile(file).run(PolicySet.builtIn()))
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
        new PolicyTestFile(file).run(policies).stream().map(Outcome::failures).toList());
  }

  private List<Integer> failureCounts(String policy, String cases) throws Exception {
    Path file = Files.writeString(directory.resolve("tests.yaml"), cases);
    PolicySet policies = PolicySet.of(List.of(new PolicySource("site.drl", policy)));
    return new PolicyTestFile(file)
        .run(policies).stream().map(outcome -> outcome.failures().size()).toList();
  }

  @Test
  void forbidsOnlyConclusionsWithTheListedValues() throws Exception {
    String policy =
        PolicyReplay.rule("ClusterNode( $n : name )", "LocationScore( \"web\", $n, 5, \"\" )");
    String cases =
        """
        - given: [ClusterNode: {name: n1}, NodeAttribute: {node: n2}]
          never: [LocationScore: {node: n2}, LocationScore: {node: n1, score: 6}]
        - given: [ClusterNode: {name: n1}]
          never: [LocationScore: {node: n1}, LocationScore: {score: 5}, LocationScore]
        """;
    assertEquals(List.of(0, 3), failureCounts(policy, cases));
  }

  @Test
  void findsGivenFactsUnderTheNamesOfTheirClone() throws Exception {
    String policy =
        PolicyReplay.rule(
            """
            Running( resource == "db-clone", $n : node, role == ResourceRole.STARTED )
            FailCount( resource == "db", count == 2 )
            ResourceMeta( resource == "db", name == "tier" )
            OperationFailed( resource == "db-clone", timedOut )
            accumulate( Running(); $all : count(); $all == 1 )
            """,
            "NodeBan( \"web\", \"\", $n )");
    String cases =
        """
        - given:
            - ConfiguredResource: {id: "db:0", parent: db-clone}
            - ResourceMeta: {resource: db-clone, name: tier, value: 1}
            - Running: {resource: "db:0", node: n1}
            - FailCount: {resource: "db:0", node: n1, count: 2}
            - OperationFailed: {resource: db, node: n1, timedOut: true}
          expect: [NodeBan: {node: n2, source: n1}]
        """;
    assertEquals(List.of(0), failureCounts(policy, cases));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "LocationScore: {resource: wbe} | 1",
        "LocationScore: {node: n11} | 1",
        "NodeBan: {resource: n1} | 1",
        "QuorumDemand: {policy: freez} | 1",
        "NodeBan: {resource: web, node: n1} | 0",
        "NodeBan: {resource: web-ip} | 0"
      })
  void failsIfForbiddenNameCannotExist(String never, int failures) throws Exception {
    String policy =
        PolicyReplay.rule(
            "ClusterNode( $n : name )", "LocationScore( \"web\", $n, 5, $n + \"-ip\" )");
    assertEquals(
        List.of(failures),
        failureCounts(policy, "- given: [ClusterNode: {name: n1}]\n  never: [" + never + "]\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"slow\" | slwo | 1",
        "\"slow\" | slow | 0",
        "\"slow disk\" | disk slow | 1",
        "$n + \" is slow for \" + 5 + \"s\" | n1 is slwo for 5s | 1",
        "$n + \" is slow for \" + 5 + \"s\" | n1 is slow for 6s | 0"
      })
  void failsIfForbiddenSourceCannotExist(String source, String never, int failures)
      throws Exception {
    String policy =
        PolicyReplay.rule(
            "ClusterNode( $n : name, online )", "LocationScore( \"web\", $n, 5, " + source + " )");
    String cases = "- given: [ClusterNode: {name: n1}]\n  never: [LocationScore: {source: %s}]\n";
    assertEquals(List.of(failures), failureCounts(policy, cases.formatted(never)));
  }
}

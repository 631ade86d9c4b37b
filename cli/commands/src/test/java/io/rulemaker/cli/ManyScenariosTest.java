package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests repeated steps, and commands that replay many scenarios at once. */
class ManyScenariosTest extends CommandInDirectory {
  private static final String CLUSTER =
      """
      cluster: |
        node n1
        node n2
        primitive a Dummy op monitor interval=10s
        primitive b Dummy op monitor interval=10s
        primitive power stonith:fence_dummy params pcmk_host_list="n1 n2"
      steps:
      """;

  @Test
  void repeatedStepsEqualTheStepsWrittenOut() throws IOException {
    String repeated =
        """
        - for-each: node
          steps:
            - standby: $node
              expect: {nodes: {$node: standby}}
            - online: $node
        - for-each: {resource: all, node: [n2]}
          step: $resource goes to $node
          move: {resource: $resource, to: $node}
        """;
    String written =
        """
        - {standby: n1, expect: {nodes: {n1: standby}}}
        - online: n1
        - {standby: n2, expect: {nodes: {n2: standby}}}
        - online: n2
        - {step: a goes to n2, move: {resource: a, to: n2}}
        - {step: b goes to n2, move: {resource: b, to: n2}}
        """;
    assertEquals(
        run(0, "replay", write("s.yaml", CLUSTER + written)),
        run(0, "replay", write("s.yaml", CLUSTER + repeated)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{for-each: host, standby: $node}|must be 'node', 'resource'",
        "{for-each: {node: []}, standby: $node}|selects no node",
        "{for-each: resource, standby: $node}|unknown variable '$node'",
        "{for-each: node, wait: 1s, steps: [wait: 1s]}|beside 'steps'",
        "{for-each: node, stanby: $node}|did you mean 'standby'"
      })
  void invalidRepetitionIsRejectedWithItsLine(String step, String cause) throws IOException {
    run(65, "replay", write("s.yaml", CLUSTER + "- {for-each: node, wait: 1s}\n- " + step));
    assertMentions("s.yaml:9: ", cause);
  }

  @Test
  void resultsKeepTheirOrderAndProgressIsShown() throws IOException {
    List<String> expected = new ArrayList<>();
    for (int i = 10; i < 30; i++) {
      String step = i == 10 ? "- {for-each: node, node-reboots: $node}" : "- wait: 1s";
      write(i + ".yaml", "title: s" + i + "\n" + CLUSTER + step);
      expected.add("s" + i);
    }
    run(0, "replay", "-q", directory.toString());
    assertEquals(
        expected,
        output
            .lines()
            .filter(line -> line.startsWith("PASSED"))
            .map(line -> line.split(" +")[1])
            .toList());
    assertMentions("Finished 10 of 20 files");
  }
}

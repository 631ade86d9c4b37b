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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code policy trace} explains rules that do not fire. */
class PolicyTraceTest {
  private static final String CLUSTER =
      """
      node 1: n1 attributes rack=a lag=3
      node 2: n2 attributes rack=b lag=30
      primitive db ocf:heartbeat:Dummy meta tier=gold
      property stonith-enabled=false
      """;

  private static final String POLICY =
      """
      package site;

      import io.rulemaker.rules.event.*;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;

      rule "avoid lag"
      when
          ResourceMeta( $id : resource, name == "tier" )
          NodeAttribute( $node : node, name == "lag", value > 10 )
      then
          insertLogical( new NodeBan( $id, $node, "lag" ) );
      end

      rule "rack c"
      when
          ClusterNode( $node : name )
          not NodeLost( node == $node ) over window:time( 5m )
          accumulate( FailCount( node == $node, $c : count ); $sum : sum( $c ); $sum < 3 )
          NodeAttribute( node == $node, name == "rack", value == "c" )
      then
          insertLogical( new NodeBan( "db", $node, "rack" ) );
      end
      """;

  @TempDir Path directory;

  private String trace(String... arguments) throws IOException {
    Path cluster = Files.writeString(directory.resolve("cluster.crm"), CLUSTER);
    Path policy = Files.writeString(directory.resolve("site.drl"), POLICY);
    List<String> command = new ArrayList<>(List.of("policy", "trace", "-x", cluster.toString()));
    command.addAll(List.of("--policy", policy.toString()));
    command.addAll(List.of(arguments));
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    assertEquals(
        0, Main.run(command.toArray(String[]::new), new Console(both, both)), output::toString);
    return output.toString();
  }

  @Test
  void showsFirstUnmetConditionWithVariableBindings() throws IOException {
    String trace = trace();
    String expected =
        """
          rack c
            not met, line 20: NodeAttribute( node == $node, name == "rack", value == "c" )
              for $node=n1
              for $node=n2
        """;
    assertTrue(trace.contains(expected), trace);
    assertTrue(trace.contains("  avoid lag\n    NodeBan[resource=db, node=n2"), trace);
  }

  @Test
  void explainsWhyRuleFiresForOneNodeButNotAnother() throws IOException {
    String trace = trace("n1");
    String expected =
        """
          avoid lag
            not met, line 10: NodeAttribute( $node : node, name == "lag", value > 10 )
              for $id=db $node=n1
        """;
    assertTrue(trace.contains(expected), trace);
  }

  @Test
  void jsonGroupsConclusionsAndUnmetConditionsByFileAndRule() throws IOException {
    JsonNode trace = new ObjectMapper().readTree(trace("--json"));
    String file = directory.resolve("site.drl").toString();
    String ban = trace.path("conclusions").path(file).at("/avoid lag/0").asText();
    assertTrue(ban.startsWith("NodeBan[resource=db, node=n2"), trace::toString);
    String reason = trace.path("unmet").path(file).at("/rack c/0").asText();
    assertTrue(reason.startsWith("not met, line 20"), trace::toString);
  }

  @Test
  void jsonListsTheTimingsOfMatchingRules() throws IOException {
    JsonNode timings = new ObjectMapper().readTree(trace("--time", "--json", "avoid lag"));
    assertEquals(List.of("avoid lag"), timings.path("rules").findValuesAsText("rule"));
    assertTrue(timings.path("totalNanos").isIntegralNumber(), timings::toString);
  }

  @Test
  void factsOptionListsFactsEvenIfNoRuleMatchesThem() throws IOException {
    String facts = trace("--facts", "n1");
    assertTrue(facts.contains("NodeAttribute[node=n1, name=rack, value=a]\n"), facts);
    assertFalse(facts.contains("value=b"), facts);
    assertTrue(trace("--facts").contains("ClusterOption[name=stonith-enabled, value=false]"));
  }
}

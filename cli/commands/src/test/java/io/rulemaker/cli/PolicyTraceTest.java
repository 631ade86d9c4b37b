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
      primitive web ocf:heartbeat:Dummy
      order db-first Mandatory: db web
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

  private static final String ORDER_OVERRIDE =
      """
      package io.rulemaker.policies.order;

      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.order.*;

      declare Gold id : String @key end

      rule "gold" when ResourceMeta( $id : resource, name == "tier", value == "gold" )
      then insertLogical( new Gold( $id ) ); end

      rule "silver is optional"
      when
          OrderSetting( kind == "Mandatory" )
          Subject( $id : resource )
          ResourceMeta( resource == $id, name == "tier", value == "silver" )
      then
          insertLogical( new OrderStrictness( Strictness.OPTIONAL ) );
      end

      rule "any other ordering is mandatory"
      when
          OrderSetting( kind == "Mandatory" )
          Subject( $id : resource )
          Gold( id == $id )
      then
          insertLogical( new OrderStrictness( Strictness.MANDATORY ) );
      end
      """;

  private static final String PLACE_OVERRIDE =
      """
      package io.rulemaker.policies.place;

      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;

      rule "a resource active in one place prefers to stay there"
      when
          ConfiguredResource( $id : id, id == "db" )
          Running( resource == $id, $node : node )
      then
          insertLogical( new Stickiness( $id, $node, 7, "stickiness" ) );
      end
      """;

  @TempDir Path directory;

  private String trace(String... arguments) throws IOException {
    return traceOf(POLICY, arguments);
  }

  private String traceOf(String rules, String... arguments) throws IOException {
    Path cluster = Files.writeString(directory.resolve("cluster.crm"), CLUSTER);
    Path policy = Files.writeString(directory.resolve("site.drl"), rules);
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
              for $node=n1 $sum=0
              for $node=n2 $sum=0
        """;
    assertTrue(trace.contains(expected), trace);
    assertTrue(trace.contains("  avoid lag\n    NodeBan( resource=db, node=n2"), trace);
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
  void listsCustomRulesBeforeBuiltInRules() throws IOException {
    List<String> headings = trace().lines().filter(line -> !line.startsWith(" ")).toList();
    String file = directory.resolve("site.drl").toString();
    assertEquals(List.of(file, file + ": rules without a conclusion"), headings.subList(0, 2));
  }

  @Test
  void omitsFieldsThatAreNotSet() throws IOException {
    String trace =
        traceOf(POLICY.replace("NodeBan( $id, $node, ", "LocationScore( $id, $node, -5, "));
    assertTrue(trace.contains("source=lag )"), trace);
    assertFalse(trace.contains("=null") || trace.contains("2147483647"), trace);
  }

  @Test
  void jsonGroupsConclusionsAndUnmetConditionsByFileAndRule() throws IOException {
    JsonNode trace = new ObjectMapper().readTree(trace("--json"));
    String file = directory.resolve("site.drl").toString();
    String ban = trace.path("conclusions").path(file).at("/avoid lag/0").asText();
    assertTrue(ban.startsWith("NodeBan( resource=db, node=n2"), trace::toString);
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
  void showsUnmetConditionOfOrderingOverride() throws IOException {
    String trace = traceOf(ORDER_OVERRIDE);
    String expected =
        """
        site.drl: rules without a conclusion
          silver is optional
            not met, line 15: ResourceMeta( resource == $id, name == "tier", value == "silver" )
              for $id=db
        """;
    assertTrue(trace.contains(expected), trace);
    assertTrue(trace.contains("  gold\n    Gold( id=db )"), trace);

    String aboutDb = traceOf(ORDER_OVERRIDE, "db");
    assertTrue(
        aboutDb.contains("mandatory\n    all conditions are met, but no conclusion mentions 'db',"),
        aboutDb);
  }

  @Test
  void showsUnmetQueryCallWithSeveralArguments() throws IOException {
    String trace =
        traceOf(
            """
            import io.rulemaker.rules.fact.*;
            import io.rulemaker.rules.place.NodeBan;
            query has( String n, String v ) NodeAttribute( node == n, value == v ) end
            rule "r" when ClusterNode( $n : name ) has( $n, "nothing"; )
            then insertLogical( new NodeBan( "db", $n, "" ) ); end
            """);
    assertTrue(trace.contains("not met, line 4: has( $n, \"nothing\"; )"), trace);
  }

  @Test
  void showsUnmetConditionOfPlacementOverride() throws IOException {
    String trace = traceOf(PLACE_OVERRIDE);
    String expected =
        """
          a resource active in one place prefers to stay there
            not met, line 9: Running( resource == $id, ... )
              for $id=db
        """;
    assertTrue(trace.contains(expected), trace);
  }

  @Test
  void unmetConstraintOfAccumulateIsShownWithItsResults() throws IOException {
    String trace = traceOf(POLICY.replace("$sum < 3", "$sum > 3"));
    assertTrue(trace.contains("$sum > 3 )\n      for $node=n1 $sum=0\n"), trace);
  }

  @Test
  void factsOptionListsFactsEvenIfNoRuleMatchesThem() throws IOException {
    String facts = trace("--facts", "n1");
    assertTrue(facts.contains("NodeAttribute( node=n1, name=rack, value=a )\n"), facts);
    assertFalse(facts.contains("value=b"), facts);
    assertTrue(trace("--facts").contains("ClusterOption( name=stonith-enabled, value=false )"));
  }

  private String traceScenario(int exitCode, String... arguments) throws IOException {
    Files.writeString(directory.resolve("cluster.crm"), CLUSTER);
    Files.writeString(directory.resolve("site.drl"), POLICY);
    Path scenario =
        Files.writeString(
            directory.resolve("s.yaml"),
            """
            cluster: cluster.crm
            policies: site.drl
            steps:
              - node-attribute: {node: n2, name: rack, value: c}
              - node-lost: n2
              - wait: 6m
            """);
    List<String> command =
        new ArrayList<>(List.of("policy", "trace", "--scenario", scenario.toString()));
    command.addAll(List.of(arguments));
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    assertEquals(
        exitCode,
        Main.run(command.toArray(String[]::new), new Console(both, both)),
        output::toString);
    return output.toString();
  }

  @Test
  void tracesAScenarioWithTheEventsAndTimeOfAStep() throws IOException {
    String fired = "  rack c\n    NodeBan( resource=db, node=n2";
    String lost = traceScenario(0, "--step", "2", "n2");
    assertTrue(lost.contains("not met, line 18: not NodeLost"), lost);
    String last = traceScenario(0, "n2");
    assertTrue(last.contains(fired), last);
  }

  @Test
  void tracesTheInputOfOneDecisionOfAScenario() throws IOException {
    assertEquals("", traceScenario(0, "--facts", "--decision", "1", "Running("));
    assertTrue(traceScenario(0, "--facts", "--decision", "2", "Running(").contains("resource=db"));
  }

  @Test
  void rejectsAMomentThatTheScenarioDoesNotHave() throws IOException {
    assertTrue(traceScenario(64, "--step", "4").contains("does not complete step 4"));
    assertTrue(traceScenario(64, "--step", "1", "--decision", "1").contains("not both"));
  }

  @Test
  void showsHowLongRuleStillWaitsForItsCondition() throws IOException {
    String trace =
        traceOf(
            """
            rule lagging when NodeAttribute( $n : node, name == "lag", value > 10 )
            then insertLogical( new TimedCondition( "lag", $n ) ); end
            rule avoid when ConditionAge( name == "lag", $n : subject, seconds >= 5 * 60 )
            then insertLogical( new NodeBan( "db", $n, "lag" ) ); end
            """);

    assertTrue(trace.contains("'lag' of n2 has held for 0 s"), trace);
    assertTrue(trace.contains("300 s remain until rule \"avoid\""), trace);
  }
}

package io.rulemaker.rules.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.check.PolicySummary.Conclusion;
import io.rulemaker.rules.check.PolicySummary.Rule;
import io.rulemaker.rules.event.NodeFenced;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.Running;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that summaries follow facts through declared types, queries, parents and functions. */
class PolicySummaryTest {
  private static final String BAN = " then insertLogical( new NodeBan( $r, $n, \"x\" ) ); end ";

  private static PolicySummary summary(String text) {
    CheckedPolicy policy = Policies.check(text);
    assertEquals(List.of(), policy.problems());
    return policy.summary();
  }

  private static Rule lastRule(String text) {
    List<Rule> rules = summary(text).rules();
    return rules.get(rules.size() - 1);
  }

  @Test
  void ruleIsPlacementDependentOnlyIfItMatchesOtherResources() {
    assertFalse(
        lastRule("rule r when Running( $r : resource, $n : node )" + BAN).placementDependent());
    String other = "rule r when ConfiguredResource( $r : id ) Running( resource != $r, $n : node )";
    assertTrue(lastRule(other + BAN).placementDependent());
    assertFalse(lastRule(other.replace("!=", "==") + BAN).placementDependent());
  }

  @Test
  void ruleIsInstanceDependentOnlyIfItMatchesItsResourceOnOtherNodes() {
    String own = "rule r when ClusterNode( $n : name ) Running( $r : resource, node != $n )";
    assertTrue(lastRule(own + BAN).instanceDependent());
    assertFalse(lastRule(own.replace("!=", "==") + BAN).instanceDependent());
  }

  @Test
  void optionKeepsTheArgumentsOfItsConclusion() {
    Rule rule =
        lastRule(
            "rule r when Running( $r : resource, $n : node ) then insertLogical( new"
                + " LocationScore( $r, $n, 5, \"x\" ).withRole( RoleFilter.PROMOTED ) ); end");
    assertFalse(rule.placementDependent());
    assertEquals("5", rule.conclusions().get(0).constants().get("score"));
    assertEquals("PROMOTED", rule.conclusions().get(0).constants().get("role"));
  }

  @Test
  void overrideMayUseTheFormerNameOfOnFailSetting() {
    String text =
        "package io.rulemaker.policies.observe; import io.rulemaker.rules.observe.*; rule r when"
            + " FailedOperation( launched ) then insertLogical( new FailureReaction( \"stop\" ) );"
            + " end";
    assertTrue(lastRule(text).matches().contains("OnFailSetting"));
  }

  @Test
  void detectsIndirectDependenceOnPlacement() {
    for (String text :
        List.of(
            """
            declare Busy node : String end
            declare Full node : String end
            rule a when %s( $n : node ) then insertLogical( new Busy( $n ) ); end
            rule b when Busy( $n : node ) then insertLogical( new Full( $n ) ); end
            rule r when ConfiguredResource( $r : id ) Full( $n : node )""",
            """
            query busy( String n ) %s( n := node ) end
            query full( String n ) busy( n; ) end
            rule r when ConfiguredResource( $r : id ) full( $n; )""",
            """
            rule a enabled false when %s( $n : node ) then end
            rule r extends a when ConfiguredResource( $r : id )""")) {
      assertTrue(lastRule(text.formatted("Running") + BAN).placementDependent(), text);
      assertTrue(lastRule(text.formatted("NodeCapacity") + BAN).placementDependent(), text);
      assertFalse(lastRule(text.formatted("NodeUptime") + BAN).placementDependent(), text);
      assertTrue(summary(text.formatted("Running") + BAN).matches(Running.class), text);
    }
  }

  @Test
  void detectsDependenceOnStatusThroughModifiedFact() {
    String text =
        """
        declare Limit value : int end
        rule a when then insert( new Limit( 3 ) ); end
        rule b when %s() $limit : Limit( value == 3 ) then modify( $limit ) { setValue( 1 ) } end
        rule r when Limit( $v : value ) then insertLogical( new FailureLimit( "db", $v ) ); end
        """;
    assertTrue(summary(text.formatted("FailCount")).needsStatusPass());
    assertFalse(summary(text.formatted("ClusterOption")).needsStatusPass());
  }

  @Test
  void patternOnSupertypeMatchesEachSubtype() {
    PolicySummary summary = summary("rule r when ClusterEvent() then end");
    assertTrue(summary.matches(NodeFenced.class));
    assertFalse(summary.matches(FailCount.class));
  }

  @Test
  void recordsConstantsOnlyForLiteralConstructorArguments() {
    Rule rule =
        lastRule(
            """
            function QuorumDemand risky() { return new QuorumDemand( "ignore" ); }
            rule r @EndangersData when FailCount( $r : resource, node in ( "a", "b" ) ) then
              insertLogical( new OnFailDemand( $r, "stop", "ignore" ) );
              insertLogical( risky() );
              insertLogical( $r.isEmpty() ? new QuorumDemand( "stop" ) : new QuorumDemand( "ig" + "nore" ) );
            end
            """);
    assertEquals(
        List.of(
            new Conclusion(
                "OnFailDemand",
                3,
                Map.of("operation", "stop", "onFail", "ignore"),
                /* computed= */ false,
                /* logical= */ true),
            new Conclusion("QuorumDemand", 4, Map.of(), /* computed= */ true, /* logical= */ true),
            new Conclusion(
                "QuorumDemand",
                5,
                Map.of("policy", "stop"),
                /* computed= */ false,
                /* logical= */ true),
            new Conclusion("QuorumDemand", 5, Map.of(), /* computed= */ true, /* logical= */ true)),
        rule.conclusions());
    assertTrue(rule.endangersData());
    assertEquals(Map.of("FailCount.node", Set.of("a", "b")), rule.selects());
  }

  @Test
  void recordsNoFieldValuesForNegatedOrAlternativeConstraints() {
    for (String conditions :
        List.of(
            "FailCount( node == \"a\" || count > 1 )",
            "not FailCount( node == \"a\" )",
            "FailCount( node == \"a\" ) or Quorum()",
            "FailCount( node == \"a\" ) FailCount()")) {
      assertEquals(
          Map.of(), lastRule("rule r when " + conditions + " then end").selects(), conditions);
    }
  }

  @Test
  void reportsUnknownNamesInRulesQueriesAndFunctions() {
    PolicySummary summary =
        summary(
            """
            function NodeBan ban() { return new NodeBan( "db", "web01", "x" ); }
            query q() Running( resource in ( "db", "dbb" ) ) end
            rule r when ResourceMoved( from == "web9" ) then insertLogical( ban() ); end
            """);
    assertEquals(
        List.of(
            new Diagnostic(1, "the cluster has no node 'web01'; did you mean 'web1'"),
            new Diagnostic(2, "the cluster has no resource 'dbb'; did you mean 'db'"),
            new Diagnostic(3, "the cluster has no node 'web9'; did you mean 'web1'")),
        new ClusterNames()
            .add(NameKind.NODE, List.of("web1"))
            .add(NameKind.RESOURCE, List.of("db"))
            .check(summary));
  }

  @Test
  void detectsRuleCycleAcrossFilesOnlyThroughSharedTypes() {
    String declaration = "declare Mark name : String end ";
    String first = declaration + "rule a when not NodeBan() then insertLogical( new %s ); end";
    String second =
        declaration
            + "rule seed when then insertLogical( new Mark( \"b\" ) ); end"
            + " rule b when %s( $r : %s ) ClusterNode( $n : name )"
            + BAN;
    Map<String, PolicySummary> files = new TreeMap<>();
    files.put("a.drl", summary(first.formatted("Mark( \"a\" )")));
    files.put("b.drl", summary(second.formatted("Mark", "name")));
    assertEquals(List.of(), PolicySetChecker.problems(files));

    files.put("a.drl", summary(first.formatted("LeaveAlone( \"a\", \"x\" )")));
    files.put("b.drl", summary(second.formatted("LeaveAlone", "resource")));
    assertEquals(
        List.of(
            "a.drl:1: rule 'a' may never terminate: its conclusion 'LeaveAlone' affects its own"
                + " conditions; match configured or observed facts instead of 'NodeBan'"),
        PolicySetChecker.problems(files));
  }

  @ParameterizedTest
  @CsvSource({"Fast, 1", "fsat, 1", "fastt, 1", "fast, 0", "last, 0", "slow, 0"})
  void reportsValueThatOnlyResemblesConfiguredOne(String value, int warnings) {
    ClusterNames names = new ClusterNames();
    names.addValue(NameKind.NODE_ATTRIBUTE, "disk", "fast");
    String rule = "rule r when NodeAttribute( name == \"disk\", value == \"%s\" ) then end";
    assertEquals(warnings, names.check(summary(rule.formatted(value))).size());
  }
}

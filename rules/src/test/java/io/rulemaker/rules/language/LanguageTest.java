package io.rulemaker.rules.language;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.NodeKind;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.fact.ResourceMeta;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the semantics of conditions and the handling of rules that fail or exceed their limits. */
class LanguageTest {
  private static final String HEAD =
      "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;\n";

  /**
   * Returns a cluster of three nodes. Resource a runs on n1, a and b have each failed twice on n1,
   * and n3 is unavailable.
   */
  private static List<Object> cluster() {
    List<Object> facts = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      facts.add(new ClusterNode("n" + i, NodeKind.CLUSTER, true, i != 3, false, false, false));
      facts.add(new NodeAttribute("n" + i, "free", i == 2 ? "7.5G" : "" + 10 * i));
    }
    for (String id : List.of("a", "b")) {
      facts.add(
          new ConfiguredResource(
              id, ResourceKind.PRIMITIVE, "ocf:heartbeat:Dummy", "", 0, true, 0, 0, ""));
      facts.add(new FailCount(id, "n1", 2, false));
    }
    facts.add(new Running("a", "n1", ResourceRole.STARTED, false, false));
    return facts;
  }

  private static PolicySet policies(String rules) throws PolicyException {
    return PolicySet.builtIn()
        .with(UserPolicies.compile(List.of(new PolicySource("site.drl", HEAD + rules))));
  }

  private static String ban(String conditions, String node, String text) {
    return "rule \"r\" when "
        + conditions
        + "\nthen insertLogical( new NodeBan( \"a\", "
        + node
        + ", "
        + text
        + " ) ); end";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
NodeAttribute( $n : node, value > 9 )                                      ~ n1 n3
NodeAttribute( $n : node, !( value > 9 ) )                                 ~ ``
NodeAttribute( $n : node, number( value ) == 10 )                          ~ n1
NodeAttribute( $n : node, number( value, 5 ) < 9 )                         ~ n2
NodeAttribute( $n : node, value == "10" || == "30" )                       ~ n1 n3
NodeAttribute( $n : node, value > 9 && < 20 )                              ~ n1
NodeAttribute( $n : node, value not matches "[0-9]+" )                     ~ n2
NodeAttribute( $n : node, value in ( 10, 20 ) )                            ~ n1
NodeAttribute( $n : node, value str[endsWith] "G" )                        ~ n2
ClusterNode( $n : name, name not in ( "n1", "n2" ) )                       ~ n3
ClusterNode( $n : name matches "n[12]", available )                        ~ n1 n2
( ClusterNode( $n : name == "n1" ) or ClusterNode( $n : name == "n2" ) )   ~ n1 n2
ClusterNode( $n : name ) eval( $n.endsWith( "2" ) )                        ~ n2
ClusterNode( $n : name ) not Running( node == $n )                         ~ n2 n3
ClusterNode( $n : name ) exists( FailCount( node == $n ) and Running() )   ~ n1
ClusterNode( $n : name ) not( Running( node == $n ) or FailCount() )       ~ ``
forall( ClusterNode( online ) ) ClusterNode( $n : name )                   ~ n1 n2 n3
forall( ClusterNode( available ) ) ClusterNode( $n : name )                ~ ``
forall( Running( $x : node ) FailCount( node == $x ) ) ClusterNode( $n : name, available ) ~ n1 n2
ClusterNode( $n : name ) accumulate( FailCount( node == $n, $c : count ); $s : sum( $c ); $s > 3 ) ~ n1
ClusterNode( $n : name ) accumulate( FailCount( node == $n ), $s : count() ) eval( $s == 0 ) ~ n2 n3
ClusterNode( $n : name ) Number( intValue > 3 ) from accumulate( FailCount( node == $n, $c : count ), sum( $c ) ) ~ n1
ClusterNode( $n : name ) $l : List( size == 2 ) from collect( FailCount( node == $n ) ) ~ n1
ClusterNode( $n : name ) accumulate( FailCount( node == $n, $r : resource ) and not Running( resource == $r ); $l : collectList( $r ); $l contains "b", $l.size() == 1 ) ~ n1
$n : String( this != "n2" ) from List.of( "n1", "n2" )                     ~ n1
""")
  void conditionSelectsExpectedNodes(String conditions, String nodes) throws PolicyException {
    String banned =
        policies(ban(conditions, "$n", "\"x\"")).deriveUser(cluster()).of(NodeBan.class).stream()
            .map(NodeBan::node)
            .sorted()
            .collect(Collectors.joining(" "));
    assertEquals(nodes, banned);
  }

  @Test
  void skipsConclusionWithNonNumericValue() throws PolicyException {
    String rule =
        "rule \"r\" when NodeAttribute( $n : node, $free : value ) then\n"
            + "insertLogical( new LocationScore( \"a\", $n, number( $free ) * 2, \"x\" ) ); end";
    assertEquals(
        List.of("{n1=20}", "{n3=60}"),
        policies(rule).deriveUser(cluster()).of(LocationScore.class).stream()
            .map(score -> score.scores().toString())
            .sorted()
            .toList());
  }

  @ParameterizedTest
  @CsvSource({"2000000, 1000000", "-99 * 1000000, -1000000", "7 / 2, 3", "2.9 + 1, 3"})
  void clampsComputedScoresToInfinity(String score, int expected) throws PolicyException {
    String rule =
        "rule \"r\" when Running( $r : resource, $n : node ) then insertLogical( new Stickiness("
            + " $r, $n, 0 + "
            + score
            + ", \"x\" ) ); end";
    assertEquals(
        expected,
        policies(rule)
            .deriveUser(cluster())
            .only(io.rulemaker.rules.place.Stickiness.class)
            .orElseThrow()
            .score());
  }

  private static String failure(String rule, List<?> facts) throws PolicyException {
    PolicySet policies = policies(rule);
    return assertThrows(PolicyFailure.class, () -> policies.deriveUser(facts)).getMessage();
  }

  @Test
  void reportsFileLineRuleFactAndRemedyOnFailure() throws PolicyException {
    String conditions = "ConfiguredResource( $r : id ) NodeAttribute( $n : node, $free : value )";
    assertEquals(
        "site.drl:3: rule 'r', fact 'NodeAttribute n2 free=7.5G': '7.5G' is not a valid whole"
            + " number; use number( … ), which never fails",
        failure(ban(conditions, "$n", "\"\" + Integer.parseInt( $free )"), cluster()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
ClusterNode( $n : name, 1 / ( name.length() - 2 ) > 0 )              | division by zero
ClusterNode( $n : name, name.substring( 5 ) == "x" )                 | range 5 to 2 is out of bounds
ClusterNode( $n : name ) NodeAttribute( value.matches( $n + "[" ) )  | invalid regular expression
""")
  void reportsConditionErrorAsRuleFailure(String conditions, String what) throws PolicyException {
    String message = failure(ban(conditions, "$n", "\"x\""), cluster());
    assertTrue(message.startsWith("site.drl:2: rule 'r', fact '"), message);
    assertTrue(message.contains(what), message);
  }

  private static List<ResourceMeta> many(int count) {
    return IntStream.range(0, count).mapToObj(i -> new ResourceMeta("r" + i, "m", "")).toList();
  }

  @Test
  void abortsRegexWithCatastrophicBacktracking() throws PolicyException {
    String message =
        failure(
            ban("NodeAttribute( $n : node, value matches \"(x+x+)+y\" )", "$n", "\"x\""),
            List.of(new NodeAttribute("n1", "a", "x".repeat(2000))));
    assertTrue(message.contains("regular expression is too slow on 'xxx"), message);
  }

  @Test
  void abortsRuleWithTooManyMatches() throws PolicyException {
    String all = "ResourceMeta( $a : resource ) ResourceMeta( $b : resource ) ResourceMeta()";
    String message = failure(ban(all, "$a", "$b"), many(1100));
    assertTrue(
        message.contains(
            "matches more than " + EvaluationBudget.MAX_MATCHES + " combinations of facts"),
        message);
  }

  @Test
  void abortsEvaluationWhenCallerCancels() throws PolicyException {
    String all = "ResourceMeta( $a : resource ) ResourceMeta( $b : resource ) ResourceMeta()";
    PolicySet stopped = policies(ban(all, "$a", "$b")).withCancellation(() -> true);
    PolicyFailure failure = assertThrows(PolicyFailure.class, () -> stopped.deriveUser(many(1100)));
    assertTrue(failure.getMessage().contains("exceeded the time limit for a decision"));
  }

  static Stream<Path> examples() throws IOException {
    return Stream.concat(
            Files.list(Path.of("../docs/examples")), Files.list(Path.of("../scenarios/policies")))
        .filter(file -> file.toString().endsWith(".drl"));
  }

  @ParameterizedTest
  @MethodSource("examples")
  void compilesExamplePoliciesWithoutWarnings(Path file) throws Exception {
    assertEquals(List.of(), UserPolicies.compile(PolicySource.read(List.of(file))).warnings());
  }
}

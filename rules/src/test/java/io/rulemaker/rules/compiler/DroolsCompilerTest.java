package io.rulemaker.rules.compiler;

import static io.rulemaker.rules.FactBuilder.fact;
import static io.rulemaker.rules.compiler.Examples.cluster;
import static io.rulemaker.rules.compiler.Examples.compile;
import static io.rulemaker.rules.compiler.Examples.policy;
import static io.rulemaker.rules.compiler.Examples.result;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.IncrementalEvaluator;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.compiler.Examples.Example;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.kie.api.runtime.KieSession;

/** Tests the ways in which compiled policies differ from stock Drools, and their error messages. */
class DroolsCompilerTest {

  static List<Example> additions() throws IOException {
    return Examples.read("additions.txt");
  }

  @ParameterizedTest
  @MethodSource("additions")
  void examplePolicyDrawsExpectedConclusions(Example example) throws PolicyException {
    assertEquals(example.expected(), result(example.drl()), example.name());
  }

  static List<Example> moreAdditions() throws IOException {
    return Examples.read("more-additions.txt");
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("moreAdditions")
  void lessCommonExamplePolicyDrawsExpectedConclusions(Example example) throws PolicyException {
    examplePolicyDrawsExpectedConclusions(example);
  }

  /** Stock Drools silently counts the nodes that match both alternatives. */
  @Test
  void alternativesInAccumulateAreRejectedWithTheirLine() {
    String policy =
        Examples.policy(
            """
            rule "r" when accumulate( ClusterNode( $n : name )
              and ( NodeLost( node == $n ) or Running( node == $n ) ); $k : count() )
            then ban( "n1", "" + $k ); end""");

    String error = assertThrows(PolicyException.class, () -> result(policy)).getMessage();

    assertTrue(error.startsWith("1.drl:3: Drools cannot evaluate 'or' inside accumulate;"), error);
  }

  static List<Example> nestedQueries() throws IOException {
    return Examples.read("nested-queries.txt");
  }

  @ParameterizedTest
  @MethodSource("nestedQueries")
  void nestedQueryReceivesVariablesOfEnclosingConditions(Example example) throws PolicyException {
    examplePolicyDrawsExpectedConclusions(example);
  }

  @Test
  void rejectsQueryThatDroolsWouldOmitFromAccumulate() {
    String rules =
        """
        query busy( String $node ) Running( node == $node ) end
        rule "r" when accumulate( ClusterNode( $n : name ) and busy( $n; ); $k : count() )
        then ban( "n1", "" + $k ); end
        """;
    String problem = problem(rules);
    assertTrue(
        problem.matches("1\\.drl:3: .*; write the conditions of 'busy' in place.*"), problem);
  }

  @Test
  void rejectsAccumulateConstraintThatDroolsWouldOmitBeforeBranch() {
    String rules =
        """
        rule "r" when ClusterNode( $n : name )
          accumulate( Running( node == $n ); $k : count(); $n == "n1" ) if ( $k > 0 ) do[busy]
        then ban( $n, "" ); then[busy] ban( $n, "busy" ); end
        """;
    String problem = problem(rules);
    assertTrue(problem.matches("1\\.drl:3: Drools ignores '\\$n == \"n1\"'.* eval.*"), problem);
  }

  @Test
  void queryMatchesImpliedFactsOnlyIfItsCallerNamesTheResource() throws PolicyException {
    String query = "query runs( String r, String n ) Running( r := resource, n := node ) end\n";
    String listing = "rule \"list\" when runs( $r, $n; ) then ban( $n, $r ); end\n";
    String selecting = "rule \"select\" when runs( \"g\", $n; ) then ban( $n, \"g\" ); end\n";
    List<Object> facts = cluster();
    facts.add(
        fact(Running.class, "g", "n1", ResourceRole.STARTED, List.of()).with(Running::implied));

    assertEquals("n1=a", bans(query + listing, facts));
    assertEquals("n1=g", bans(query + selecting, facts));
    String problem = problem(query + listing + selecting);
    assertTrue(problem.matches("1\\.drl:3: query 'runs' both lists .*"), problem);
  }

  private static String bans(String example, List<Object> facts) throws PolicyException {
    return Examples.format(compile(policy(example)).deriveUser(facts).of(NodeBan.class));
  }

  @Test
  void policyMeansTheSameInEachKnowledgeBase() throws PolicyException {
    String drl = policy("ClusterNode( $n : name ) forall( Running( node == $n ) )");
    LoadedPolicy loaded =
        new LoadedPolicy("1.drl", new DroolsCompiler().compile(List.of(drl)).get(0));
    for (int i = 0; i < 2; i++) {
      KieSession session =
          new KnowledgeBaseBuilder().add(loaded, rule -> true).build().newKieSession();
      cluster().forEach(session::insert);
      session.fireAllRules();
      assertEquals("n1", Examples.format(session.getObjects()));
      session.dispose();
    }
  }

  @Test
  void truncatesAndClampsScoresAndSkipsNonNumericValues() throws PolicyException {
    String rules =
        """
        rule "r" when NodeAttribute( $n : node, $free : value ) FailCount( $c : count == 3 ) then
            insertLogical( new Stickiness( "a", $n, number( $free ) / 4, "fraction" ) );
            insertLogical( new Stickiness( "a", "n1", -1000 * $c * 1000000, "overflow" ) );
        end
        """;
    assertEquals(
        List.of(-1_000_000, 2, 7),
        compile(policy(rules)).deriveUser(cluster()).of(Stickiness.class).stream()
            .map(Stickiness::score)
            .distinct()
            .sorted()
            .toList());
  }

  @Test
  void rejectsImportedClassesThatRulesMustNotUse() {
    for (String name : List.of("java.time.LocalTime", "java.time.*")) {
      String drl =
          policy("import " + name + "; rule \"r\" when eval( LocalTime.NOON != null ) then end");
      String problem = assertThrows(PolicyException.class, () -> compile(drl)).getMessage();
      assertTrue(problem.contains("'java.time.LocalTime' is not available"), problem);
    }
  }

  @Test
  void keepsDeclarationsPrivateToTheirFile() throws PolicyException {
    String template =
        """
        declare Mark node : String @key end
        function String label() { return "%1$s"; }
        query chosen( String $x ) ClusterNode( name == $x, name == "%1$s" ) end
        rule "mark %1$s" when ClusterNode( $n : name ) chosen( $n ; ) then
            insertLogical( new Mark( $n ) );
        end
        rule "ban %1$s" activation-group "g" when Mark( $n : node ) then ban( $n, label() ); end
        """;
    assertEquals(
        "n1=n1 n2=n2", result(policy(template.formatted("n1")), policy(template.formatted("n2"))));
  }

  @Test
  void rulesSeeConclusionsOfOtherFiles() throws PolicyException {
    String other =
        "rule \"b\" when Running( $n : node ) then"
            + " insertLogical( new LeaveAlone( \"b\", $n ) ); end";
    assertEquals("n1", result(policy("LeaveAlone( $n : source )"), policy(other)));
  }

  @Test
  void discardsFactsInsertedDuringEarlierDecision() throws PolicyException {
    String rules =
        """
        declare Seen node : String end
        rule "see" when Running( $n : node ) then insert( new Seen( $n ) ); end
        rule "r" when Seen( $n : node ) then ban( $n, "" ); end
        """;
    IncrementalEvaluator evaluator = compile(policy(rules)).newUserEvaluator();
    List<Object> facts = cluster();
    assertEquals("n1", Examples.format(evaluator.derive(facts).of(NodeBan.class)));
    facts.removeIf(Running.class::isInstance);
    assertEquals("", Examples.format(evaluator.derive(facts).of(NodeBan.class)));
  }

  @Test
  void reportsFailedConstraintWithItsLineAndFact() throws PolicyException {
    assertEquals(
        "1.drl:4: rule 'r', fact 'NodeAttribute n2 free=7.5G': division by zero; check the divisor"
            + " in an earlier condition",
        failure("ClusterNode()\nNodeAttribute( $n : node,\n1 / ( value.length() - 4 ) > 0 )"));
  }

  @Test
  void reportsFailedStatementWithItsLineAndFact() throws PolicyException {
    String rules =
        """
        function int parse( String text ) { return Integer.parseInt( text ); }
        rule "r" when NodeAttribute( $n : node, $free : value ) then
            ban( $n, "" );
            ban( $n, "" + parse( $free ) );
        end
        """;
    assertEquals(
        "1.drl:5: rule 'r', fact 'NodeAttribute n2 free=7.5G': '7.5G' is not a valid number of"
            + " this type; use number( … ), which never fails",
        failure(rules));
  }

  @Test
  void attributesFailureWithinDroolsToItsRule() throws PolicyException {
    String message =
        failure(
            "ClusterNode( $n : name ) accumulate( NodeAttribute( $v : value ); variance( $v ) )");
    assertTrue(message.startsWith("1.drl:2: rule 'r': "), message);
  }

  private static String failure(String example) throws PolicyException {
    PolicySet policies = compile(policy(example));
    return assertThrows(PolicyFailure.class, () -> policies.deriveUser(cluster())).getMessage();
  }

  @Test
  void reportsJavaCompilerErrorAtPolicyLine() {
    String rules =
        """
        rule "r" when Running( $n : node ) then
            ban( $n, "" );
            int weight;
            ban( $n, "" + weight );
        end
        """;
    String problem = problem(rules);
    assertTrue(problem.startsWith("1.drl:5: cannot compile: The local variable weight"), problem);
  }

  @Test
  void reportsDroolsErrorAtLineOfOffendingRule() {
    String rules =
        """
        rule "valid" when Running( $n : node ) then ban( $n, "" ); end

        rule "r" when Running( $n := node ) then ban( $n, "" ); end
        """;
    String problem = problem(rules);
    assertTrue(problem.startsWith("1.drl:4: "), problem);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Running( $x : number( $n ) ) ~then                     | 3 | bind the field
          Running( $x := node ) ~then                            | 3 | bind a new variable with ':'
          FailCount( node > ( node == "a" ? 1 : 2 ) ) ~then      | 3 | move the calculation to a 'function'
          then ~int order = compareVersions( $n, "2" );          | 4 | declare the variable as double
          $l : List() from collect( Running() ) then ~for ( Running r : $l ) {} | 4 | cast each element
          then ~if ( $n == "a" ) { ~int k; ~ban( $n, "" + k ); } | 6 | assign a value
          then int k = 1; k = 2; ~List.of( 1 ).stream().map( x -> x + k ); | 4 | copy it to a variable
          """)
  void compilerErrorHasLineAndRemedy(String rest, int line, String remedy) {
    String problem =
        problem(
            "rule \"r\" when Running( $n : node )\n"
                + rest.replace('~', '\n')
                + " ban( $n, \"\" ); end");

    assertTrue(problem.startsWith("1.drl:" + line + ": ") && problem.contains(remedy), problem);
    assertEquals(1, problem.lines().count(), problem);
  }

  private static String problem(String example) {
    return assertThrows(PolicyException.class, () -> compile(policy(example))).getMessage();
  }

  @Test
  void compilesExamplePoliciesWithoutWarnings() throws PolicyException {
    for (PolicySource source :
        PolicySource.read(List.of(Path.of("../docs/examples"), Path.of("../scenarios/policies")))) {
      assertEquals(List.of(), UserPolicies.compile(List.of(source)).warnings());
    }
  }
}

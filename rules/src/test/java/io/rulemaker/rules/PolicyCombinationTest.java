package io.rulemaker.rules;

import static io.rulemaker.rules.FactBuilder.fact;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.NodeKind;
import io.rulemaker.rules.place.NodeBan;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Verifies that files that are valid alone draw the same conclusions together. */
class PolicyCombinationTest {
  private static final String HEAD =
      "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;\n";

  /** Declares the same names in every file, with meanings that depend on the argument. */
  private static final String SAME_NAMES =
      """
      declare Chosen name : String @key end
      function boolean wanted( String name ) { return name.equals( "%s" ); }
      query isWanted( String host ) ClusterNode( name == host, wanted( name ) ) end
      rule "choose" when ClusterNode( $n : name ) isWanted( $n; )
      then insertLogical( new Chosen( $n ) ); end
      rule "ban" when Chosen( $n : name ) then insertLogical( new NodeBan( "a", $n, "" ) ); end
      """;

  private static final String NAMED_CONSEQUENCE =
      """
      rule "branch" when ClusterNode( $n : name ) if ( online ) do[up]
      then then[up] insertLogical( new NodeBan( "b", $n, "" ) ); end
      """;

  private static final String SAME_CODE =
      """
      function List chosen() { return List.of( "%s" ); }
      rule "ban" when $n : String() from chosen() eval( chosen().contains( $n ) )
      then insertLogical( new NodeBan( "a", $n, "" ) ); end
      """;

  /** Returns each ban as "RESOURCE NODE FILE/RULE", sorted. Files are named by their index. */
  private static List<String> bans(String... texts) throws PolicyException {
    List<PolicySource> files = new ArrayList<>();
    for (String text : texts) {
      files.add(new PolicySource(String.valueOf(files.size()), HEAD + text));
    }
    Conclusions conclusions = PolicySet.of(files).deriveUser(List.of(node("n1"), node("n2")));
    return conclusions.of(NodeBan.class).stream()
        .map(
            ban -> {
              Derivation rule = conclusions.derivationOf(ban);
              return "%s %s %s/%s"
                  .formatted(ban.resource(), ban.node(), rule.policy(), rule.rule());
            })
        .sorted()
        .toList();
  }

  private static ClusterNode node(String name) {
    return fact(ClusterNode.class, name, NodeKind.CLUSTER)
        .set(ClusterNode::online, name.equals("n1"))
        .with(ClusterNode::available);
  }

  @Test
  void namedConsequenceSharesItsPatternWithAnotherFile() throws PolicyException {
    assertEquals(
        List.of("a n2 0/ban", "b n1 1/branch"),
        bans(SAME_NAMES.formatted("n2"), NAMED_CONSEQUENCE));
  }

  @Test
  void namesArePrivateToTheirFile() throws PolicyException {
    assertEquals(
        List.of("a n1 0/ban", "a n2 1/ban"),
        bans(SAME_NAMES.formatted("n1"), SAME_NAMES.formatted("n2")));
  }

  @Test
  void copyOfFileAddsNothing() throws PolicyException {
    assertEquals(
        List.of("a n1 0/ban"), bans(SAME_NAMES.formatted("n1"), SAME_NAMES.formatted("n1")));
  }

  @Test
  void sameTextCallsTheFunctionOfItsOwnFile() throws PolicyException {
    assertEquals(
        List.of("a n1 0/ban", "a n2 1/ban"),
        bans(SAME_CODE.formatted("n1"), SAME_CODE.formatted("n2")));
  }
}

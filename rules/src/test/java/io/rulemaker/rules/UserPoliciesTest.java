package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.NameKind;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.fact.Quorum;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserPoliciesTest {
  private static final String HEAD =
      "package my.site;\nimport io.rulemaker.rules.fact.*; import io.rulemaker.rules.demand.*;\n";

  private static PolicyException rejection(String drl) {
    return assertThrows(
        PolicyException.class,
        () -> UserPolicies.compile(List.of(new PolicySource("site.drl", drl))));
  }

  @Test
  void recordsFileAndRuleOfEachConclusion() throws PolicyException {
    UserPolicies user =
        UserPolicies.compile(
            List.of(
                new PolicySource(
                    "site.drl",
                    HEAD
                        + "rule \"freeze at night\" when Quorum() then\n"
                        + "insertLogical( new QuorumDemand( \"freeze\" ) );\nend\n")));
    Conclusions conclusions = PolicySet.builtIn().with(user).deriveUser(List.of(new Quorum(false)));
    assertEquals(1, conclusions.of(QuorumDemand.class).size());
    QuorumDemand demand = conclusions.of(QuorumDemand.class).get(0);
    assertEquals("freeze", demand.policy());
    assertEquals(new Derivation("site.drl", "freeze at night"), conclusions.derivationOf(demand));
  }

  @Test
  void rejectsUnknownFieldWithFileAndLine() {
    PolicyException e = rejection(HEAD + "rule \"r\"\nwhen\n  Quorum( colour == 1 )\nthen\nend\n");
    assertTrue(e.getMessage().startsWith("site.drl:"), e.getMessage());
    assertTrue(e.getMessage().contains("colour"), e.getMessage());
  }

  @Test
  void rejectsSyntaxErrorWithFileAndLine() {
    PolicyException e = rejection(HEAD + "rule \"r\"\nwhen\n  Quorum(\nthen\nend\n");
    assertTrue(e.problems().get(0).matches("site\\.drl:\\d+: .*"), e.getMessage());
  }

  @Test
  void rejectsNonDrlFileWithSingleError() {
    PolicyException e = rejection("<cib>\n");
    assertEquals(1, e.problems().size(), e.getMessage());
    assertTrue(e.getMessage().startsWith("site.drl:1: "), e.getMessage());
  }

  @Test
  void rejectsDisallowedImport() {
    PolicyException e = rejection("package my.site;\nimport java.io.File;\n");
    assertTrue(e.getMessage().startsWith("site.drl:2: import 'java.io.File'"), e.getMessage());
  }

  @Test
  void rejectsCallToSystemClass() {
    PolicyException e = rejection(HEAD + "rule \"r\" when Quorum() then\nSystem.exit( 1 );\nend\n");
    assertTrue(e.getMessage().startsWith("site.drl:4: 'java.lang.System'"), e.getMessage());
  }

  @Test
  void ignoresForbiddenNamesInCommentsAndStrings() throws PolicyException {
    assertEquals(
        1,
        UserPolicies.compile(
                List.of(
                    new PolicySource(
                        "site.drl",
                        HEAD
                            + "// System.exit is not called\n"
                            + "rule \"the System of java.io.File\" when Quorum() then end")))
            .size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
        ClusterNode( name == "web1" )                   | "db"  | ``
        ClusterNode( name == "web3" )                   | "db"  | the cluster has no node 'web3'; did you mean 'web1'
        ClusterNode( name in ( "web1", "x" ) )          | "db"  | the cluster has no node 'x'; configured: web1, web2
        NodeAttribute( node != "wbe2", value == "any" ) | "db"  | the cluster has no node 'wbe2'; did you mean 'web2'
        not Running( resource == "dbs" )                | "db"  | the cluster has no resource 'dbs'; did you mean 'db'
        ClusterNode( online )                           | "cms" | the cluster has no resource 'cms'; configured: db
        """)
  void reportsUnknownNodeAndResourceNames(String condition, String resource, String expected)
      throws PolicyException {
    String drl =
        "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;\n"
            + "rule \"r\" when "
            + condition
            + " then insertLogical( new NodeBan( "
            + resource
            + ", \"web2\", \"x\" ) ); end";
    assertEquals(
        expected.isEmpty() ? List.of() : List.of("a.drl:2: " + expected),
        UserPolicies.compile(List.of(new PolicySource("a.drl", drl)))
            .unknownNames(
                new ClusterNames()
                    .add(NameKind.NODE, List.of("web1", "web2"))
                    .add(NameKind.RESOURCE, List.of("db"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
        Running( $r : resource, $n : node )                                                      | 0
        ResourceMeta( $r : resource ) Running( resource == $r, $n : node )                       | 0
        ResourceMeta( $r : resource ) Running( $n : node, resource != $r )                       | 1
        ResourceMeta( $r : resource ) ClusterNode( $n : name ) not Running( node == $n )         | 1
        ResourceMeta( $r : resource ) ClusterNode( $n : name ) not Running( resource == $r )     | 0
        """)
  void detectsRulesThatDependOnPlacementOfOtherResources(String conditions, int count)
      throws PolicyException {
    String drl =
        "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;\n"
            + "rule \"r\" when "
            + conditions
            + " then insertLogical( new NodeBan( $r, $n, \"x\" ) ); end";
    assertEquals(
        count,
        UserPolicies.compile(List.of(new PolicySource("a.drl", drl)))
            .placementDependentRules()
            .size());
  }

  @Test
  void rejectsTwoOverridesOfOneRule() {
    String drl =
        "package io.rulemaker.policies.place;\n"
            + "rule \"a resource active in one place prefers to stay there\" enabled false"
            + " when then end";
    PolicyException e =
        assertThrows(
            PolicyException.class,
            () ->
                UserPolicies.compile(
                    List.of(new PolicySource("a.drl", drl), new PolicySource("b.drl", drl))));
    assertTrue(e.getMessage().contains("is already defined at a.drl:2"), e.getMessage());
  }
}

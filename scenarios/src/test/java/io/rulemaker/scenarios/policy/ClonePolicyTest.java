package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.CLONE;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;
import static io.rulemaker.scenarios.policy.PolicyReplay.rule;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies what rules see of the instances and the primary of a clone. */
class ClonePolicyTest {
  /** Three instances that prefer n1 to n3, which are in one rack, to n4. */
  private static final String WEB =
      """
      node 4: n4
      primitive web Dummy op monitor interval=10s
      clone web-clone web meta clone-max=3
      location on-n1 web-clone 300: n1
      location on-n2 web-clone 200: n2
      location on-n3 web-clone 100: n3
      """;

  private static final String RULE = "'rule \"r\"'";

  @TempDir Path directory;

  private static String twoPerRack(String counted) {
    return rule(
        """
        ClusterNode( $n : name, name != "n4" )
        accumulate( Running( resource == "%s", node != "n4", node != $n, !lost );
                    $others : count(); $others >= 2 )
        """
            .formatted(counted),
        "NodeBan( \"web-clone\", $n, \"full\" )");
  }

  @ParameterizedTest
  @ValueSource(strings = {"web", "web-clone"})
  void instanceSeesThoseThatWerePlacedBeforeIt(String name) throws Exception {
    passes(
        directory,
        WEB,
        twoPerRack(name),
        "stop: web-clone",
        "start: web-clone, expect: {running: {web: [n1, n2, n4]}, not-done: start web on n3,"
            + " because: {web: %s}}".formatted(RULE));
  }

  @Test
  void instanceDoesNotCountOnTheNodeThatItLeaves() throws Exception {
    passes(
        directory,
        WEB,
        twoPerRack("web"),
        "standby: n1, expect: {running: {web: [n2, n3, n4]}, not-done: stop web on n4}");
  }

  @Test
  void instanceDoesNotLeaveForNodesThatTheOthersWillFill() throws Exception {
    passes(
        directory,
        WEB,
        twoPerRack("web"),
        "standby: [n1, n2, n3], expect: {running: {web: [n4]}}",
        "online: [n1, n2, n3], expect: {running: {web: [n1, n2, n4]}, not-done: stop web on n4}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"service-fails: {resource: db, node: n1}", "node-lost: n1", "stop: db-clone"})
  void lastPrimaryIsKnownWhateverEndedIt(String fault) throws Exception {
    String policy =
        rule(
            """
            LastPromotion( resource == "db-clone", node == "n1" )
            not Running( resource == "db", role == ResourceRole.PROMOTED, !failed, !lost )
            """,
            "LocationScore( \"app\", \"n3\", 5000, \"\" )");
    passes(
        directory,
        CLONE
            + APP
            + "location a app 10: n2\n"
            + "location p db-clone rule $role=Promoted -inf: #uname ne n1\n",
        policy,
        "expect: {promoted: {db: n1}, running: {app: n2}}",
        fault + ", expect: {done: stop app on n2}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "LocationScore( \"db\", $n, 500, \"\" ).withRole( RoleFilter.PROMOTED )",
        "LocationScore( \"db\", $n, 500, \"\" )",
        "ColocationPreference( \"db\", \"app\", 500, \"\" ).withDependentRole( RoleFilter.PROMOTED )"
      })
  void promotionNamesItsRuleAlsoForFollowers(String conclusion) throws Exception {
    passes(
        directory,
        CLONE
            + APP
            + """
            primitive vip Dummy
            colocation with-primary inf: vip db-clone:Promoted
            location a app inf: n3
            rsc_defaults resource-stickiness=10
            """,
        rule("NodeAttribute( $n : node, name == \"fast\" )", conclusion),
        "attribute: {node: n3, name: fast, value: 1}, expect: {promoted: {db: n3},"
            + " because: {db: ') by rule \"r\"', vip: %s}}".formatted(RULE));
  }

  @Test
  void simulatedAgentKeepsConfiguredPromotionScore() throws Exception {
    passes(
        directory,
        "node 4: n4 attributes master-db=50\n" + PolicyReplay.CLONE,
        rule("ClusterNode( name == \"n3\" )", "NodeBan( \"db-clone\", \"n3\", \"spare\" )"),
        "node-lost: n4, expect: {running: {db: [n1, n2]}}",
        "node-joined: n4, expect: {promoted: {db: n4}}");
  }
}

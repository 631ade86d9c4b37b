package io.rulemaker.scheduler.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests rules that refer to unknown nodes or resources. Such errors can be detected only when the
 * rules run against a cluster.
 */
class UnknownNamesTest {
  private static final String CIB =
      """
      <cib validate-with='pacemaker-4.0' have-quorum='1'>
        <configuration>
          <crm_config/>
          <nodes><node id='1' uname='n1'/></nodes>
          <resources>
            <primitive id='db' class='ocf' provider='heartbeat' type='Dummy'/>
            <primitive id='power' class='stonith' type='fence_x'/>
          </resources>
          <constraints/>
        </configuration>
        <status>
          <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member'
            expected='member'/>
        </status>
      </cib>
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ColocationPreference( $r, \"nosuch\", 1000000, \"t\" )",
        "OrderDemand( $r, \"nosuch\" )",
        "FencingDemand( \"nosuch\", \"t\" )",
        "FencingHold( \"nosuch\" )",
        "NodeBan( \"nosuch\", \"n1\", \"t\" )",
        "NodeBan( $r, \"nosuch\", \"t\" )"
      })
  void reportsRuleWhoseConclusionHasUnknownName(String demand) throws Exception {
    Decision decision = decide("ConfiguredResource( $r : id, id == \"db\" )", demand);
    String problems = decision.cluster().problems.toString();
    assertTrue(problems.contains("rule \"r\" (x.drl)") && problems.contains("'nosuch'"), problems);
    assertEquals(1, decision.cluster().problems.size(), problems);
    String graph = GraphXml.text(decision.graph());
    assertTrue(graph.contains("db_start_0"), graph);
    assertFalse(graph.contains("nosuch"), graph);
  }

  @Test
  void reportsUnknownNameInRuleThatDependsOnPlacement() throws Exception {
    Decision decision = decide("not Running( failed )", "NodeBan( \"nosuch\", \"n1\", \"t\" )");
    String problems = decision.cluster().problems.toString();
    assertTrue(problems.contains("'nosuch', which does not exist"), problems);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "PromotionVeto( $r, \"t\" ) | not promotable",
        "LocationScore( $r, \"n1\", 5, RoleFilter.PROMOTED, \"t\" ) | not promotable",
        "CapacityDemand( $r, \"memory\", 1 ) | placement-strategy"
      })
  void reportsConclusionWithoutEffect(String demand, String reason) throws Exception {
    Decision decision = decide("ConfiguredResource( $r : id, id == \"db\" )", demand);
    String problems = decision.cluster().problems.toString();
    assertTrue(problems.contains("rule \"r\" (x.drl)") && problems.contains(reason), problems);
  }

  private static Decision decide(String conditions, String demand) throws Exception {
    String policy =
        """
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.place.*;
        import io.rulemaker.rules.demand.*;
        rule "r" when %s then insertLogical( new %s ); end
        """
            .formatted(conditions, demand);
    UserPolicies user = UserPolicies.compile(List.of(new PolicySource("x.drl", policy)));
    return new Scheduler(PolicySet.builtIn().with(user))
        .schedule(new ClusterSnapshot(CibReader.parse(CIB, "test"), 1_735_689_600));
  }
}

package io.rulemaker.scheduler.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.transition.GraphXml;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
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
  void ignoresUnknownNameAndReportsRule(String demand) throws Exception {
    String rule =
        """
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.place.*;
        import io.rulemaker.rules.demand.*;
        rule "r" when ConfiguredResource( $r : id, id == "db" ) then
        """;
    UserPolicies user =
        UserPolicies.compile(
            List.of(new PolicySource("x.drl", rule + "insertLogical( new " + demand + " ); end")));
    Decision decision =
        new Scheduler(PolicySet.builtIn().with(user))
            .schedule(new ClusterSnapshot(CibReader.parse(CIB, "test"), 1_735_689_600));
    String problems = decision.cluster().problems.toString();
    assertTrue(problems.contains("rule \"r\" (x.drl)") && problems.contains("'nosuch'"), problems);
    assertEquals(1, decision.cluster().problems.size(), problems);
    String graph = CibWriter.write(GraphXml.write(decision.graph()));
    assertTrue(graph.contains("db_start_0"), graph);
    assertFalse(graph.contains("nosuch"), graph);
  }
}

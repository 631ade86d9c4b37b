package io.rulemaker.scheduler.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests policies that name a bundle or its primitive. Scenarios cannot simulate bundles. */
class BundleNamesTest {
  private static final String CIB =
      """
      <cib validate-with='pacemaker-4.0' have-quorum='1'>
        <configuration>
          <crm_config/>
          <nodes><node id='1' uname='n1'/><node id='2' uname='n2'/></nodes>
          <resources>
            <bundle id='box'>
              <docker image='x' replicas='1'/>
              <network control-port='3121'/>
              <primitive id='db' class='ocf' provider='heartbeat' type='Dummy'/>
            </bundle>
            <primitive id='backup' class='ocf' provider='heartbeat' type='Dummy'/>
            <primitive id='power' class='stonith' type='fence_x'/>
          </resources>
          <constraints/>
        </configuration>
        <status>
          <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member'
            expected='member'/>
          <node_state id='2' uname='n2' in_ccm='true' crmd='online' join='member'
            expected='member'/>
        </status>
      </cib>
      """;

  @ParameterizedTest
  @ValueSource(strings = {"box", "db"})
  void policyThatNamesBundleAppliesToContainerHost(String name) throws Exception {
    String policy =
        """
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.place.*;
        rule "only on n2" when ClusterNode( $n : name, name != "n2" )
        then insertLogical( new NodeBan( "%1$s", $n, "t" ) ); end
        rule "next to it" when Running( resource == "%1$s", $n : node )
        then insertLogical( new LocationScore( "backup", $n, 100, "t" ) ); end
        """
            .formatted(name);
    UserPolicies user = UserPolicies.compile(List.of(new PolicySource("x.drl", policy)));
    Cluster cluster =
        new Scheduler(PolicySet.builtIn().with(user))
            .schedule(new ClusterSnapshot(CibReader.parse(CIB, "test"), 1_735_689_600))
            .cluster();
    assertEquals(
        "[n2, box-0, n2]",
        List.of("box-docker-0", "db:0", "backup").stream()
            .map(id -> cluster.resource(id).placement.assigned())
            .toList()
            .toString());
  }
}

package io.rulemaker.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a scheduling failure caused by a changed built-in rule identifies that rule. */
class ChangedRuleGuardTest {
  private static final String HARMLESS =
      """
      package io.rulemaker.policies.place;
      rule "a resource active in one place prefers to stay there" enabled false when then end
      rule "a resource with allow-unhealthy-nodes ignores negative health scores" enabled false
      when then end
      """;

  private static PolicyFailure failure(String text) throws CibException, PolicyException {
    Element cib =
        CibReader.parse(
            """
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"
                have-quorum="1" dc-uuid="1"><configuration>
              <crm_config><cluster_property_set id="o">
                <nvpair id="o1" name="stonith-enabled" value="false"/>
              </cluster_property_set></crm_config>
              <nodes><node id="1" uname="n1"/></nodes>
              <resources>
                <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/>
              </resources>
              <constraints/>
            </configuration><status>
              <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member"
                  expected="member"><lrm id="1"><lrm_resources/></lrm></node_state>
            </status></cib>
            """,
            "cluster",
            "cib");
    SchemaUpgrade.upgrade(cib, notice -> {});
    PolicySet policies =
        PolicySet.builtIn()
            .with(
                UserPolicies.compile(
                    List.of(
                        new PolicySource("good.drl", HARMLESS),
                        new PolicySource("mine.drl", text))));
    return assertThrows(
        PolicyFailure.class,
        () -> new Scheduler(policies).schedule(new ClusterSnapshot(cib, 1_700_000_000L)));
  }

  @Test
  void identifiesDisabledRuleThatIsRequired() throws CibException, PolicyException {
    PolicyFailure failure =
        failure(
            """
            package io.rulemaker.policies.act;
            rule "resources may start with quorum, or if no-quorum-policy is ignore or fence"
            @EndangersData enabled false when then end
            """);
    assertEquals("mine.drl", failure.file());
    assertEquals(2, failure.line());
    assertTrue(failure.getMessage().contains("is disabled"), failure.getMessage());
  }

  @Test
  void identifiesChangedRuleThatProducesInvalidValue() throws CibException, PolicyException {
    PolicyFailure failure =
        failure(
            """
            package io.rulemaker.policies.observe;
            import io.rulemaker.rules.observe.*;
            rule "the configured no-quorum-policy applies"
            when QuorumSetting( $policy : policy )
            then insertLogical( new QuorumPosture( "no " + $policy ) ); end
            """);
    assertEquals("mine.drl", failure.file());
    assertEquals(3, failure.line());
  }
}

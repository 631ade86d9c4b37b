package io.rulemaker.scenarios.policy;

import static io.rulemaker.scenarios.policy.PolicyReplay.APP;
import static io.rulemaker.scenarios.policy.PolicyReplay.GROUP;
import static io.rulemaker.scenarios.policy.PolicyReplay.passes;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that overrides of built-in rules see the cluster in every phase. */
class OverrideFactsTest {
  private static final String FENCE_DEVICE =
      "primitive power stonith:fence_dummy params pcmk_host_list=\"n1 n2 n3\"\n";

  @TempDir Path directory;

  @Test
  void orderingRuleSeesTimeAndResources() throws Exception {
    String policy =
        """
        package io.rulemaker.policies.order;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.order.*;
        rule "any other ordering is mandatory"
        when
            OrderSetting( kind not in ( "Optional", "Serialize" ) )
            DecisionTime( $minute : minute )
            accumulate( Subject( resource == "app" ); $apps : count() )
        then
            insertLogical( new OrderStrictness(
                $minute < 5 && $apps > 0 ? Strictness.OPTIONAL : Strictness.MANDATORY ) );
        end
        """;
    passes(
        directory,
        APP + GROUP + "primitive a Dummy\norder o1 Mandatory: a app\norder o2 Mandatory: a shop",
        policy,
        "stop: a, expect: {stopped: shop, not-done: stop app}",
        "wait: 20m, expect: {stopped: app}");
  }

  @Test
  void onFailRuleSeesMetaAttributeOfFailedResource() throws Exception {
    String policy =
        """
        package io.rulemaker.policies.observe;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.observe.*;
        rule "a failed resource is restarted" @EndangersData
        when
            OnFailSetting( onFail == "", task != "stop", !launched, !connectionLost )
            Subject( $r : resource )
            accumulate( ResourceMeta( resource == $r, name == "fragile" ); $fragile : count() )
        then
            insertLogical( new FailureReaction( $fragile > 0 ? "stop" : "restart" ) );
        end
        """;
    passes(
        directory,
        APP + GROUP.strip() + " meta fragile=true",
        policy,
        "service-fails: app, expect: {done: start app}",
        "service-fails: web, expect: {stopped: web}");
  }

  @Test
  void fencingRuleSeesAttributeOfTarget() throws Exception {
    String policy =
        """
        package io.rulemaker.policies.fence;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.fence.*;
        rule "any node can be fenced if the partition has or ignores quorum" @EndangersData
        when
            FenceTarget( !guest, fencingEnabled, deviceKnown, quorumSuffices )
            Subject( $node : node )
            not NodeAttribute( node == $node, name == "precious" )
        then
            insertLogical( new CanBeFenced() );
        end
        """;
    passes(
        directory,
        APP + FENCE_DEVICE,
        policy,
        "node-attribute: {node: n3, name: precious, value: yes}",
        "node-lost: n2, expect: {fenced: n2}",
        "node-joined: n2",
        "node-lost: n3, expect: {fenced: [], nodes: {n3: unclean}}");
  }

  @Test
  void quorumRuleSeesRunningResources() throws Exception {
    String policy =
        """
        package io.rulemaker.policies.observe;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.observe.*;
        rule "the configured no-quorum-policy applies" @EndangersData
        when
            QuorumSetting()
            accumulate( Running( resource == "shop", !lost ); $shops : count() )
        then
            insertLogical( new QuorumPosture( $shops > 0 ? "freeze" : "stop" ) );
        end
        """;
    passes(directory, GROUP, policy, "node-lost: [n2, n3], expect: {running: {shop: n1}}");
  }

  @Test
  void onFailRuleSeesNodeOfFailure() throws Exception {
    String policy =
        """
        package io.rulemaker.policies.observe;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.observe.*;
        rule "a node where a resource does not stop is fenced"
        when
          OnFailSetting( onFail == "", task == "stop" )
          Subject( $node : node )
        then insertLogical( new FailureReaction( $node == "n1" ? "block" : "fence" ) );
        end
        """;
    passes(
        directory,
        APP + FENCE_DEVICE + "location home app 100: n1",
        policy,
        "operation-fails: {resource: app, operation: stop}, stop: app, expect: {fenced: [], blocked: app}");
  }

  @ParameterizedTest
  @CsvSource({
    "a, app, a",
    "a, app, base",
    "shop, app, web",
    "a, shop, a",
    "db-clone, app, db-clone",
    "a, copies, a",
    "db-clone, copies, db-clone"
  })
  void startThatNeverRunsTriggersNothing(String first, String then, String stopped)
      throws Exception {
    String policy =
        """
        package io.rulemaker.policies.order;
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.order.*;
        rule "a mandatory symmetrical ordering stops or demotes the dependent resource if the first cannot run"
        when OrderedActions() Subject( resource == "base" )
        then insertLogical( new ActionOrder( "start", "start", OrderEffect.BLOCK ) );
        end
        """;
    String resources =
        """
        primitive base Dummy
        primitive a Dummy
        primitive copy Dummy
        clone copies copy meta interleave=true
        order strict Mandatory: base a
        order loose Mandatory: %s %s
        rsc_defaults resource-stickiness=1
        """
            .formatted(first, then);
    passes(
        directory,
        APP + GROUP + PolicyReplay.CLONE + resources,
        policy,
        "stop: %s, expect: {done: stop %s, not-done: stop %s}".formatted(stopped, first, then),
        "start: %s, expect: {order: [stop %2$s, start %2$s]}".formatted(stopped, then));
  }
}

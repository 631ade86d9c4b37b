package io.rulemaker.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scenarios.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Verifies that a replay names the custom rule that interrupts a resource or fences a node. */
class ResponsibleRuleTest {
  private static final String SCENARIO =
      """
      cluster: |
        node 1: n1
        node 2: n2
        node 3: n3
        primitive ipmi stonith:fence_dummy params pcmk_host_list="n1 n2 n3"
        primitive web ocf:heartbeat:Dummy op monitor interval=10s
        primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted
        clone db-clone db meta promotable=true
        location home web 10: n1
      policies: [policy.drl]
      steps:
        - %s
          expect: {because: {%s: '%s'}}
      """;

  private static final String POLICY =
      """
      package site;

      import io.rulemaker.rules.demand.*;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;

      rule "closed" when ClusterOption( name == "closed" )
      then insertLogical( new NodeBan( "web", "", "audit" ) ); end

      rule "read-only" when ClusterOption( name == "read-only" )
      then insertLogical( new PromotionVeto( "db-clone", "audit" ) ); end

      rule "overheated" when NodeAttribute( name == "hot", $node : node )
      then insertLogical( new FencingDemand( $node, "too hot" ) ); end

      rule "no second chance" when ConfiguredResource( id == "web" )
      then insertLogical( new OnFailDemand( "web", "monitor", "standby" ) ); end
      """;

  private static final String OVERRIDE =
      """
      package io.rulemaker.policies.observe;

      import io.rulemaker.rules.observe.*;

      rule "a failed resource is restarted"
      when OnFailSetting( onFail == "", task != "stop", !launched, !connectionLost )
      then insertLogical( new FailureReaction( "stop" ) ); end
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          property: {closed: yes}                    | web | closed
          property: {read-only: yes}                 | db  | read-only
          attribute: {node: n3, name: hot, value: 1} | n3  | overheated
          service-fails: web                         | web | no second chance
          """)
  void namesCustomRule(String event, String subject, String rule) throws Exception {
    assertNamed(POLICY, event, subject, rule);
  }

  @Test
  void namesOverriddenRule() throws Exception {
    assertNamed(OVERRIDE, "service-fails: web", "web", "a failed resource is restarted");
  }

  private void assertNamed(String policy, String event, String subject, String rule)
      throws Exception {
    Files.writeString(directory.resolve("policy.drl"), policy);
    Path file = directory.resolve("scenario.yaml");
    Files.writeString(file, SCENARIO.formatted(event, subject, "rule \"" + rule + "\""));
    ReplayResult result = Replay.run(ScenarioReader.read(file), new ReplayListener() {});
    assertEquals(List.of(), result.failures());
  }
}

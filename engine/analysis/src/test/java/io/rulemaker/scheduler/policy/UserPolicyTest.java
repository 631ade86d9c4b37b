package io.rulemaker.scheduler.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.analysis.explain.ExplanationText;
import io.rulemaker.analysis.explain.PlacementReasons;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.place.ScoreListener;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that custom policies can make the same decisions as built-in rules, and that explanations
 * name the custom rule.
 */
class UserPolicyTest {
  private static final String CIB =
      """
        <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
          <configuration>
            <crm_config>
              <cluster_property_set id="options">
                <nvpair id="o1" name="stonith-enabled" value="FENCING"/>
                <nvpair id="o2" name="placement-strategy" value="PLACEMENT"/>
              </cluster_property_set>
            </crm_config>
            <nodes>
              <node id="1" uname="n1"/>
              <node id="2" uname="n2">
                <utilization id="u2"><nvpair id="u2m" name="memory" value="8"/></utilization>
              </node>
            </nodes>
            <resources>
              <primitive id="a" class="ocf" provider="heartbeat" type="Dummy">
                <operations><op id="am" name="monitor" interval="10s"/></operations>
              </primitive>
              <primitive id="b" class="ocf" provider="heartbeat" type="Dummy"/>
              <primitive id="f" class="stonith" type="fence_dummy"/>
            </resources>
            <constraints/>
          </configuration>
          <status>
            <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
              <lrm id="1"><lrm_resources>HISTORY</lrm_resources></lrm>
            </node_state>
            <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
          </status>
        </cib>
        """;

  private static final String FAILED_MONITOR =
      """
        <lrm_resource id="a" class="ocf" provider="heartbeat" type="Dummy">
          <lrm_rsc_op id="a_last_0" operation_key="a_start_0" operation="start" call-id="1" rc-code="0"
            op-status="0" interval="0" transition-key="1:1:0:x" transition-magic="0:0;1:1:0:x"
            on_node="n1" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          <lrm_rsc_op id="a_last_failure_0" operation_key="a_monitor_10000" operation="monitor"
            call-id="2" rc-code="1" op-status="0" interval="10000" transition-key="2:1:0:x"
            transition-magic="0:1;2:1:0:x" on_node="n1" last-rc-change="1600000000"/>
        </lrm_resource>
        """;

  private static Decision decide(String cib, String rules, PlacementReasons recording)
      throws Exception {
    String drl =
        "package site;\nimport io.rulemaker.rules.fact.*;\nimport io.rulemaker.rules.place.*;\n"
            + "import io.rulemaker.rules.demand.*;\n"
            + rules;
    PolicySet policies =
        rules.isEmpty()
            ? PolicySet.builtIn()
            : PolicySet.builtIn()
                .with(UserPolicies.compile(List.of(new PolicySource("site.drl", drl))));
    String filled =
        cib.replace("HISTORY", "").replace("FENCING", "false").replace("PLACEMENT", "default");
    Element root = CibReader.parse(filled, "test");
    SchemaUpgrade.upgrade(root, notice -> {});
    Scheduler scheduler = new Scheduler(policies);
    ClusterSnapshot snapshot = new ClusterSnapshot(root, 1_700_000_000L);
    return scheduler.decide(scheduler.observe(snapshot, recording), ScoreListener.NONE);
  }

  private static String nodeOf(Decision decision, String resource) {
    Node node = decision.cluster().resource(resource).placement.assigned();
    return node == null ? "none" : node.name;
  }

  private static String rule(String conclusion) {
    return "rule \"r\" when ConfiguredResource( id == \"a\" ) then insertLogical( "
        + conclusion
        + " ); end\n";
  }

  @Test
  void locationScoreAttractsResource() throws Exception {
    assertEquals("n1", nodeOf(decide(CIB, "", new PlacementReasons()), "a"));
    String prefer = rule("new LocationScore( \"a\", \"n2\", 10, \"site\" )");
    assertEquals("n2", nodeOf(decide(CIB, prefer, new PlacementReasons()), "a"));
  }

  @Test
  void nodeBanExcludesNode() throws Exception {
    String veto = rule("new NodeBan( \"a\", \"n1\", \"site\" )");
    assertEquals("n2", nodeOf(decide(CIB, veto, new PlacementReasons()), "a"));
  }

  @Test
  void colocationPlacesResourcesTogether() throws Exception {
    assertEquals("n2", nodeOf(decide(CIB, "", new PlacementReasons()), "b"));
    String together = rule("new ColocationPreference( \"b\", \"a\", 1000000, \"site\" )");
    assertEquals("n1", nodeOf(decide(CIB, together, new PlacementReasons()), "b"));
  }

  @Test
  void policyOrderingDelaysStart() throws Exception {
    Decision decision =
        decide(CIB, rule("new OrderDemand( \"b\", \"a\" )"), new PlacementReasons());
    Action start = start(decision, "a");
    assertTrue(start.inputs.stream().anyMatch(input -> input.other.key.equals("b_start_0")));
    assertTrue(
        start(decide(CIB, "", new PlacementReasons()), "a").inputs.stream()
            .noneMatch(input -> input.other.key.equals("b_start_0")));
  }

  private static Action start(Decision decision, String resource) {
    return decision.cluster().actions.stream()
        .filter(action -> action.key.equals(resource + "_start_0"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void policyOverridesOnFail() throws Exception {
    String failed = CIB.replace("HISTORY", FAILED_MONITOR);
    assertTrue(decide(failed, "", new PlacementReasons()).cluster().resource("a").hasFailed());
    String ignore = rule("new OnFailDemand( \"a\", \"monitor\", \"ignore\" )");
    Decision decision = decide(failed, ignore, new PlacementReasons());
    assertTrue(!decision.cluster().resource("a").stopsToRecover());
    assertTrue(decision.cluster().resource("a").seen.failureIgnored());
  }

  @Test
  void failureLimitOverridesMigrationThreshold() throws Exception {
    Decision decision = decide(CIB, rule("new FailureLimit( \"a\", 2 )"), new PlacementReasons());
    assertEquals(2, decision.cluster().migrationThreshold(decision.cluster().resource("a")));
  }

  @Test
  void policyUtilizationAffectsPlacement() throws Exception {
    String cib = CIB.replace("PLACEMENT", "utilization");
    String demand = rule("new CapacityDemand( \"a\", \"memory\", 4 )");
    assertEquals("n2", nodeOf(decide(cib, demand, new PlacementReasons()), "a"));
  }

  @Test
  void policyFencesNodeUnlessAnotherRuleBlocksFencing() throws Exception {
    String cib = CIB.replace("FENCING", "true");
    String demand = rule("new FencingDemand( \"n2\", \"smoke\" )");
    Decision fenced = decide(cib, demand, new PlacementReasons());
    assertTrue(fenced.cluster().actions.stream().anyMatch(UserPolicyTest::isFencing));
    String held = demand + rule("new FencingHold( \"n2\" )").replace("\"r\"", "\"h\"");
    Decision notFenced = decide(cib, held, new PlacementReasons());
    assertTrue(notFenced.cluster().actions.stream().noneMatch(UserPolicyTest::isFencing));
    assertEquals(
        List.of(
            "rule \"h\" (site.drl) concludes hold for node n2, but rule \"r\" (site.drl) concludes fence; using hold"),
        PolicyReport.of(notFenced.cluster()).conflicts());
  }

  /** Returns one rule for each conclusion, named r0, r1 and so on. */
  private static String rules(String... conclusions) {
    return IntStream.range(0, conclusions.length)
        .mapToObj(i -> rule(conclusions[i].replace('\'', '"')).replace("\"r\"", "\"r" + i + "\""))
        .collect(Collectors.joining());
  }

  @Test
  void usesSaferValueWhenConclusionsConflict() throws Exception {
    String rules =
        rules(
            "new QuorumDemand( 'freeze' )",
            "new QuorumDemand( 'ignore' )",
            "new FailureLimit( 'a', 0 )",
            "new FailureLimit( 'a', 10 )",
            "new FailureLimit( 'a', 9 )",
            "new FailureLimit( 'b', 20 )",
            "new CapacityDemand( 'a', 'memory', 10 )",
            "new CapacityDemand( 'a', 'memory', 9 )",
            "new OnFailDemand( 'a', 'stop', 'fence' )",
            "new OnFailDemand( 'a', 'stop', 'ignore' )",
            "new OnFailDemand( 'a', 'monitor', 'ignore' )");
    Cluster cluster =
        decide(CIB.replace("FENCING", "true"), rules, new PlacementReasons()).cluster();
    assertEquals(QuorumPolicy.FREEZE, cluster.noQuorumPolicy());
    assertEquals(9, cluster.migrationThreshold(cluster.resource("a")));
    assertEquals(20, cluster.migrationThreshold(cluster.resource("b")));
    assertEquals(10, cluster.resource("a").config.utilization().get("memory"));
    assertEquals(Map.of("a/stop", "fence", "a/monitor", "ignore"), cluster.policyOnFail);
    assertEquals(
        List.of("r0 r1", "r4 r3", "r4 r2", "r6 r7", "r8 r9"),
        cluster.conflicts().stream()
            .map(each -> each.safer().rule() + " " + each.other().rule())
            .toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "new QuorumDemand( 'IGNORE'.toLowerCase() )",
        "new OnFailDemand( 'a', 'demote'.trim(), 'ignore' )",
        "new LocationScore( 'a', Map.of( 'n1', 0 ), RoleFilter.ANY, ProbeMode.NEVER, '', 0 )"
      })
  void rejectsUnsafeConclusionComputedAtRunTimeWithoutAnnotation(String conclusion) {
    String rules = "import java.util.Map;\n" + rules(conclusion);
    PolicyFailure failure =
        assertThrows(PolicyFailure.class, () -> decide(CIB, rules, new PlacementReasons()));
    assertEquals("site.drl", failure.file());
    assertTrue(failure.getMessage().contains("add @EndangersData"), failure.getMessage());
  }

  @Test
  void noQuorumPolicyFenceFallsBackToStopIfFencingIsDisabled() throws Exception {
    Decision decision = decide(CIB, rules("new QuorumDemand( 'fence' )"), new PlacementReasons());
    assertEquals(QuorumPolicy.STOP, decision.cluster().noQuorumPolicy());
  }

  @Test
  void warnsWhenPolicyRequestsFencingButFencingIsDisabled() throws Exception {
    Decision decision =
        decide(
            CIB.replace("FENCING", "false"),
            rule("new FencingDemand( \"n2\", \"smoke\" )"),
            new PlacementReasons());
    assertTrue(
        decision.cluster().problems.stream()
            .anyMatch(problem -> problem.message().contains("n2, but fencing is unavailable")));
  }

  private static boolean isFencing(Action action) {
    return action.is(Task.STONITH) && action.required() && "smoke".equals(action.reason());
  }

  @Test
  void userPolicyCanAllowStartWithoutQuorum() throws Exception {
    String cib = CIB.replace("have-quorum=\"1\"", "have-quorum=\"0\"");
    assertTrue(!start(decide(cib, "", new PlacementReasons()), "a").runnable());
    String ignore = rule("new QuorumDemand( \"ignore\" )").replace(" when", " @EndangersData when");
    assertTrue(start(decide(cib, ignore, new PlacementReasons()), "a").runnable());
  }

  @Test
  void explanationsNameFileAndRule() throws Exception {
    PlacementReasons recording = new PlacementReasons();
    String prefer = rule("new LocationScore( \"a\", \"n2\", 10, \"site\" )");
    Decision decision = decide(CIB, prefer, recording);
    String text =
        String.join(
            "\n",
            ExplanationText.of(
                new Explainer(decision, recording).resource(decision.cluster().resource("a"))));
    assertTrue(text.contains("rule \"r\" (site.drl)"), text);
  }

  @Test
  void reportsPolicyThatRefersToUnknownNode() throws Exception {
    Decision decision =
        decide(CIB, rule("new NodeBan( \"a\", \"nowhere\", \"site\" )"), new PlacementReasons());
    assertTrue(
        decision.cluster().problems.stream()
            .anyMatch(problem -> problem.message().contains("'nowhere'")));
  }

  /** The decision time, 1,700,000,000, is 22:13 in UTC and 07:13 in Tokyo. */
  @Test
  void policiesSeeHourInClusterTimeZone() throws Exception {
    String rule =
        """
        rule "nothing on n1 before eight" when
          DecisionTime( hour < 8 )
          ClusterNode( $node : name, name == "n1" )
          ConfiguredResource( $r : id )
        then insertLogical( new LocationScore( $r, $node, -1000000, "early" ) ); end
        """;
    String tokyo = "<nvpair id=\"tz\" name=\"time-zone\" value=\"Asia/Tokyo\"/>";
    String inTokyo = CIB.replace("<nvpair id=\"o1\"", tokyo + "<nvpair id=\"o1\"");
    String utc = inTokyo.replace("Asia/Tokyo", "UTC");
    assertEquals("n2", nodeOf(decide(inTokyo, rule, new PlacementReasons()), "a"));
    assertEquals("n1", nodeOf(decide(utc, rule, new PlacementReasons()), "a"));
  }
}

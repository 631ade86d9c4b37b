package io.rulemaker.scenarios.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.ScenarioReader;
import io.rulemaker.scenarios.replay.Replay;
import io.rulemaker.scenarios.replay.ReplayListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests each invariant with one scenario that violates it and one that narrowly satisfies it. */
class InvariantsTest {
  private static final String NODES =
      """
      node 1: n1 attributes rack=a lag=9
      node 2: n2 attributes rack=b lag=1
      node 3: n3 attributes rack=a lag=unknown
      rsc_defaults resource-stickiness=100
      """;
  private static final String FENCE =
      "primitive fence stonith:fence_dummy params pcmk_host_list=\"n1 n2 n3\"\n";
  private static final String WEB = "primitive web ocf:heartbeat:Dummy op monitor interval=1s\n";
  private static final String APP = "primitive app ocf:heartbeat:Dummy op monitor interval=1s\n";
  private static final String DB =
      """
      primitive db ocf:pacemaker:Stateful op monitor interval=1s role=Promoted
      clone db-clone db meta promotable=true
      """;

  /** Each rule applies to one resource, so that one compiled policy serves all tests. */
  private static final String POLICY =
      """
      package test;

      import io.rulemaker.rules.demand.FencingHold;
      import io.rulemaker.rules.fact.ClusterNode;
      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.fact.DecisionTime;
      import io.rulemaker.rules.fact.FailCount;
      import io.rulemaker.rules.fact.NodeAttribute;
      import io.rulemaker.rules.fact.Running;
      import io.rulemaker.rules.place.LocationScore;
      import io.rulemaker.rules.place.NodeBan;

      rule "web avoids nodes where it failed"
      when
          FailCount( resource == "web", $node : node )
      then
          insertLogical( new NodeBan( "web", $node, "failed" ) );
      end

      rule "app needs rack b"
      when
          ConfiguredResource( id == "app" )
          ClusterNode( $node : name )
          not NodeAttribute( node == $node, name == "rack", value == "b" )
      then
          insertLogical( new NodeBan( "app", $node, "wrong rack" ) );
      end

      rule "the node of held is not fenced"
      when
          ConfiguredResource( id == "held" )
      then
          insertLogical( new FencingHold( "n1" ) );
      end

      rule "restless leaves its node"
      when
          Running( resource == "restless", $node : node )
      then
          insertLogical( new LocationScore( "restless", $node, -1000, "restless" ) );
      end

      rule "ticking follows the minute"
      when
          ConfiguredResource( id == "ticking" )
          DecisionTime( $minute : minute )
      then
          insertLogical( new LocationScore( "ticking", "n" + ( 1 + $minute % 2 ), 1000, "tick" ) );
      end
      """;

  @TempDir Path directory;
  private final Set<String> intendedOutages = new TreeSet<>();
  private String policies = "[]";

  /** Returns the failures of a scenario as "STEP: EXPECTED: ACTUAL". */
  private List<String> failures(String resources, String invariants, String... steps)
      throws IOException, ScenarioException {
    String text =
        "invariants: {%s}\nsteps: [%s]\npolicies: %s\ncluster: |\n%s"
            .formatted(
                invariants, String.join(", ", steps), policies, (NODES + resources).indent(2));
    ReplayListener listener =
        new ReplayListener() {
          @Override
          public void intendedOutage(String service) {
            intendedOutages.add(service);
          }
        };
    Path file = Files.writeString(directory.resolve("s.yaml"), text);
    return Replay.run(ScenarioReader.read(file), listener).failures().stream()
        .map(each -> each.step() + ": " + each.expected() + ": " + each.actual())
        .toList();
  }

  private void usePolicy() throws IOException {
    Files.writeString(directory.resolve("p.drl"), POLICY);
    policies = "[p.drl]";
  }

  private static void assertFails(String pattern, List<String> failures) {
    assertTrue(!failures.isEmpty() && failures.get(0).matches(pattern), failures.toString());
  }

  @Test
  void measuresDowntimeFromPowerLossToCompletedStart() throws Exception {
    // Detection takes 7 s, fencing 3 s and the start 1 s.
    assertFails(
        "1: web is never down for more than 10.5 s: web was down for 11(\\.\\d+)? s",
        failures(WEB + FENCE, "max-downtime: {web: 10500ms}", "node-lost: n1"));
    assertEquals(List.of(), failures(WEB + FENCE, "max-downtime: {web: 12s}", "node-lost: n1"));
  }

  @Test
  void countsOngoingOutageUnlessResourceIsDisabled() throws Exception {
    String limit = "max-downtime: {web: 5s}";
    assertFails(
        "2: .*: web is still down after .*",
        failures(WEB + FENCE, limit, "standby: [n1, n2, n3]", "wait: 6s"));
    assertEquals(List.of(), failures(WEB + FENCE, limit, "stop: web", "wait: 6s", "start: web"));
  }

  @Test
  void treatsPromotableCloneAsDownWithoutPromotedInstance() throws Exception {
    assertFails(
        "1: db-clone is never down .*",
        failures(DB + FENCE, "max-downtime: {db-clone: 2s}", "node-lost: n1"));
  }

  @Test
  void detectsResourcesThatShareRack() throws Exception {
    String resources = WEB + APP + FENCE + "colocation apart -inf: app web\n";
    assertEquals(
        List.of("1: at most 1 of web, app per rack: web, app run in rack a"),
        failures(resources, "apart: {resources: [web, app], by: rack}", "standby: n2"));
    assertEquals(List.of(), failures(resources, "apart: {resources: [web, app]}", "standby: n2"));
  }

  @Test
  void detectsInstancesOfOneCloneThatShareRack() throws Exception {
    String resources =
        WEB
            + APP
            + FENCE
            + "group shop web app\nclone shops shop meta clone-max=2\n"
            + "location last shops -inf: n3\n";
    assertEquals(
        List.of(
            "1: at most 1 of the instances of shops per rack: 2 instances of web run in rack a"),
        failures(
            resources.replace("-inf: n3", "10: n2"),
            "apart: {resources: shops, by: rack}",
            "standby: n2"));
    assertEquals(
        List.of(), failures(resources, "apart: {resources: shops, by: rack}", "standby: n2"));
  }

  @Test
  void reportsResourceThatRunsWithoutItsPartner() throws Exception {
    assertEquals(
        List.of("1: app shares a node with web: app runs on n1 without a partner"),
        failures(
            WEB + APP + FENCE + "location a app 10: n1\nlocation w web 10: n1\n",
            "together: {resource: app, with: web}",
            "stop: web"));
  }

  @Test
  void reportsPromotionOnNodeWhoseAttributeIsNotNumeric() throws Exception {
    assertEquals(
        List.of(
            "1: db is promoted only on nodes with lag <= 10: db is promoted on n3, where lag=unknown"),
        failures(
            DB + FENCE,
            "promoted-only-on: {resource: db, attribute: lag, max: 10}",
            "standby: [n1, n2]"));
  }

  @Test
  void reportsResourceThatRunsOnUnlistedNode() throws Exception {
    assertEquals(
        List.of("1: web runs only on n1, n2: web runs on n3"),
        failures(WEB + FENCE, "only-on: {resource: web, nodes: [n1, n2]}", "standby: [n1, n2]"));
  }

  @Test
  void reportsSecondPromotedInstanceAsSplitBrainUnlessExpected() throws Exception {
    String unfenced = DB + "property stonith-enabled=false no-quorum-policy=ignore\n";
    assertEquals(
        List.of("1: no split brain: db was promoted on n2 while it was promoted on n1"),
        failures(unfenced, "", "cut: n1"));
    assertEquals(
        List.of(), failures(unfenced, "", "{cut: n1, expect: {promoted: {db: [n1, n2]}}}"));
  }

  @Test
  void reportsUnrecoveredFailureOnlyIfMonitorIsMissing() throws Exception {
    String web = "primitive web ocf:heartbeat:Dummy";
    assertFails(
        "1: no needless outage caused by a missing monitor: web has failed on n1.*",
        failures(web + "\n" + FENCE, "", "service-fails: web"));
    assertEquals(
        List.of(),
        failures(
            web + " op monitor interval=1s on-fail=ignore\n" + FENCE, "", "service-fails: web"));
  }

  @Test
  void reportsFailoverBlockedByFencingOnlyWithQuorum() throws Exception {
    assertFails(
        "1: .* by failed fencing: web cannot start, because n1 could not be fenced",
        failures(WEB + FENCE.replace("n1 ", ""), "", "node-lost: n1"));
    assertEquals(List.of(), failures(WEB + FENCE, "", "node-lost: [n1, n2]"));
  }

  @Test
  void reportsPolicyOutageThatClusterRestartWouldEnd() throws Exception {
    usePolicy();
    String[] steps = {"service-fails: web", "service-fails: web", "service-fails: web"};
    assertFails(
        "3: no needless outage caused by a policy: .* web down: .*avoids nodes where it failed.*",
        failures(WEB + FENCE, "", steps));
    assertEquals(List.of(), failures(WEB + FENCE, "may-stop: web", steps));
  }

  @Test
  void acceptsIntendedBanUnlessResourceMustRun() throws Exception {
    usePolicy();
    assertEquals(List.of(), failures(APP + FENCE, "", "standby: n2"));
    assertEquals(Set.of("app"), intendedOutages);
    assertFails(
        "1: .* policies keep app down: .*app needs rack b.*",
        failures(APP + FENCE, "must-run: app", "standby: n2"));
  }

  @Test
  void acceptsOutageWhenPolicyPreventsFailover() throws Exception {
    usePolicy();
    assertEquals(
        List.of(),
        failures(
            WEB + FENCE + "location first web 20: n1\nlocation second web 10: n2\n",
            "",
            "service-fails: web",
            "service-fails: web",
            "node-lost: n3"));
    assertEquals(Set.of("web"), intendedOutages);
  }

  @Test
  void acceptsOutageCausedByFencingHoldUnlessResourceMustRun() throws Exception {
    usePolicy();
    String held = WEB.replace("web", "held") + FENCE + "location first held 20: n1\n";
    assertEquals(List.of(), failures(held, "", "node-lost: n1"));
    assertEquals(Set.of("held"), intendedOutages);
    assertFails(
        "1: .* by a policy: policies keep held down: the fencing of n1 is on hold",
        failures(held, "must-run: held", "node-lost: n1"));
  }

  @Test
  void reportsPolicyThatIsDisabledForOscillating() throws Exception {
    usePolicy();
    String restless = WEB.replace("web", "restless") + FENCE;
    assertFails(
        "\\d: no policy oscillates or is disabled: .*restless leaves its node.*",
        failures(restless, "", "standby: n3"));
    assertEquals(1, failures(restless, "no-oscillation: false", "standby: n3").size());
    assertEquals(
        List.of(), failures(restless, "", "{standby: n3, expect: {disabled-policies: p.drl}}"));
  }

  @Test
  void reportsTimeDrivenOscillation() throws Exception {
    usePolicy();
    String ticking =
        "primitive ticking ocf:heartbeat:Dummy\nproperty cluster-recheck-interval=20s\n";
    assertFails(
        "1: no oscillation: start ticking on n2 was repeated after \\d+ s of waiting",
        failures(ticking + FENCE, "", "wait: 210s"));
  }

  @Test
  void retryOfAFailedStartIsNotOscillation() throws Exception {
    String delayed =
        """
        primitive late ocf:heartbeat:Dummy
        location not-yet late rule -inf: #uname ne n1 or date lt 2026-01-01T00:01:00Z
        property start-failure-is-fatal=false cluster-recheck-interval=20s
        """;
    String startFailsOnce = "operation-fails: {resource: late, operation: start, times: 1}";
    assertEquals(List.of(), failures(delayed + FENCE, "", startFailsOnce, "wait: 2m"));
  }

  @Test
  void rejectsInvariantsThatCannotFail() {
    assertRejected("max-downtme: {web: 5s}", "key 'max-downtme' (did you mean 'max-downtime'?)");
    assertRejected("max-downtime: {wep: 5s}", "resource 'wep' (did you mean 'web'?)");
    assertRejected("only-on: {resource: web, nodes: n11}", "unknown node 'n11'");
    assertRejected("apart: {resources: [web, app], by: rak}", "'rak' (did you mean 'rack'?)");
    assertRejected("apart: {resources: [web, web]}", "'resources' must list more than 1");
    assertRejected("apart: {resources: web}", "'resources' must list a clone or several");
    assertRejected("promoted-only-on: {resource: web, nodes: n1}", "'web' is not promotable");
    assertRejected("no-needless-outage: false, must-run: web", "have no effect");
  }

  private void assertRejected(String invariants, String problem) {
    String message =
        assertThrows(ScenarioException.class, () -> failures(WEB + APP, invariants)).getMessage();
    assertTrue(message.contains("s.yaml:1: ") && message.contains(problem), message);
  }
}

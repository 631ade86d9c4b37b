package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.rules.PolicySource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Verifies that previews match what the cluster would do under its active policies. */
class PreviewTest extends LiveConnectionTest {
  private static final PolicySource NEVER_ON_N1 =
      new PolicySource(
          "never-on-n1.drl",
          """
          package site;
          import io.rulemaker.rules.fact.ConfiguredResource;
          import io.rulemaker.rules.place.NodeBan;
          rule "nothing new on n1"
          when
              ConfiguredResource( $new : id, id == "new" )
          then
              insertLogical( new NodeBan( $new, "n1", "n1 is full" ) );
          end
          """);

  private static final String[] ONLY_ON_N1 = {"configure", "location", "l", "new", "inf:", "n1"};

  @Test
  void dryRunHonorsCustomPolicies() {
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy", "meta", "target-role=Stopped");
    String[] change = {"resource", "start", "new", "--dry-run"};
    ok(ONLY_ON_N1);
    assertTrue(startsOnN1(ok(change)), output);
    assertTrue(output.contains("constraint l)"), output);
    cluster.policies = List.of(NEVER_ON_N1);
    assertFalse(startsOnN1(ok(change)), output);
  }

  @Test
  void dryRunShowsDiffFollowedByResultingActions() {
    cluster.carriesOut = true;
    ok("resource", "stop", "db");
    String vip = ok("configure", "show", "vip", "--output-as=xml");
    ok("configure", "load", vip.replace("interval=\"10s", "interval=\"20s"), "--dry-run");
    assertTrue(
        output.matches(
            "(?s).*\n-\top monitor interval=10s\n\\+\top monitor interval=20s\n.*would:\n.*"),
        output);
    assertTrue(output.contains("* Cancel     vip ( n1 ) monitor every 10s\n"), output);
    assertTrue(output.contains("* Schedule   vip ( n1 ) monitor every 20s\n"), output);
  }

  @Test
  void dryRunShowsDroppedOptionsButNoPasswords() {
    ok("configure", "primitive", "f", "stonith:fence_x", "params", "delay=5", "password=hunter22");
    String without = "<primitive id='f' class='stonith' type='fence_x'/>";
    ok("configure", "load", without, "--dry-run");
    assertTrue(output.contains("\n-\tparams delay=5 password="), output);
    assertFalse(output.contains("hunter22"), output);
  }

  @Test
  void explainAndSimulateHonorCustomPolicies() {
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy");
    ok(ONLY_ON_N1);
    assertTrue(ok("explain", "--live", "new", "n1").contains("n1."), output);
    cluster.policies = List.of(NEVER_ON_N1);
    String outputText = ok("explain", "--live", "new", "n1");
    assertTrue(outputText.contains("new does not run on n1"), outputText);
    assertTrue(outputText.contains("nothing new on n1"), outputText);
    assertFalse(startsOnN1(ok("simulate", "--live-check", "-R")), output);
  }

  /**
   * The dry run must ignore the failed start, as the leader would, because the resource's
   * parameters have changed since the failure.
   */
  @Test
  void dryRunPredictsStartOfFailedResourceAfterParameterChange() {
    newOnN1(
        """
        <lrm_resource id="new" class="ocf" provider="heartbeat" type="Dummy">
          <lrm_rsc_op id="new_last_failure_0" operation_key="new_start_0" operation="start" transition-key="2:3:0:1" transition-magic="0:6;2:3:0:1" call-id="9" rc-code="6" op-status="0" interval="0" last-rc-change="1795000000" op-digest="0123456789abcdef0123456789abcdef"/>
        </lrm_resource>""");
    assertTrue(startsOnN1(ok("resource", "param", "new", "state=/run/new", "--dry-run")), output);
  }

  /**
   * After the parameter change, the dry run must clear the old monitor failure but still treat the
   * resource as running, as the leader would.
   */
  @Test
  void dryRunPredictsRestartOfRunningResourceWithOldFailure() {
    newOnN1(
        """
        <lrm_resource id="new" class="ocf" provider="heartbeat" type="Dummy">
          <lrm_rsc_op id="new_last_failure_0" operation_key="new_monitor_10000" operation="monitor" transition-key="2:3:0:1" transition-magic="0:7;2:3:0:1" call-id="9" rc-code="7" op-status="0" interval="10000" last-rc-change="1795000000" op-digest="0123456789abcdef0123456789abcdef"/>
          <lrm_rsc_op id="new_last_0" operation_key="new_start_0" operation="start" transition-key="2:4:0:1" transition-magic="0:0;2:4:0:1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1795000010" op-digest="0123456789abcdef0123456789abcdef"/>
        </lrm_resource>""");
    String preview = ok("resource", "param", "new", "state=/run/new", "--dry-run");
    assertFalse(startsOnN1(preview), preview);
    assertTrue(preview.contains("Restart"), preview);
  }

  /**
   * Configures the resource {@code new} with an INFINITY preference for n1 and the given operation
   * history on n1.
   */
  private void newOnN1(String history) {
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy");
    ok(ONLY_ON_N1);
    cluster.cib =
        FakeCluster.read(
            cluster.text().replaceFirst("<lrm_resources>", "<lrm_resources>" + history));
  }

  private static boolean startsOnN1(String summary) {
    return summary.lines().anyMatch(line -> line.matches(".*Start +new +\\( +n1 \\).*"));
  }

  @Test
  void dryRunStartsNothingWhereItsAgentIsMissing() {
    cluster.onThisMachine = true;
    String[] change = {"configure", "primitive", "new", "ocf:nobody:Nothing", "--dry-run"};
    assertTrue(ok(change).matches("(?s).*Start +new +\\( +n2 \\).*"), output);

    cluster.emptyHost = "n2";
    assertFalse(ok(change).matches("(?s).*Start +new .*"), output);
    assertFalse(output.contains("+location"), output);
  }
}

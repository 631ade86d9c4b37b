package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.membership.Command;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.scheduler.policy.PolicyReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands for policies in the replicated configuration. */
@Tag("system")
class ClusterPoliciesTest extends LiveConnectionTest {
  private static final String NEVER_ON_N1 =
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
      """;

  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void writePolicy() throws IOException {
    file = Files.writeString(directory.resolve("full.drl"), NEVER_ON_N1);
  }

  @Test
  void tryAssumesThatNodesOfTextFileAreOnline() throws IOException {
    String text = "node 1: n1\nnode 2: n2\nproperty stonith-enabled=false\nprimitive new Dummy\n";
    Path crm = Files.writeString(directory.resolve("cluster.crm"), text);

    ok("-f", crm.toString(), "policy", "try", file.toString());

    assertTrue(output.contains("1 of 1 decision differs"), output);
  }

  @Test
  void loadedPolicyIsListedUntilRemoved() {
    assertEquals("No custom policies.\n", ok("policy", "list"));
    assertEquals("Loaded full.drl\n", ok("policy", "load", directory.toString()));
    assertEquals("full.drl: 1 rule\n", ok("policy", "list"));
    assertEquals(NEVER_ON_N1, ok("policy", "show", "full.drl"));
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy");
    assertEquals(
        NEVER_ON_N1, ok("policy", "show", "full.drl"), "an unrelated change must keep the policy");
    assertEquals("Removed full.drl\n", ok("policy", "remove", "full.drl"));
    String error = refused(105, "policy", "remove", "full.drl");
    assertTrue(error.contains("Policy 'full.drl' not found"), error);
  }

  @Test
  void libraryPoliciesDoNotReplaceEachOther() {
    ok("policy", "load", "../../docs/library/licensed-hosts");
    ok("policy", "load", "../../docs/library/cordon");

    assertEquals("licensed-hosts.drl: 1 rule\ncordon.drl: 1 rule\n", ok("policy", "list"));
  }

  @Test
  void replacingUnrelatedPolicyRequiresForce() throws IOException {
    ok("policy", "load", file.toString());
    Files.writeString(file, NEVER_ON_N1.replace("site", "other").replace("nothing", "no"));

    String error = refused(108, "policy", "load", file.toString());

    assertTrue(error.contains("would remove the rule \"nothing new on n1\""), error);
    assertEquals(NEVER_ON_N1, ok("policy", "show", "full.drl"));
    ok("policy", "load", "--force", file.toString());
    assertTrue(errors.contains("replacing full.drl removes the rule \"nothing new"), errors);
  }

  @Test
  void replacementAndUndoListOnlyTheRemovedRules() throws IOException {
    ok("policy", "load", file.toString());
    Files.writeString(
        file, NEVER_ON_N1 + "// rule \"old\"\nrule extra enabled false when then end");
    ok("policy", "load", file.toString());
    assertFalse(errors.contains("removes"), errors);

    ok("configure", "undo", "--policies");

    assertTrue(errors.contains("replacing full.drl removes the rule \"extra\"\n"), errors);
  }

  /**
   * Right after a policy is removed, the leader still reports it as active. Loading the policy
   * again must succeed anyway.
   */
  @Test
  void loadsPolicyAgainRightAfterItsRemoval() {
    cluster.policies = List.of(new PolicySource("full.drl", NEVER_ON_N1));
    assertEquals("Loaded full.drl\n", ok("policy", "load", file.toString()));
  }

  @Test
  void dryRunUsesPolicyWithoutLoadingIt() {
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy", "meta", "target-role=Stopped");
    ok("configure", "location", "l", "new", "inf:", "n1");
    assertTrue(ok("resource", "start", "new", "--dry-run").contains("n1 )"), output);
    ok("resource", "start", "new");
    assertTrue(
        ok("policy", "load", "--dry-run", file.toString()).matches("(?s).*new +\\( +n2 \\).*"),
        output);
    assertEquals("No custom policies.\n", ok("policy", "list"));
  }

  @Test
  void replacingConfigurationWithCrmshTextKeepsPolicies() throws IOException {
    ok("policy", "load", file.toString());
    Path other =
        Files.writeString(directory.resolve("other.crm"), "primitive x ocf:heartbeat:Dummy\n");
    ok("configure", "replace", "--force", other.toString());
    assertEquals(NEVER_ON_N1, ok("policy", "show", "full.drl"));
  }

  @Test
  void rejectsInvalidPolicyWithLineNumber() throws IOException {
    Files.writeString(file, NEVER_ON_N1.replace("ConfiguredResource(", "ConfiguredResorce("));
    String error = refused(78, "policy", "load", file.toString());
    assertTrue(error.contains("full.drl:6:"), error);
    assertEquals("No custom policies.\n", ok("policy", "list"));
  }

  @Test
  void listsOverriddenRules() throws IOException {
    String rule = "an unclean node is fenced";
    Files.writeString(
        file,
        "package io.rulemaker.policies.fence;\nrule \"%s\" @EndangersData enabled false when then end"
            .formatted(rule));
    ok("policy", "load", file.toString());
    String change = "rule \"" + rule + "\" is disabled by full.drl:2\n";
    assertTrue(ok("policy", "list").endsWith("  built-in " + change), output);
  }

  @Test
  void policyThatIgnoresQuorumMustDeclareDataRisk() throws Exception {
    String text =
        """
        import io.rulemaker.rules.demand.QuorumDemand;
        rule "go on" when then insertLogical( new QuorumDemand( "ignore" ) ); end
        """;
    Files.writeString(file, text);
    assertTrue(refused(78, "policy", "check", file.toString()).contains("add @EndangersData"));
    assertTrue(refused(78, "policy", "load", file.toString()).contains("add @EndangersData"));

    String annotated =
        text.replace(" when", " @EndangersData when")
            + text.lines()
                .skip(1)
                .findFirst()
                .orElseThrow()
                .replace("go on", "halt")
                .replace("ignore", "stop");
    Files.writeString(file, annotated);
    ok("policy", "load", file.toString());
    // Record the report of a decision, as a leader does.
    Cluster decided = Cibs.observe(cluster.cib, PolicySet.of(ConfiguredPolicies.of(cluster.cib)));
    PolicyRecord.NONE.decided(List.of(), PolicyReport.of(decided)).writeTo(cluster.cib);
    assertTrue(
        ok("status").matches("(?s).*DATA AT RISK[^\n]*rule \"go on\" \\(full.drl:2\\).*"), output);
    assertTrue(
        output.matches("(?s).*Policy conflict: rule \"halt\"[^\n]*rule \"go on\".*"), output);
  }

  @Test
  void enablesOnlyDisabledPolicies() {
    PolicyRecord.NONE
        .with(new DisabledPolicy("/etc/a.drl", "1", true, "it failed"))
        .writeTo(cluster.cib);
    assertTrue(ok("policy", "list").startsWith("/etc/a.drl: DISABLED\n"), output);
    assertTrue(refused(105, "policy", "enable", "a.drl").contains("[/etc/a.drl]"), errors);
    ok("policy", "enable", "--dry-run");
    assertEquals(List.of(), cluster.receivedCommands);
    ok("policy", "enable");
    assertEquals(List.of(new Command.EnablePolicy("/etc/a.drl")), cluster.receivedCommands);
  }

  private void loadFragilePolicy() throws IOException {
    Files.writeString(
        file,
        """
        import io.rulemaker.rules.fact.ResourceMeta;
        import io.rulemaker.rules.place.LocationScore;
        rule "weight" when ResourceMeta( $r : resource, name == "weight", $v : value )
        then insertLogical( new LocationScore( $r, "n1", 100 / Integer.parseInt( $v ), "" ) ); end
        """);
    ok("policy", "load", file.toString());
    cluster.policies = ConfiguredPolicies.of(cluster.cib);
  }

  @Test
  void refusesConfigurationChangeThatWouldDisablePolicy() throws IOException {
    loadFragilePolicy();
    String error =
        refused(78, "configure", "primitive", "new", "ocf:heartbeat:Dummy", "meta", "weight=0");
    assertTrue(error.contains("the change would disable policy full.drl: full.drl:4:"), error);
    assertFalse(section("resources").contains("id=\"new\""));
    ok("configure", "primitive", "--force", "new", "ocf:heartbeat:Dummy", "meta", "weight=0");
    assertTrue(section("resources").contains("id=\"new\""));
    ok("configure", "primitive", "unrelated", "ocf:heartbeat:Dummy");
    assertTrue(section("resources").contains("id=\"unrelated\""));
  }

  @Test
  void failingPolicyDoesNotBlockUndoOrRemoval() throws IOException {
    loadFragilePolicy();
    Path other = Files.writeString(directory.resolve("other.drl"), NEVER_ON_N1);
    ok("policy", "load", other.toString());
    ok("configure", "primitive", "--force", "new", "ocf:heartbeat:Dummy", "meta", "weight=0");
    ok("policy", "remove", "other.drl");
    assertEquals("full.drl: 1 rule\n", ok("policy", "list"));
    ok("configure", "undo", "--policies");
    assertEquals("full.drl: 1 rule\nother.drl: 1 rule\n", ok("policy", "list"));
  }

  @Test
  void rejectsTwoFilesWithSameName() throws IOException {
    Path other = Files.createDirectory(directory.resolve("other")).resolve("full.drl");
    Files.writeString(other, NEVER_ON_N1.replace("nothing new", "nothing"));
    String error = refused(78, "policy", "load", file.toString(), other.toString());
    assertTrue(error.contains("full.drl' has the same name"), error);
    assertEquals("No custom policies.\n", ok("policy", "list"));
  }

  @Test
  void loadsPolicyLargerThanAgentParameterLimit() throws IOException {
    Files.writeString(file, "// why\n".repeat(50_000) + NEVER_ON_N1);
    assertEquals("Loaded full.drl\n", ok("policy", "load", file.toString()));
  }

  @Test
  void checkShowsChangedPolicyText() throws IOException {
    ok("policy", "load", file.toString());
    ok("configure", "load", "--check", file.toString());
    Files.writeString(file, NEVER_ON_N1.replace("n1 is full", "n1 is slow"));
    assertEquals(1, run("configure", "load", "--check", file.toString()), errors);
    assertTrue(output.contains("n1 is slow"), output);
  }

  @Test
  void undoCanRestoreOnlyPolicies() throws IOException {
    ok("policy", "load", file.toString());
    Files.writeString(file, NEVER_ON_N1.replace("n1 is full", "n1 is slow"));
    ok("policy", "load", file.toString());
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy");
    assertEquals(2, ok("configure", "history").split("Loaded full.drl", -1).length - 1, output);
    ok("configure", "undo", "--policies");
    assertEquals(NEVER_ON_N1, ok("policy", "show", "full.drl"));
    assertTrue(section("resources").contains("id=\"new\""));
    ok("configure", "undo", "--policies", "0.5");
    assertEquals("No custom policies.\n", ok("policy", "list"));
  }

  @Test
  void undoRevertsChangeListedInHistory() {
    String before = section("resources");
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy");
    assertTrue(ok("configure", "history").startsWith("0.6  "), output);
    assertTrue(ok("configure", "diff").contains("+primitive new "), output);
    assertTrue(ok("configure", "undo", "--dry-run").contains("[dry run] Reverted"), output);
    ok("configure", "undo");
    assertEquals(before, section("resources"));
    ok("configure", "undo");
    assertTrue(section("resources").contains("id=\"new\""), "the second change reverts the first");
    String error = refused(105, "configure", "undo", "0.99");
    assertTrue(error.contains("version '0.99' not found"), error);
  }

  @Test
  void policyTryComparesDecisionsForLiveClusterAndSavedInputs() throws IOException {
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy");
    Path inputs = Files.createDirectory(directory.resolve("inputs"));
    Files.writeString(inputs.resolve("pe-input-1"), CibWriter.write(cluster.cib));
    ok("configure", "location", "l", "new", "inf:", "n1");
    ok("policy", "try", "--inputs", inputs.toString(), file.toString());
    assertTrue(output.matches("(?s)now:\\n.*- Start +new .*n1.*1 of 2 decisions differ\n"), output);
    assertEquals("No custom policies.\n", ok("policy", "list"));
  }

  @Test
  void tryAndLoadWarnIfFailureIsNoLongerSurvived() throws IOException {
    ok("property", "set", "no-quorum-policy=ignore");
    ok("policy", "try", file.toString());
    assertTrue(errors.matches("rulemaker: warning: .*no resource 'new'.*\n"), errors);
    Files.writeString(file, NEVER_ON_N1.replace("\"new\"", "\"web\"").replace("\"n1\"", "\"\""));
    ok("policy", "try", file.toString());
    assertTrue(errors.contains("apache, vip would not run"), errors);
    Files.writeString(file, NEVER_ON_N1.replace("\"new\"", "\"web\"").replace("n1", "n2"));
    for (String command : List.of("try", "load")) {
      ok("policy", command, file.toString());
      assertTrue(errors.contains("apache, vip would stop if node n1 loses power"), errors);
    }
  }
}

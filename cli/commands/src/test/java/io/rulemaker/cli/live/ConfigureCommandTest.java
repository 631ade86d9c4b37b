package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.ConfigurationView;
import io.rulemaker.admin.DocumentChanges;
import io.rulemaker.admin.FakeCluster;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cli.ChildCommand;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code rulemaker configure} commands. */
class ConfigureCommandTest extends LiveConnectionTest {
  @TempDir Path directory;

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("input"), text).toString();
  }

  @Test
  void requiresForceToRemoveAllResources() throws IOException {
    String empty = file("<cib/>");
    String refusal = refused(ExitCodes.BAD_CONFIGURATION, "configure", "replace", empty);
    assertTrue(refusal.contains("would stop and remove all 3 resources"), refusal);
    ok("configure", "replace", empty, "--force");
  }

  /** Returns the change that {@code configure edit db} applies if the user adds a parameter. */
  private Change editOfDb() {
    Element db = new ConfigurationView(cluster.cib.copy(), List.of()).find("db");
    return DocumentChanges.saveEdited(
        List.of(db),
        new ConfigurationSource("the edited text", "primitive db ocf:heartbeat:Dummy params a=1"));
  }

  private void apply(Change change) {
    new Admin(cluster, Caller.local()).apply(change, ChangeOptions.DEFAULT);
  }

  @Test
  void editOfObjectFailsIfThatObjectChangedMeanwhile() {
    Change edit = editOfDb();
    ok("resource", "stop", "db");
    AdminException failure = assertThrows(AdminException.class, () -> apply(edit));
    assertEquals(AdminException.Kind.TRY_AGAIN, failure.kind());
    assertTrue(ok("configure", "show", "db").contains("target-role=Stopped"), output);
  }

  @Test
  void editOfObjectKeepsConcurrentChangesToOtherObjects() {
    Change edit = editOfDb();
    ok("resource", "stop", "web");
    apply(edit);
    assertTrue(ok("configure", "show", "db").contains("a=1"), output);
    assertTrue(ok("configure", "show", "web").contains("target-role=Stopped"), output);
  }

  @Test
  void editRejectsXmlOptionWithIdsBeforeOpeningEditor() throws IOException {
    Path opened = directory.resolve("opened");
    Path editor = ChildCommand.script(directory.resolve("editor"), ": > '" + opened + "'");
    Map<String, String> environment =
        Map.of("VISUAL", editor.toString(), "CIB_file", file(FakeCluster.DOCUMENT));
    ChildCommand edit = ChildCommand.run(environment, "configure", "edit", "db", "--xml");
    assertFalse(Files.exists(opened), edit.output());
    assertEquals(ExitCodes.USAGE, edit.exitCode(), edit.output());
    assertTrue(edit.output().contains("--xml cannot be combined with IDs"), edit.output());
  }

  @Test
  void showPrintsCrmshSyntax() {
    assertEquals(
        """
        node 1: n1
        node 2: n2 \\
        \tattributes rack=b
        node 3: n3
        primitive vip ocf:heartbeat:IPaddr2 \\
        \tparams ip=10.0.0.1 \\
        \top monitor interval=10s
        primitive apache ocf:heartbeat:apache
        group web vip apache
        primitive st ocf:pacemaker:Stateful
        clone ms st \\
        \tmeta promotable=true
        primitive db ocf:heartbeat:Dummy
        rsc_ticket db-needs-T T: db
        property cib-bootstrap-options: stonith-enabled=false cluster-name=demo
        """,
        ok("configure", "show"));
    assertEquals("primitive db ocf:heartbeat:Dummy\n", ok("configure", "show", "db"));
    assertTrue(ok("configure", "show", "--output-as=xml").startsWith("<cib "));
    assertFalse(output.contains("<status>"));
    assertTrue(ok("configure", "show", "db", "--output-as=json").contains("\"id\" : \"db\""));
    assertTrue(refused(105, "configure", "show", "zz").contains("'zz'"));
  }

  @Test
  void showOutputRoundTripsThroughReplace() throws IOException {
    String before = CibWriter.write(cluster.cib.child("configuration"));
    String text = ok("configure", "show");
    ok("configure", "replace", file(text));
    assertEquals(text, ok("configure", "show"));
    String xml = ok("configure", "show", "--output-as=xml");
    cluster.cib = FakeCluster.read(FakeCluster.DOCUMENT);
    assertTrue(
        ok("configure", "replace", file(FakeCluster.DOCUMENT)).contains("Nothing to change"));
    assertEquals(before, CibWriter.write(cluster.cib.child("configuration")));
    assertFalse(xml.isEmpty());
  }

  @Test
  void loadReplacesOnlyObjectsWithSameId() throws IOException {
    ok(
        "configure",
        "load",
        file("primitive new ocf:heartbeat:Dummy\nprimitive db lsb:db\norder o web db\ncommit\n"));
    assertTrue(section("resources").contains("<primitive id=\"new\""));
    assertTrue(section("resources").contains("<primitive id=\"db\" class=\"lsb\" type=\"db\"/>"));
    assertTrue(section("constraints").contains("<rsc_order id=\"o\""));
    assertTrue(section("resources").contains("<group id=\"web\">"));
    assertEquals(1, cluster.receivedCommands.size());
  }

  @Test
  void loadMergesXmlById() throws IOException {
    ok(
        "configure",
        "load",
        file(
            """
            <?xml version="1.0"?>
            <configuration>
              <crm_config><cluster_property_set id="cib-bootstrap-options">
                <nvpair id="x" name="no-quorum-policy" value="freeze"/>
              </cluster_property_set></crm_config>
              <resources><primitive id="db" class="lsb" type="db"/></resources>
            </configuration>
            """));
    assertTrue(section("crm_config").contains("stonith-enabled"));
    assertTrue(section("crm_config").contains("freeze"));
    assertTrue(section("resources").contains("class=\"lsb\" type=\"db\""));
    assertTrue(section("resources").contains("<group id=\"web\">"));
  }

  @Test
  void replaceRemovesUnlistedObjectsButKeepsNodes() throws IOException {
    ok("configure", "replace", file("primitive only ocf:heartbeat:Dummy\nproperty a=1"), "--force");
    assertEquals(
        """
        node 1: n1
        node 2: n2 \\
        \tattributes rack=b
        node 3: n3
        primitive only ocf:heartbeat:Dummy
        property cib-bootstrap-options: cluster-name=demo a=1
        """,
        ok("configure", "show"));
  }

  @Test
  void rejectsInvalidInputInOneLine() throws IOException {
    assertTrue(refused(65, "configure", "load", directory + "/none").contains("no such file"));
    assertTrue(refused(65, "configure", "load", file("<cib><configuration>")).lines().count() == 1);
    assertTrue(refused(65, "configure", "load", file("<other/>")).contains("<other>"));
    assertTrue(refused(64, "configure", "load", file("group g\n")).contains("line 1"));
    assertTrue(
        refused(78, "configure", "load", file("order o web nothing"))
            .contains("nothing was changed"));
    assertTrue(cluster.receivedCommands.isEmpty());
  }

  @Test
  void acceptsCrmshStatementsAsCommands() {
    ok(
        "configure",
        "primitive",
        "ip2",
        "IPaddr2",
        "params",
        "ip=10.0.0.9",
        "op",
        "monitor",
        "interval=5s");
    ok("configure", "location", "l", "ip2", "-inf:", "n1");
    ok("configure", "clone", "C", "ip2");
    assertTrue(section("constraints").contains("rsc=\"C\" score=\"-INFINITY\" node=\"n1\""));
    assertTrue(
        refused(108, "configure", "primitive", "ip2", "lsb:x").contains("'ip2' already exists"));
    assertTrue(
        refused(64, "configure", "location", "l2", "db", "much", "n1")
            .contains("invalid score 'much'"));
    ok("configure", "rsc_template", "t", "ocf:pacemaker:Dummy");
    ok("configure", "primitive", "p", "@t", "--dry-run");
    ok("configure", "delete", "C", "t");
    assertFalse(section("resources").contains("\"C\""));
  }

  @Test
  void warnsAboutAgentNotInstalledLocally() throws IOException {
    cluster.onThisMachine = true;
    ok("configure", "primitive", "new", "ocf:nobody:Nothing");
    assertTrue(
        errors.contains(
            "warning: agent 'ocf:nobody:Nothing' of resource 'new' is not installed on this node"),
        errors);
    assertTrue(section("resources").contains("<primitive id=\"new\""));
    ok("property", "set", "a=b");
    assertEquals("", errors, "existing warnings are not repeated");
    ok("configure", "load", file("primitive other ocf:nobody:Thing"), "--dry-run");
    assertTrue(errors.contains("'ocf:nobody:Thing'"), errors);
  }

  @Test
  void skipsAgentCheckForRemoteMember() {
    ok("configure", "primitive", "new", "ocf:nobody:Nothing", "op", "monitor", "interval=10s");
    assertEquals("", errors);
  }

  @Test
  void verifyReportsProblemsOfActiveConfiguration() {
    run("verify");
    assertTrue(output.contains("<primitive id=\"apache\">: no monitor"), output);
  }

  @Test
  void sendsLoadAsSingleCommandWithExpectedVersion() throws IOException {
    ok("configure", "load", file("primitive x lsb:x\nprimitive y lsb:y"));
    assertEquals("0.5", onlyCommand(Command.ChangeConfiguration.class).expected());
  }
}

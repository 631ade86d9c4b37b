package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.membership.Command;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests commands in the syntax of crm, pcs and the Pacemaker and Corosync tools. */
class TypedCommandsTest extends LiveConnectionTest {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private static final String VALID_CIB =
      """
<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
  <configuration>
    <crm_config/>
    <nodes><node id="1" uname="n1"/></nodes>
    <resources>
      <primitive id="f" class="stonith" type="fence_dummy"/>
      <primitive id="a" class="ocf" provider="heartbeat" type="Dummy">
        <operations><op id="a-m" name="monitor" interval="10s"/></operations>
      </primitive>
    </resources>
    <constraints/>
  </configuration>
  <status/>
</cib>
""";

  /**
   * Returns the rows of the command table in docs/reference/commands.md. Each row has two cells:
   * the commands and the notes.
   */
  static Stream<String[]> rows() throws IOException {
    List<String[]> rows = new ArrayList<>();
    boolean within = false;
    for (String line : Files.readAllLines(Path.of("../../docs/reference/commands.md"))) {
      within = line.equals("| command | notes |") || within && line.startsWith("|");
      if (within && line.startsWith("| `")) {
        String[] cells = line.substring(2).split(" \\| ", 2);
        rows.add(new String[] {cells[0], cells.length > 1 ? cells[1] : ""});
      }
    }
    assertTrue(rows.size() > 50, "the table was not found");
    return rows.stream();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void everyDocumentedCommandBehavesAsDescribed(String typed, String outputText) {
    Matcher commands = CODE.matcher(typed);
    while (commands.find()) {
      String command = commands.group(1);
      int code = run(command.split(" "));
      if (outputText.startsWith("not supported")) {
        assertEquals(64, code, command + ": " + errors + output);
        assertEquals(1, errors.lines().count(), errors);
        assertTrue(errors.contains("'rulemaker ") || errors.contains("systemctl "), errors);
      } else {
        assertEquals(0, code, command + ": " + errors + output);
      }
    }
  }

  @Test
  void acceptsPcsSyntaxWithoutProgramName() {
    ok("resource", "create", "a", "ocf:heartbeat:Dummy", "x=1", "op", "monitor", "interval=20s");
    assertTrue(
        section("resources").contains("name=\"monitor\" interval=\"20s\" id=\"a-monitor-20s\""));
    ok("resource", "group", "add", "web", "a");
    ok("constraint", "order", "promote", "ms", "then", "start", "db");
    assertTrue(section("constraints").contains("first=\"ms\" first-action=\"promote\""));
    ok("constraint", "colocation", "add", "db", "with", "ms", "INFINITY", "with-rsc-role=Master");
    assertTrue(section("constraints").contains("with-rsc=\"ms\" with-rsc-role=\"Promoted\""));
    ok("constraint", "location", "db", "prefers", "n1=50");
    ok("constraint", "location", "db", "prefers", "n1=60");
    assertTrue(section("constraints").contains("node=\"n1\""));
    assertEquals(2, section("constraints").split("<rsc_location ", -1).length);
  }

  @Test
  void crmKeepsTrailingForceThatIsValue() {
    ok("crm", "resource", "param", "db", "set", "mode", "force");
    assertEquals("force\n", ok("resource", "param", "db", "mode"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-F", "--force"})
  void crmForceOptionAppliesToCommandsThatCanBeForced(String force) {
    assertTrue(ok("crm", force, "configure", "show", "db").startsWith("primitive db"), output);
    ok("crm", force, "configure", "erase");
    assertFalse(section("resources").contains("<primitive"));
  }

  @Test
  void crmForceOptionAppliesToCommitOfScript(@TempDir Path scripts) throws IOException {
    String text = "configure\nproperty stonith-enabled=maybe\ncommit\n";
    ok("crm", "-F", "-f", Files.writeString(scripts.resolve("script"), text).toString());
    assertTrue(section("crm_config").contains("value=\"maybe\""));
  }

  @Test
  void resourceStatusOutputEndsWithNodeName() {
    String[] words = ok("crm", "resource", "status", "web").strip().split(" ");
    assertEquals("n1", words[words.length - 1]);
  }

  @Test
  void outputParsedByScriptsMatchesPacemakerTools() {
    assertEquals("n1\n", ok("crm_resource", "-QWr", "vip"));
    assertEquals("resource web is running on: n1\n", ok("crm_resource", "-W", "-r", "web"));
    assertEquals("", ok("crm_resource", "-W", "-Q", "-r", "db").replace("n2\n", ""));
    assertTrue(refused(105, "crm_resource", "-W", "-r", "nix").contains("'nix' not found"));
    assertEquals("10.0.0.1\n", ok("crm_resource", "-r", "vip", "-g", "ip"));
    assertEquals("false\n", ok("crm_attribute", "-Gqn", "stonith-enabled"));
    assertEquals(
        "scope=nodes  name=rack value=b\n", ok("crm_attribute", "-N", "n2", "-Gn", "rack"));
    assertEquals("scope=nodes  name=standby value=off\n", ok("crm_standby", "-G", "-N", "n2"));
    assertEquals(
        "No failcounts for resource 'db'\n", ok("pcs", "resource", "failcount", "show", "db"));
    assertEquals("Designated Controller is: n1\n", ok("crmadmin", "-D"));
    assertEquals("cluster node: n1 (1)", ok("crmadmin", "-N").lines().findFirst().orElse(""));
    assertEquals("CLUSTER WARN: offline node: n3, FENCING DISABLED\n", failed("crm_mon", "-s"));
    ok("crm_node", "-l");
    assertEquals("1 n1 member", output.lines().findFirst().orElse(""));
    cluster.cib.child("status").removeChildren(state -> "n2".equals(state.get("uname")));
    assertEquals("", ok("crm_resource", "-W", "-r", "db"));
    assertEquals("resource db is NOT running\n", errors);
  }

  /**
   * Scripts parse the output of list commands by position, so the layout must match that of pcs and
   * the Corosync tools.
   */
  @Test
  void listOutputMatchesPcsAndCorosyncFormats() {
    assertTrue(ok("pcs", "resource").startsWith("  * Resource Group: web:\n"), output);
    assertEquals("", ok("pcs", "stonith").replace("  * No resources\n", ""));
    assertEquals("Node Attributes:\n n2: rack=b\n", ok("pcs", "node", "attribute"));
    assertEquals("Resource: db\n  db-needs-T\n", ok("pcs", "constraint", "ref", "db"));
    assertEquals("n1\nn2\nn3\n", ok("crm", "node", "server"));
    assertTrue(ok("pcs", "acl").startsWith("ACLs are disabled"), output);
    assertTrue(ok("crm_mon", "-1n").contains("    * Resources:\n      * vip\t("), output);
    assertTrue(output.contains("Inactive Resources:\n  * st"), output);
    assertTrue(ok("corosync-cmapctl").contains("runtime.members.2.status (str) = joined"), output);
    assertEquals(
        "totem.cluster_name (str) = demo\n", ok("corosync-cmapctl", "-g", "totem.cluster_name"));
    assertTrue(ok("corosync-cfgtool", "-s").contains("nodeid:          2:\tconnected"), output);
    assertTrue(ok("corosync-quorumtool", "-s").contains("Expected votes:   3\n"), output);
    assertTrue(failed("crm", "status", "simple").startsWith("CLUSTER WARN"), output);
  }

  /** Covers pcs rules that crmsh syntax cannot express. */
  @Test
  void acceptsPcsRulesWithResourceOperationAndNestedExpressions() {
    String defaults = "resource defaults set create id=p meta priority=1 rule resource ::pgsql";
    ok(("pcs " + defaults).split(" "));
    assertTrue(section("rsc_defaults").contains("<rsc_expression type=\"pgsql\""));
    ok("pcs resource op defaults set create id=o meta timeout=9s rule op monitor".split(" "));
    assertTrue(section("op_defaults").contains("<op_expression name=\"monitor\""));
    String rule = "rule score=5 rack gt integer 3 or ( not_defined a and site eq b )";
    ok(("pcs constraint location db " + rule).split(" "));
    assertTrue(ok("pcs", "constraint", "location").contains("Expression: rack gt integer 3\n"));
    assertTrue(output.contains("          Expression: site eq b\n"), output);
  }

  /**
   * {@code cibadmin --modify} keeps unspecified attributes, and {@code cib-push diff-against=FILE}
   * keeps other clients' changes.
   */
  @Test
  void partialUpdatesKeepUnspecifiedSettings(@TempDir Path directory) throws IOException {
    ok("cibadmin", "-M", "-X", "<primitive id=\"vip\" description=\"x\"/>");
    assertTrue(section("resources").contains("value=\"10.0.0.1\""));
    assertTrue(section("resources").contains("type=\"IPaddr2\" description=\"x\""));
    refused(105, "cibadmin", "-M", "-X", "<primitive id=\"nix\" description=\"x\"/>");
    String before = directory.resolve("before.xml").toString();
    String after = directory.resolve("after.xml").toString();
    ok("pcs", "cluster", "cib", before);
    ok("pcs", "cluster", "cib", after);
    ok("pcs", "-f", after, "property", "set", "maintenance-mode=true");
    ok("pcs", "property", "set", "no-quorum-policy=freeze");
    ok("pcs", "cluster", "cib-push", after, "diff-against=" + before);
    assertTrue(section("crm_config").contains("maintenance-mode"));
    assertTrue(section("crm_config").contains("freeze"));
    ok("cibadmin", "--delete", "--xpath", "//nvpair[@name='maintenance-mode']");
    assertFalse(section("crm_config").contains("maintenance-mode"));
  }

  /**
   * If the {@code --base} file covered more sections than the new file, applying their difference
   * would delete every object in the extra sections.
   */
  @Test
  void rejectsBaseFileThatCoversDifferentSections(@TempDir Path directory) throws IOException {
    Path all = Files.writeString(directory.resolve("all"), FakeCluster.DOCUMENT);
    Path part = Files.writeString(directory.resolve("part"), "<constraints/>");
    Path text = Files.writeString(directory.resolve("text"), "primitive a Dummy");
    Path none = Files.writeString(directory.resolve("none"), "<cib><configuration/></cib>");
    refused(64, "configure", "replace", part.toString(), "--base", all.toString());
    refused(64, "configure", "replace", text.toString(), "--base", all.toString());
    refused(64, "configure", "load", "--merge", text.toString());
    assertTrue(
        refused(78, "configure", "replace", none.toString(), "--base", all.toString())
            .contains("remove all"));
    refused(64, "configure", "replace", part.toString(), "--scope", "resources");
    assertTrue(cluster.receivedCommands.isEmpty());
    ok("pcs", "cluster", "cib-push", none.toString().replace("none", "part"), "scope=constraints");
    assertFalse(section("constraints").contains("id="));
    assertTrue(section("resources").contains("vip"));
  }

  /**
   * Inline XML may contain passwords, so it must appear neither in the output nor in the history.
   */
  @Test
  void doesNotEchoInlineXml(@TempDir Path directory) throws IOException {
    ok("configure", "load", "--merge", "<primitive id=\"vip\" description=\"secret\"/>");
    assertFalse(
        (output + errors + onlyCommand(Command.ChangeConfiguration.class).what())
            .contains("secret"));
    Path file = Files.writeString(directory.resolve("cib.xml"), FakeCluster.DOCUMENT);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
    ok("-f", file.toString(), "property", "set", "a=b");
    assertEquals("rw-rw----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  /**
   * {@code cibadmin} deletes, creates or changes only the specified element, not its parent or the
   * objects it refers to.
   */
  @Test
  void cibadminChangesOnlySpecifiedElement() {
    String set = "<resource_set id=\"s\"><resource_ref id=\"vip\"/><resource_ref id=\"db\"/>";
    String order = "<rsc_order id=\"o\">" + set + "</resource_set></rsc_order>";
    ok("cibadmin", "-C", "-o", "constraints", "-X", order);
    refused(108, "cibadmin", "-C", "-o", "constraints", "-X", order);
    ok("cibadmin", "-D", "-A", "//resource_ref[@id='vip']");
    assertFalse(section("constraints").contains("<resource_ref id=\"vip\""));
    assertTrue(section("resources").contains("id=\"vip\""));
    assertTrue(
        ok("cibadmin", "-D", "-A", "//resource_ref[@id='nix']").contains("No element matches"));
    refused(64, "cibadmin", "-D", "-A", "//node_state[@uname='n2']");
    refused(64, "cibadmin", "-D", "-o", "status", "-X", "<node_state uname=\"n3\"/>");
    refused(107, "cibadmin", "-d", "-A", "//rsc_order");
    ok("cibadmin", "-D", "-X", "<rsc_order id=\"o\" kind=\"Mandatory\"/>");
    ok("cibadmin", "-D", "-o", "resources", "-X", "<rsc_order id=\"o\"/>");
    assertTrue(section("constraints").contains("id=\"o\""), "not all attributes matched");
    ok("cibadmin", "-D", "-X", "<rsc_order id=\"o\"/>");
    assertFalse(section("constraints").contains("id=\"o\""));
    ok("cibadmin", "-M", "-c", "-X", "<primitive id=\"vip\" description=\"x\"/>");
    assertTrue(section("resources").contains("value=\"10.0.0.1\""));
    ok("cibadmin", "-M", "-c", "-X", "<tag id=\"t\"><obj_ref id=\"vip\"/></tag>");
    assertTrue(section("tags").contains("id=\"t\""));
    ok("cibadmin", "-R", "-o", "constraints", "-X", "<constraints/>");
    assertFalse(section("constraints").contains("id="));
    assertTrue(
        ok("cibadmin", "-Q", "-n", "-A", "//group[@id='web']").contains("<group id=\"web\"/>"));
    ok("pcs", "resource", "defaults", "resource-stickiness=7");
    ok("crm_attribute", "-t", "rsc_defaults", "-n", "resource-stickiness", "-D");
    assertFalse(section("rsc_defaults").contains("stickiness"));
    assertTrue(ok("crm", "node", "attribute", "n2", "show").contains("rack"));
    ok("pcs", "resource", "status", "node=n1");
  }

  private String failed(String... args) {
    assertEquals(1, run(args), errors);
    return output;
  }

  @Test
  void explainsThatFirstResourceCannotStartWithoutFenceDevice() {
    cluster.cib = FakeCluster.read(VALID_CIB.replaceAll("<primitive id=\"f\".*", ""));
    ok("configure", "primitive", "web", "ocf:heartbeat:apache", "op", "monitor", "interval=20s");
    assertTrue(section("resources").contains("id=\"web\""));
    String outputText = ok("explain", "--live", "web");
    assertTrue(
        outputText.contains("fencing is enabled but no fence device is configured"), outputText);
    assertTrue(!outputText.contains("is-managed"), outputText);
  }

  @Test
  void crmVerifyPrintsNothingForValidConfiguration() {
    ok("crm_verify", "-LV");
    assertTrue(output.contains("no monitor"), output);
    cluster.cib = FakeCluster.read(VALID_CIB);
    assertEquals("", ok("crm_verify", "-LV"));
  }

  @Test
  void cibPushSendsOfflineEditsAsSingleChange(@TempDir Path directory) throws IOException {
    String file = directory.resolve("cib.xml").toString();
    ok("pcs", "cluster", "cib", file);
    ok("pcs", "-f", file, "resource", "create", "a", "ocf:heartbeat:Dummy");
    ok("-f", file, "resource", "create", "b", "ocf:heartbeat:Dummy", "--group", "g");
    ok("-f", file, "constraint", "colocation", "add", "a", "with", "b");
    assertTrue(cluster.receivedCommands.isEmpty(), "the running cluster was changed");
    assertTrue(ok("-f", file, "status").contains("a\t(ocf:heartbeat:Dummy):\t Stopped"));
    ok("pcs", "cluster", "cib-push", file);
    assertEquals(1, cluster.receivedCommands.size());
    assertTrue(section("constraints").contains("colocation-a-b-INFINITY"));
  }

  @Test
  void crmShellCommitsBatchedCommandsAsSingleChange() {
    String outputText =
        typed(
            """
            configure
            primitive a ocf:heartbeat:Dummy \\
              params fake="x y"
            group g a
            verify
            commit
            up
            resource
            stop g
            """);
    assertEquals(2, cluster.receivedCommands.size(), outputText);
    assertTrue(section("resources").contains("value=\"x y\""), outputText);
    assertTrue(section("resources").contains("target-role"), outputText);
  }

  @Test
  void shellRunsCommandAtCurrentLevel() {
    String outputText =
        typed("resource\nstatus vip\nup\nconfigure\nproperty a=b\nshow changed\nend\n");
    assertTrue(outputText.contains("resource vip is running on: n1"), outputText);
    assertTrue(
        outputText.contains("property cib-bootstrap-options: stonith-enabled=false"), outputText);
    assertTrue(
        section("crm_config").contains("name=\"a\" value=\"b\""),
        "leaving the level commits the changes");
  }

  @Test
  void shadowCibHasNoEffectUntilCommitted() {
    String outputText =
        typed(
            """
            cib new drbd
            configure primitive d ocf:linbit:drbd params drbd_resource=r0 op monitor interval=60s
            configure
            ms ms_d d meta master-max=1
            commit
            up
            cib diff
            cib use live
            configure show d
            """);
    assertTrue(outputText.contains("clone ms_d d"), outputText);
    assertTrue(outputText.contains("'d' not found"), outputText);
    assertTrue(cluster.receivedCommands.isEmpty(), outputText);
    typed("cib new x\nconfigure group g db\ncib commit x\n");
    assertTrue(section("resources").contains("<group id=\"g\">"));
  }

  @ParameterizedTest
  @CsvSource({
    "use typo, Shadow CIB 'typo' not found",
    "delete typo, Shadow CIB 'typo' not found",
    "commit typo, Shadow CIB 'typo' not found",
    "comit x, Unknown command 'cib comit'",
    "use live now, Unexpected argument 'now'"
  })
  void mistypedShadowCommandStopsScript(String command, String error) {
    typed("cib new x\nconfigure group g db\ncib " + command + "\nresource stop web\ncib commit\n");
    assertEquals(List.of(), cluster.receivedCommands);
    assertTrue(errors.contains(error), errors);
  }

  @Test
  void shadowCibSurvivesSwitchToLiveCluster() {
    typed(
        "cib new x\nconfigure group g db\ncib use live\ncib use x\nresource stop g\ncib commit\n");
    assertEquals(1, cluster.receivedCommands.size(), errors);
    assertTrue(section("resources").contains("<group id=\"g\">"), errors);
    assertTrue(section("resources").contains("target-role"), errors);
  }

  /** The shell must not report a problem that a later command in the same batch fixes. */
  @Test
  void shellValidatesOnlyOnCommit() {
    String begin = "configure\nprimitive a ocf:heartbeat:Dummy\n";
    String outputText = typed(begin + "monitor a 30s\ncommit\n");
    assertFalse(outputText.contains("<primitive id=\"a\">: no monitor"), outputText);
    outputText = typed("configure\nlocation l a 5: n1\nproperty stonith-enabled=maybe\ncommit\n");
    assertTrue(outputText.contains("nothing was changed: error: <crm_config>"), outputText);
    assertFalse(section("constraints").contains("id=\"l\""));
  }

  @Test
  void scriptSendsNothingIfCommandFailsBeforeCommit() {
    typed("configure\nprimitive a ocf:heartbeat:Dummy\nnonsense a\ncommit\n");
    assertTrue(cluster.receivedCommands.isEmpty());
  }

  private String typed(String text) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    try {
      run("crm");
      return errors + output + CibWriter.write(cluster.cib);
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void outdatedCibReplacesNewerChangesOnlyOnRequest(@TempDir Path directory) throws IOException {
    String old = Files.writeString(directory.resolve("old.xml"), cluster.text()).toString();
    ok("property", "set", "batch-limit=3");
    refused(103, "cibadmin", "-R", "-x", old);
    refused(103, "pcs", "cluster", "cib-push", old);
    assertTrue(section("crm_config").contains("batch-limit"));
    ok("pcs", "cluster", "cib-push", old, "--config");
    assertFalse(section("crm_config").contains("batch-limit"));
  }

  @Test
  void crmResourceDeletesOnlyResourceOfGivenType() {
    ok("crm_resource", "-D", "-r", "web", "-t", "primitive");
    assertTrue(section("resources").contains("<group id=\"web\""));
    ok("crm_resource", "--delete", "--resource-type=primitive", "--resource=db");
    assertFalse(section("resources").contains("id=\"db\""));
  }
}

package io.rulemaker.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.adopt.AdoptionPlan;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.controller.NodeIndexes;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.membership.store.FileConfigurationStore;
import io.rulemaker.node.config.LocalDirectory;
import io.rulemaker.node.config.NodeConfig;
import io.rulemaker.node.config.NodeConfigReader;
import io.rulemaker.scheduler.config.ClusterProperties;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the node configuration that {@code cluster adopt} writes, and which clusters it rejects.
 */
class AdoptCommandTest {
  /** Node names in node ID order, which differs from alphabetical order. */
  private static final List<String> NODES = List.of("web", "db", "app", "mail");

  @TempDir Path directory;

  private final StringWriter output = new StringWriter();
  private Path membership;
  private String properties = "";
  private String nodes = "<node id='1' uname='web'/>";
  private String resources = "";
  private String constraints = "<constraints/>";
  private String status = "";
  private String sbd = "";

  /**
   * Writes corosync.conf. In the {@code totem} and {@code quorum} arguments, semicolons separate
   * lines.
   */
  private void corosync(int nodes, String totem, String quorum) throws IOException {
    StringBuilder text = new StringBuilder("# comment;totem {;" + totem + ";};nodelist {;");
    for (int id = 1; id <= nodes; id++) {
      text.append(
          "node {;name: %s;nodeid: %d;ring0_addr: 10.0.0.%<d;};".formatted(NODES.get(id - 1), id));
    }
    text.append("};quorum {;provider: corosync_votequorum;" + quorum + ";}");
    membership("corosync.conf", text.toString());
  }

  private void membership(String name, String lines) throws IOException {
    membership = Files.writeString(directory.resolve(name), lines.replace(';', '\n'));
  }

  private void property(String name, String value) {
    properties += "<nvpair id='%s' name='%<s' value='%s'/>".formatted(name, value);
  }

  private int adopt(String... options) throws IOException {
    String cib =
        """
        <cib validate-with='pacemaker-3.7'><configuration>
          <crm_config><cluster_property_set id='options'>%s</cluster_property_set></crm_config>
          <nodes>%s</nodes><resources>%s</resources>%s
        </configuration><status>%s</status></cib>
        """
            .formatted(properties, nodes, resources, constraints, status);
    List<String> words = new ArrayList<>(List.of("cluster", "adopt", "--node=web"));
    words.add("--membership=" + membership);
    words.add("--cib=" + Files.writeString(directory.resolve("cib.xml"), cib));
    words.add("--sbd=" + Files.writeString(directory.resolve("sbd"), sbd));
    words.add("--config=" + directory.resolve("node.yaml"));
    words.add("--data=" + directory.resolve("data"));
    words.addAll(List.of(options));
    PrintWriter writer = new PrintWriter(output, true);
    return Main.run(words.toArray(String[]::new), new Console(writer, writer));
  }

  private NodeConfig adopted(String... options) throws Exception {
    assertEquals(ExitCodes.OK, adopt(options), output::toString);
    return NodeConfigReader.read(directory.resolve("node.yaml"));
  }

  private Element storedCib() throws Exception {
    return new FileConfigurationStore(new LocalDirectory(directory.resolve("data/cib")), text -> {})
        .load()
        .orElseThrow()
        .cib();
  }

  @Test
  void keepsCorosyncNodeIndexesAndClusterName() throws Exception {
    corosync(3, "cluster_name: shop", "");
    nodes = "<node id='3' uname='app'/><node id='1' uname='web'/><node id='2' uname='db'/>";
    property("cluster-name", "renamed");
    adopted();

    assertEquals(
        new NodeIndexes("shop", Map.of("web", 0, "db", 1, "app", 2), 3),
        NodeIndexes.of(storedCib(), Set.of("app", "db", "web")));
  }

  private long storedLossDetectionMs() throws Exception {
    return ClusterProperties.of(storedCib(), 0).durationMs("loss-detection", 0);
  }

  private void assertPrinted(String text) {
    assertTrue(output.toString().contains(text), output::toString);
  }

  private void assertRefused(String reason) throws Exception {
    assertEquals(ExitCodes.PROBLEM_FOUND, adopt("--check"), output::toString);
    assertTrue(
        output.toString().lines().anyMatch(l -> l.startsWith("blocker:") && l.contains(reason)),
        output::toString);
    assertEquals(ExitCodes.PROBLEM_FOUND, adopt());
    assertFalse(Files.exists(directory.resolve("node.yaml")));
  }

  @ParameterizedTest
  @CsvSource({
    "2, token: 30000, 67000",
    "2, '', 7600",
    "3, '', 9030",
    "4, '', 10460",
    "3, token: 5000;token_coefficient: 0, 12000",
    "4, token: 5000;token_coefficient: 1000, 16400",
    "2, token: 5000;consensus: 9000, 15000",
    "2, token: 1000, 3200",
    "2, token: 500, 1572",
    "2, token: 50, 300"
  })
  void toleratesTokenAndConsensusTimeouts(int nodes, String totem, long ms) throws Exception {
    corosync(nodes, totem, "");
    adopted();
    assertEquals(ms, storedLossDetectionMs());
  }

  @Test
  void keepsSchemaVersion() throws Exception {
    corosync(3, "", "");
    adopted();
    assertEquals("pacemaker-3.7", CibSchema.presented(storedCib()).get("validate-with"));
  }

  @ParameterizedTest
  @CsvSource({"2, two_node: 1, true", "2, '', false", "3, two_node: 1, false"})
  void enablesTwoNodeOnlyIfEffectiveInCorosync(int nodes, String quorum, boolean expected)
      throws Exception {
    corosync(nodes, "", quorum);
    assertEquals(expected, adopted().quorum().twoNode());
  }

  @ParameterizedTest
  @CsvSource({"'', web", "auto_tie_breaker_node: highest, mail", "auto_tie_breaker_node: 2, db"})
  void choosesTieBreakerByNodeId(String option, String node) throws Exception {
    corosync(4, "", "auto_tie_breaker: 1;" + option);
    QuorumCounter.Settings quorum = adopted().quorum();
    assertTrue(quorum.autoTieBreaker());
    assertEquals(node, quorum.tieBreaker());
  }

  @Test
  void checkPrintsSettingsAndBlockersAsJson() throws Exception {
    corosync(3, "token: 5000;token_coefficient: 0", "wait_for_all: 1;expected_votes: 5");

    assertEquals(ExitCodes.PROBLEM_FOUND, adopt("--check", "--json"));

    JsonNode report = new ObjectMapper().readTree(output.toString());
    assertEquals("false", report.get("adoptable").asText());
    assertEquals("10.0.0.2", report.at("/members/db/0").asText());
    assertEquals("true", report.at("/settings/wait_for_all").asText());
    assertTrue(report.at("/blockers/0").asText().contains("expected_votes"), report::toString);
  }

  @Test
  void importsLastManStandingWindow() throws Exception {
    corosync(4, "", "wait_for_all: 1;last_man_standing: 1;last_man_standing_window: 25000");
    QuorumCounter.Settings quorum = adopted().quorum();
    assertTrue(quorum.waitForAll());
    assertEquals(25_000, quorum.lastManStandingMs());
  }

  @Test
  void reportsUnusedCorosyncOptionsWithoutTheirValues() throws Exception {
    membership(
        "corosync.conf",
        "totem {;cluster_name: shop;consensus: 9000;key: s3cret;interface {;linknumber: 0;};};"
            + "nodelist {;node {;nodeid: 1;ring0_addr: 10.0.0.1;ring1_addr: 10.1.0.1;};"
            + "node {;name: db;ring0_addr: 10.0.0.2;ring1_addr: 10.1.0.2;quorum_votes: 2;};};"
            + "quorum {;provider: corosync_votequorum;expected_votes: 3;}");
    NodeConfig config = adopted();
    assertEquals("shop", config.cluster());
    assertEquals(List.of("10.0.0.1:7800", "10.1.0.1:7800"), config.members().get("web"));
    assertEquals(Map.of("web", 1, "db", 2), config.quorum().votes());
    assertPrinted("totem.key, totem.interface.linknumber");
    assertFalse(output.toString().contains("s3cret"));
  }

  @Test
  void importsSettingsFromHeartbeatConfiguration() throws Exception {
    membership(
        "ha.cf", "keepalive 2;deadtime 20.5;node web db # both;ping 10.0.0.254;watchdog /dev/w");
    NodeConfig config = adopted();
    assertTrue(config.quorum().twoNode());
    assertEquals(Path.of("/dev/w"), config.watchdog());
    assertEquals(21_500, storedLossDetectionMs());
    assertPrinted("ping 10.0.0.254");
    assertPrinted("keepalive");
  }

  @ParameterizedTest
  @CsvSource({
    "2, '', device {;model: net;votes: 1;net {;host: q;};}, quorum device",
    "2, '', two_node: 1;wait_for_all: 0, wait_for_all",
    "2, '', two_node: 1;auto_tie_breaker: 1, two_node",
    "2, '', two_node: 1;last_man_standing: 1, two_node",
    "3, '', expected_votes: 5, expected_votes",
    "4, '', auto_tie_breaker: 1;auto_tie_breaker_node: 1 3, auto_tie_breaker_node",
    "4, '', last_man_standing: 1;last_man_standing_window: 10, last_man_standing_window",
    "4, '', allow_downscale: 1, allow_downscale",
    "3, '', future_option: 1, quorum.future_option",
    "2, token: 900000, '', out of range",
    "2, };nozzle {;name: n0, '', nozzle"
  })
  void rejectsUnsupportedCorosyncSettings(int nodes, String totem, String quorum, String reason)
      throws Exception {
    corosync(nodes, totem, quorum);
    assertRefused(reason);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "class='ocf' provider='pacemaker' type='controld', DLM",
        "class='ocf' provider='pacemaker' type='remote', pacemaker_remote",
        "class='ocf' provider='pacemaker' type='ClusterMon', crm_mon as a daemon",
        "class='ocf' provider='nobody' type='Nothing', not installed",
        "class='stonith' type='fence_nothing', not installed",
        "class='stonith' type='external/nothing', not installed",
        "class='stonith' type='fence_sbd', SBD_DEVICE",
        "class='nagios' type='check_http', unsupported class"
      })
  void rejectsUnsupportedOrMissingAgents(String agent, String reason) throws Exception {
    corosync(3, "", "");
    resources = "<template id='t' " + agent + "/><primitive id='r' template='t'/>";
    assertRefused(reason);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "meta, remote-node, guest, 'remote-node' of r defines a guest node",
        "instance, fstype, gfs2, 'fstype' of r needs the DLM",
        "instance, password, lrm://, 'password' of r is stored in Pacemaker's secret files"
      })
  void rejectsUnsupportedResourceAttributes(String set, String name, String value, String reason)
      throws Exception {
    corosync(3, "", "");
    resources =
        """
        <primitive id='r' class='systemd' type='r'><%s_attributes id='a'>
        <nvpair id='n' name='%s' value='%s'/></%1$s_attributes></primitive>
        """
            .formatted(set, name, value);
    assertRefused(reason);
  }

  @Test
  void adoptsBoothAndGrantsBoothUserAccessToTools() throws Exception {
    corosync(3, "", "");
    property("stonith-enabled", "false");
    resources = "<primitive id='r' class='systemd' type='booth@site'/>";
    assertEquals("haclient", adopted().socketGroup());
    assertPrinted("through which booth reaches Rulemaker");
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "granted='true' expires='99', stop, false",
        "granted='1' expires='99', fence, false",
        "granted='true' expires='99', freeze, true",
        "granted='false' expires='99', stop, true",
        "granted='true', stop, true"
      })
  void rejectsSiteThatCouldLoseTicketUnnoticed(String state, String loss, boolean adoptable)
      throws Exception {
    corosync(3, "", "");
    property("stonith-enabled", "false");
    resources = "<primitive id='r' class='systemd' type='app'/>";
    constraints =
        "<constraints><rsc_ticket id='t' rsc='r' ticket='sales' loss-policy='%s'/></constraints>"
            .formatted(loss);
    status = "<tickets><ticket_state id='sales' " + state + "/></tickets>";

    assertEquals(adoptable, adopt("--check") == ExitCodes.OK, output::toString);
    assertEquals(!adoptable, output.toString().contains("booth has granted ticket 'sales'"));
  }

  @Test
  void importsWatchdogSettingsFromDisklessSbd() throws Exception {
    corosync(3, "", "");
    property("stonith-watchdog-timeout", "30s");
    sbd = "#SBD_DEVICE=/dev/sdz\nSBD_WATCHDOG_DEV=\"/dev/watchdog1\"\nSBD_WATCHDOG_TIMEOUT=15\n";
    NodeConfig config = adopted("--force"); // The test may run on a virtual machine.
    assertEquals(Path.of("/dev/watchdog1"), config.watchdog());
    assertEquals(15_000, config.watchdogTimeoutMs());
    assertPrinted("watchdog fencing will wait 46 s");
  }

  @Test
  void doesNotImportWatchdogWhenSbdUsesDisks() throws Exception {
    corosync(2, "", "two_node: 1");
    property("have-watchdog", "true");
    sbd = "SBD_DEVICE=/dev/sdz\n";
    property("stonith-enabled", "false");
    assertNull(adopted().watchdog());
  }

  @Test
  void rejectsSbdDeviceThatWritesToAnotherDisk() throws Exception {
    corosync(3, "", "");
    property("stonith-enabled", "true");
    sbd = "SBD_DEVICE=/dev/sdz\n";
    resources =
        """
        <primitive id='pill' class='stonith' type='fence_sbd'><instance_attributes id='a'>
        <nvpair id='n' name='devices' value='/dev/sdy'/></instance_attributes></primitive>
        """;
    assertRefused("fence device 'pill' writes to [/dev/sdy], but sbd watches [/dev/sdz]");
  }

  @Test
  void rejectsSbdDisksWithoutFenceDevice() throws Exception {
    corosync(3, "", "");
    property("stonith-enabled", "true");
    sbd = "SBD_DEVICE=/dev/sdz\n";
    assertRefused("no node can be fenced");
  }

  @Test
  void rejectsMemberWhoseNameDiffersFromTheCib() throws Exception {
    corosync(3, "", "");
    nodes = "<node id='1' uname='web.example.com'/>";
    assertRefused("node 1 is named 'web', but 'web.example.com' in the CIB");
  }

  @Test
  void rejectsWatchdogFencingOnlyOnAVirtualMachine() throws Exception {
    corosync(3, "", "");
    property("stonith-watchdog-timeout", "30s");
    adopt("--check");
    Element cib = ClusterReader.read(directory.resolve("cib.xml"), ClusterReader.Status.NONE);

    for (Optional<String> risk : List.of(Optional.of("it is virtual"), Optional.<String>empty())) {
      AdoptionPlan plan =
          new AdoptionPlan(cib, membership, null, false, agent -> false, () -> risk);
      assertEquals(risk.isEmpty(), plan.report(List.of()).adoptable());
    }
  }

  @Test
  void rejectsWatchdogFencingWithTwoNodeOption() throws Exception {
    corosync(2, "", "two_node: 1");
    property("stonith-watchdog-timeout", "10s");
    assertRefused("watchdogs cannot fence with two_node");
  }

  @Test
  void rejectsFencingLevelWhoseDevicesRunOnDifferentMembers() throws Exception {
    corosync(3, "", "");
    nodes += "<node id='2' uname='db'/><node id='3' uname='app'/>";
    resources =
        """
        <primitive id='a' class='stonith' type='fence_dummy'/>
        <primitive id='b' class='stonith' type='fence_dummy'/>
        """;
    constraints =
        """
        <constraints>
          <rsc_location id='not-a' rsc='a' node='web' score='-INFINITY'/>
          <rsc_location id='not-b' rsc='b' node='db' score='-INFINITY'/>
        </constraints>
        <fencing-topology>
          <fencing-level id='both' target='app' index='1' devices='a,b'/>
        </fencing-topology>
        """;
    assertRefused("app cannot be fenced");
  }

  @Test
  void rejectsWatchdogFencingWhenQuorumIsIgnored() throws Exception {
    corosync(3, "", "");
    property("stonith-watchdog-timeout", "10s");
    property("no-quorum-policy", "ignore");
    assertRefused("no-quorum-policy");
  }

  @ParameterizedTest
  @CsvSource({
    "totem {;token 5;}, corosync.conf:2:",
    "totem {;token: soon;}, totem.token 'soon'",
    "totem {, no closing",
    "nodelist {;node {;name: web;};}, ring0_addr",
    "totem {;}, lists no members"
  })
  void rejectsInvalidCorosyncConf(String lines, String error) throws IOException {
    membership("corosync.conf", lines);
    assertEquals(ExitCodes.BAD_INPUT, adopt("--force"));
    assertPrinted(error);
  }

  @Test
  void adoptsIpv6Addresses() throws Exception {
    corosync(2, "", "");
    Files.writeString(membership, Files.readString(membership).replace("10.0.0.", "fd77::"));
    assertEquals(List.of("[fd77::1]:7800"), adopted().addresses());
  }

  @ParameterizedTest
  @CsvSource({"2, ffsplit, 0", "2, lms, 0", "4, ffsplit, 0", "4, lms, 1", "3, lms, 1"})
  void witnessReplacesOnlyAQuorumDeviceWithOneVote(int nodes, String algorithm, int exitCode)
      throws Exception {
    corosync(nodes, "", "device {;model: net;net {;host: q;algorithm: " + algorithm + ";};}");
    assertRefused("--witness HOST");

    assertEquals(exitCode, adopt("--check", "--witness=127.0.0.1"), output::toString);
  }

  @Test
  void rejectsDisklessSbdThatWouldResetThePeer() throws Exception {
    corosync(2, "", "two_node: 1");
    property("have-watchdog", "true");
    assertRefused("resets a host when its peer is switched");
  }
}

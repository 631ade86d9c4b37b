package io.rulemaker.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the checks that precede watchdog fencing. WatchdogLabTest tests its effect. */
class WatchdogChangesTest {
  private final FakeCluster cluster = new FakeCluster();
  private final Map<String, String> problems = new HashMap<>();

  /** The member whose device fails once the configuration makes it arm the device. */
  private String failsToArm = "";

  private final LiveConnection connection =
      command ->
          command instanceof Command.GetWatchdog request
              ? status(request.node())
              : cluster.ask(command);

  @BeforeEach
  void listMembers() {
    Members.first(cluster.members, Map.of(), false).writeTo(cluster.cib);
  }

  private Reply status(String node) {
    boolean enabled = configuration().contains("watchdog-timeout");
    return enabled && node.equals(failsToArm)
        ? Reply.WatchdogStatus.disarmed("it is busy", List.of())
        : new Reply.WatchdogStatus(
            enabled, 5_000, 5_000, 5_000, problems.getOrDefault(node, ""), List.of());
  }

  private String configuration() {
    return CibWriter.write(cluster.cib.child("configuration"));
  }

  private ChangeResult enable(ChangeOptions options) {
    return new Admin(connection, Caller.local()).apply(WatchdogChanges.enable(5_000), options);
  }

  private String refusal() {
    String before = configuration();
    String message =
        assertThrows(AdminException.class, () -> enable(ChangeOptions.DEFAULT)).getMessage();
    assertEquals(before, configuration());
    return message;
  }

  private void assertRefused(String... reasons) {
    String message = refusal();
    assertEquals(List.of(), cluster.receivedCommands);
    List.of(reasons).forEach(reason -> assertTrue(message.contains(reason), message));
  }

  @Test
  void enablingAgainChangesNothing() {
    cluster.cib.descendants("cluster_property_set").get(0).addPair("m", "maintenance-mode", "true");
    assertTrue(enable(ChangeOptions.DEFAULT).changed());
    cluster.receivedCommands.clear();

    assertFalse(enable(ChangeOptions.DEFAULT).changed());
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void namesEveryMemberThatCannotComply() {
    problems.put("n2", "it has no device");
    cluster.members = List.of("n1", "n2");

    assertRefused("n2: it has no device", "n3: it is unreachable");
  }

  @Test
  void refusesExecutorWithoutFenceDevice() {
    Element nodes = cluster.cib.child("configuration").child("nodes");
    nodes.add("node", "x").set("uname", "x").set("type", "remote");
    cluster
        .cib
        .child("configuration")
        .child("resources")
        .add("primitive", "x")
        .set("class", "ocf")
        .set("provider", "pacemaker")
        .set("type", "remote");

    assertRefused("x: a watchdog cannot fence an executor");
  }

  @Test
  void dryRunWarnsAboutDisconnectedWitness() {
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", false, 0, "no response"));

    String warnings = enable(ChangeOptions.DEFAULT.withDryRun(true)).warnings().toString();

    assertTrue(warnings.contains("(w:7820), which is not connected: no response"), warnings);
  }

  @Test
  void refusesTwoMembersWithoutWitness() {
    cluster.cib.child("configuration").child("nodes").removeChildren(WatchdogChangesTest::isThird);
    cluster.cib.child("status").removeChildren(WatchdogChangesTest::isThird);

    assertRefused("'rulemaker cluster witness add HOST'");
  }

  private static boolean isThird(Element node) {
    return "n3".equals(node.get("uname"));
  }

  @Test
  void refusesIfQuorumIsIgnored() {
    ConfigurationEdit edit = new ConfigurationEdit(cluster.cib);
    cluster.cib = Cibs.with(cluster.cib, edit.property("no-quorum-policy", "ignore").result());

    assertRefused("cannot be combined with watchdog fencing");
  }

  @Test
  void revertsWithoutRelyingOnWatchdogsIfOneCannotBeArmed() {
    failsToArm = "n3";

    assertTrue(refusal().contains("n3: it is busy"));

    assertEquals(2, cluster.receivedCommands.size());
    for (Command command : cluster.receivedCommands) {
      String sent = CibWriter.write(((Command.ChangeConfiguration) command).configuration());
      assertFalse(sent.contains("stonith-watchdog-timeout"), sent);
    }
  }

  @Test
  void dryRunShowsPropertiesAndSendsNothing() {
    String plan = enable(ChangeOptions.DEFAULT.withDryRun(true)).prediction().lines().toString();

    assertTrue(plan.contains("stonith-watchdog-timeout=-1"), plan);
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void rejectsTimeoutOutOfRange() {
    assertThrows(AdminException.class, () -> WatchdogChanges.enable(1_999));
  }
}

package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeClusterParts;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@code rulemaker resource} commands. */
class ResourceCommandsTest extends LiveConnectionTest {

  @Test
  void listShowsStateOfAllResources() {
    assertEquals(
        """
        Full List of Resources:
          * Resource Group: web:
            * vip\t(ocf:heartbeat:IPaddr2):\t Started n1
            * apache\t(ocf:heartbeat:apache):\t Started n1
          * Clone Set: ms [st] (promotable):
            * Promoted: [ n1 ]
            * Unpromoted: [ n2 ]
            * Stopped: [ n3 ]
          * db\t(ocf:heartbeat:Dummy):\t FAILED n2
        """,
        ok("resource", "list"));
    assertTrue(ok("resource", "list", "--output-as=json").startsWith("[ {"));
    assertTrue(ok("resource", "list", "--output-as=xml").startsWith("<resources>"));
  }

  @Test
  void whereCommandUsesOutputFormatOfCrmResource() {
    assertEquals("resource web is running on: n1\n", ok("resource", "where", "web"));
    assertEquals(
        "resource ms is running on: n1 Promoted\nresource ms is running on: n2\n",
        ok("resource", "locate", "ms"));
    assertEquals(
        "resource ms is running on: n1 Promoted\n", ok("resource", "where", "ms", "--promoted"));
    assertTrue(
        ok("resource", "where", "ms", "--output-as=xml")
            .contains("<node name=\"n1\" state=\"promoted\"/>"));
    assertTrue(
        ok("resource", "where", "ms", "--output-as=json").contains("\"n2\" : \"Unpromoted\""));
  }

  @Test
  void whereCommandExitCodeIndicatesWhetherResourceRunsOnNode() {
    assertEquals("", ok("resource", "where", "web", "--here"));
    assertEquals(1, run("resource", "where", "web", "--on", "n2"));
    assertEquals(0, run("resource", "where", "st", "--on", "n2"));
    assertEquals(1, run("resource", "where", "st", "--on", "n2", "--promoted"));
    assertEquals("", errors + output);
  }

  @Test
  void failedResourceDoesNotCountAsRunning() {
    assertEquals(1, run("resource", "where", "db", "--on", "n2"));
  }

  @Test
  void moveCreatesStandardCliPreferConstraint() {
    ok("resource", "move", "web", "n2");
    assertTrue(
        section("constraints")
            .contains(
                "<rsc_location id=\"cli-prefer-web\" rsc=\"web\" role=\"Started\" node=\"n2\""
                    + " score=\"INFINITY\"/>"));
    Command.ChangeConfiguration change = onlyCommand(Command.ChangeConfiguration.class);
    assertEquals("0.5", change.expected());
    assertTrue(change.author().startsWith("rulemaker on n1 by "), change.author());
  }

  @Test
  void moveWithoutTargetNodeBansCurrentNode() {
    ok("resource", "move", "web");
    assertTrue(section("constraints").contains("cli-ban-web-on-n1"));
    ok("resource", "clear", "web");
    assertFalse(section("constraints").contains("cli-"));
  }

  @Test
  void rejectsMoveToCurrentNode() {
    assertEquals(
        "rulemaker: Resource 'web' is already running on n1. To keep it there, add a location constraint.\n",
        refused(108, "resource", "move", "web", "n1"));
  }

  @Test
  void rejectsMoveWithoutNodeIfResourceRunsOnSeveralNodes() {
    assertEquals(
        "rulemaker: Resource 'ms' is running on [n1, n2]. Specify a node.\n",
        refused(64, "resource", "move", "ms"));
    ok("resource", "ban", "ms", "--promoted");
    assertTrue(section("constraints").contains("rsc=\"ms\" role=\"Promoted\" node=\"n1\""));
  }

  @Test
  void moveWithLifetimeCreatesExpiringConstraint() {
    ok("resource", "move", "web", "n2", "--lifetime", "P1DT1H");
    assertTrue(section("constraints").contains("cli-prefer-lifetime-end-web"));
    assertTrue(
        refused(64, "resource", "move", "web", "n2", "--lifetime", "soon").contains("'soon'"));
  }

  @Test
  void rejectsUnknownResourceOrNodeWithoutSendingChange() {
    assertEquals(
        "rulemaker: resource 'wbe' is not configured; configured resources: [web, vip,"
            + " apache, ms, st, db]\n",
        refused(105, "resource", "move", "wbe", "n2"));
    assertEquals(
        "rulemaker: node 'n9' is not configured; configured nodes: [n1, n2, n3]\n",
        refused(105, "resource", "ban", "web", "n9"));
    assertTrue(cluster.receivedCommands.isEmpty());
  }

  @Test
  void startAndStopSetTargetRole() {
    ok("resource", "stop", "web", "st");
    assertTrue(section("resources").contains("id=\"web-meta_attributes-target-role\""));
    assertTrue(section("resources").contains("id=\"ms-meta-target-role\""));
    ok("resource", "start", "web", "ms");
    assertFalse(section("resources").contains("target-role"));
  }

  @Test
  void startOverridesDefaultTargetRoleOfStopped() {
    cluster.cib.child("configuration").add(FakeClusterParts.stoppedByDefault());
    ok("resource", "start", "db");
    assertTrue(section("resources").contains("name=\"target-role\" value=\"Started\""));
  }

  @Test
  void managementRequestSetsMetaAttribute() {
    ok("resource", "unmanage", "db");
    assertTrue(section("resources").contains("name=\"is-managed\" value=\"false\""));
    ok("resource", "manage", "db");
    assertFalse(section("resources").contains("is-managed"));
  }

  @Test
  void resourceSettingsCanBeReadBackAfterChange() {
    assertEquals("ip=10.0.0.1\n", ok("resource", "param", "vip"));
    assertEquals("10.0.0.1\n", ok("resource", "param", "vip", "ip"));
    ok("resource", "param", "vip", "ip=10.0.0.2", "nic=eth0");
    assertEquals("ip=10.0.0.2\nnic=eth0\n", ok("resource", "param", "vip"));
    ok("resource", "param", "vip", "nic=");
    assertEquals("ip=10.0.0.2\n", ok("resource", "param", "vip"));
    assertEquals(
        "rulemaker: 'nic' is not set. The parameters of 'vip' are [ip].\n",
        refused(105, "resource", "param", "vip", "nic"));
    ok("resource", "meta", "db", "priority=5");
    assertEquals("5\n", ok("resource", "meta", "db", "priority"));
    ok("resource", "param", "--utilization", "db", "cpu=2");
    assertTrue(ok("configure", "show", "db").contains("utilization cpu=2"));
    refused(64, "resource", "param", "vip", "ip=1", "nic");
  }

  @Test
  void doesNotSendNoOpChange() {
    assertTrue(ok("resource", "param", "vip", "ip=10.0.0.1").contains("Nothing to change"));
    assertTrue(cluster.receivedCommands.isEmpty());
  }

  @Test
  void retriesChangeAfterConflict() {
    boolean[] once = {false};
    cluster.meanwhile =
        () -> {
          if (!once[0]) {
            once[0] = true;
            cluster.touch();
          }
        };
    ok("resource", "move", "web", "n2");
    assertEquals(2, cluster.receivedCommands.size());
    assertTrue(section("constraints").contains("cli-prefer-web"));
  }

  @Test
  void givesUpAfterRepeatedConflicts() {
    cluster.meanwhile = cluster::touch;
    assertTrue(refused(75, "resource", "move", "web", "n2").contains("is now current"));
    assertEquals(10, cluster.receivedCommands.size());
  }

  @Test
  void exitCodeIndicatesMissingQuorumOrLeader() {
    cluster.refusals.add(new Reply.Refused(Reply.Kind.NO_QUORUM, "no quorum"));
    assertEquals("rulemaker: no quorum\n", refused(106, "resource", "stop", "web"));
    cluster.refusals.add(new Reply.Refused(Reply.Kind.NO_LEADER, "no leader"));
    assertEquals("rulemaker: no leader\n", refused(75, "resource", "stop", "web"));
  }

  @Test
  void rejectsChangeThatIntroducesErrorsUnlessForced() {
    String error = refused(78, "resource", "meta", "db", "is-managed=maybe");
    assertTrue(error.contains("nothing was changed") && error.contains("'maybe'"), error);
    assertTrue(cluster.receivedCommands.isEmpty());
    ok("resource", "meta", "db", "is-managed=maybe", "--force");
    assertEquals(1, cluster.receivedCommands.size());
    // An existing error does not block other changes.
    ok("resource", "stop", "web");
  }

  @Test
  void dryRunShowsActionsWithoutSendingChange() {
    String shown = ok("resource", "move", "web", "n2", "--dry-run");
    assertTrue(shown.contains("Move       vip"), shown);
    assertTrue(cluster.receivedCommands.isEmpty());
  }

  @Test
  void restartRestoresTargetRoleAfterStoppingResource() {
    cluster.carriesOut = true;
    ok("resource", "meta", "web", "target-role=Started");
    cluster.receivedCommands.clear();
    ok("resource", "restart", "vip");
    assertEquals(2, cluster.receivedCommands.size());
    Command.ChangeConfiguration stop =
        (Command.ChangeConfiguration) cluster.receivedCommands.get(0);
    assertEquals("Requested stop of vip (part of a restart)", stop.what());
    assertEquals("target-role=Started\n", ok("resource", "meta", "web"));
    assertEquals("", ok("resource", "meta", "vip"));
    assertTrue(refused(105, "resource", "restart", "nothing").contains("'nothing' not found"));
  }

  @Test
  void restartRestoresTargetRolesOfGroupMembers() {
    cluster.carriesOut = true;
    ok("resource", "meta", "vip", "target-role=Started");
    ok("resource", "restart", "web");
    assertEquals("target-role=Started\n", ok("resource", "meta", "vip"));
    assertEquals("", ok("resource", "meta", "web"));
  }

  @Test
  void restartRestoresTargetRoleAfterStopTimeout() {
    cluster.settled = false;
    assertTrue(
        refused(124, "resource", "restart", "vip", "--timeout=1")
            .contains("still has pending actions"));
    assertFalse(section("resources").contains("target-role"));
  }

  @Test
  void waitTimesOutIfClusterDoesNotConverge() {
    cluster.settled = false;
    assertTrue(
        refused(124, "resource", "stop", "web", "--wait", "--timeout=1").contains("after 1 s"));
    cluster.settled = true;
    ok("resource", "start", "web", "--wait");
  }

  @Test
  void cleanupAndRefreshSendHistoryClearedEvents() {
    ok("resource", "cleanup", "db", "n2");
    assertEquals(
        new Command.SubmitEvent(new Event.HistoryCleared("db", "n2", true)),
        onlyCommand(Command.SubmitEvent.class));
    cluster.receivedCommands.clear();
    ok("resource", "refresh");
    assertEquals(
        new Command.SubmitEvent(new Event.HistoryCleared(null, null, false)),
        onlyCommand(Command.SubmitEvent.class));
    refused(105, "resource", "cleanup", "nothing");
    refused(105, "resource", "cleanup", "db", "n9");
  }

  @Test
  void rejectsRefreshOfLostNode() {
    NodeState.of(cluster.cib, "n2").xml().set("join", "down").set("expected", "member");

    refused(64, "resource", "refresh", "db", "--node", "n2");

    assertTrue(errors.contains("rulemaker fence confirm n2 --force"), errors);
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void manageWarnsIfParentGroupIsStillUnmanaged() {
    ok("configure", "primitive", "ua", "ocf:heartbeat:Dummy", "meta", "is-managed=false");
    ok("configure", "group", "ug", "ua", "meta", "is-managed=false");
    ok("resource", "manage", "ua");
    assertTrue(errors.contains("ua is still affected by is-managed=false on its group ug"), errors);
    ok("resource", "manage", "ug");
    assertFalse(errors.contains("still affected"), errors);
  }

  @ParameterizedTest
  @ValueSource(strings = {"5", "P", "5T1H", "PT0S", "PT-5M", "-P1D"})
  void rejectsLifetimeThatIsNotPositiveDuration(String lifetime) {
    String refusal = refused(64, "resource", "ban", "web", "n2", "--lifetime=" + lifetime);
    assertTrue(refusal.contains("Invalid lifetime '" + lifetime + "'"), refusal);
    assertTrue(cluster.receivedCommands.isEmpty());
  }
}

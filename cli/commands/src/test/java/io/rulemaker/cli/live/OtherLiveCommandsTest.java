package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.analysis.history.IncidentFinder;
import io.rulemaker.analysis.history.TimelineBuilder;
import io.rulemaker.cli.Main;
import io.rulemaker.cli.console.Console;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.Incidents;
import io.rulemaker.controller.report.Timeline;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the status, node, property, attribute, fence and ticket commands, and the offline commands
 * with {@code --live}.
 */
class OtherLiveCommandsTest extends LiveConnectionTest {

  @Test
  void statusShowsLeaderResourcesAndPendingNode() {
    cluster.fencings.add(
        new Reply.Fencing("n3", "reboot", "n1", 1_795_000_000_000L, "done", "by ipmi", 0));
    assertEquals(
        """
        OUTAGE: db is not known to be running: see 'rulemaker explain db'

        WARNING: Fencing is disabled. A network failure can run a resource on two nodes and corrupt its data. Configure fencing, then run 'rulemaker property set stonith-enabled=true'.

        Cluster Summary:
          * Cluster name: demo
          * Current DC: n1 (term 65) - partition with quorum
          * Members connected to n1: n1 n2 n3
          * Problems: service down: db, failed: db_start_0 on n2 (no space left), offline node: n3
          * Transition: no pending actions
          * Last change: 2026-11-21 12:00:00Z, configuration version 0.5.3 (test)
          * 3 nodes configured
          * 6 resource instances configured

        Node List:
          * Node n3: pending
          * Online: [ n1 n2 ]

        Full List of Resources:
          * Resource Group: web:
            * vip\t(ocf:heartbeat:IPaddr2):\t Started n1
            * apache\t(ocf:heartbeat:apache):\t Started n1
          * Clone Set: ms [st] (promotable):
            * Promoted: [ n1 ]
            * Unpromoted: [ n2 ]
            * Stopped: [ n3 ]
          * db\t(ocf:heartbeat:Dummy):\t FAILED n2

        Failed Resource Actions:
          * db_start_0 on n2 'Error occurred' (1): call=7, status='Done', exitreason='no space left', last-rc-change='2026-11-18 11:06:40Z', queued=0ms, exec=20ms

        Fencing History:
          * reboot of n3 successful: origin=n1, completed='2026-11-18 11:06:40Z' (by ipmi)
        """,
        ok("status").replaceFirst("  \\* Last updated: [-\\d]+ [:\\d]+Z\n", ""));
    assertTrue(ok("status", "-A", "--notes").contains("pingd"));
    assertTrue(output.contains("a note"));
  }

  @Test
  void printsStatusAsJsonAndXml() throws IOException {
    JsonNode json = new ObjectMapper().readTree(ok("status", "--output-as=json"));
    assertEquals("n1", json.get("leader").asText());
    assertEquals(65, json.get("term").asInt());
    assertEquals("0.5.3", json.get("version").asText());
    assertEquals(3, json.get("nodes").size());
    assertEquals("no space left", json.get("failures").get(0).get("exitreason").asText());
    String xml = ok("status", "--output-as=xml");
    assertTrue(
        xml.matches("(?s).*<current_dc present=\"true\"[^>]* name=\"n1\" id=\"1\" with_quorum.*"),
        xml);
    assertTrue(xml.contains("<resource id=\"vip\" resource_agent=\"ocf:heartbeat:IPaddr2\""), xml);
    assertTrue(xml.contains("<failure op_key=\"db_start_0\" node=\"n2\""), xml);
    assertTrue(xml.contains("<attribute name=\"pingd\" value="), xml);
  }

  @Test
  void reportsLinkThatIsDown() throws IOException {
    assertFalse(ok("status").contains("Links"));
    assertEquals("No redundant links. Connected members: n1, n2, n3\n", ok("cluster", "links"));
    assertEquals("[ ]\n", ok("cluster", "links", "--output-as=json"));
    cluster.links.add(new PeerLink("n2", 0, "10.0.0.2:7800", false, 1_795_000_000_000L));
    cluster.links.add(new PeerLink("n2", 1, "10.1.0.2:7800", true, 1_795_000_000_000L));
    assertTrue(ok("status").contains("  * Links DOWN from n1: link 0 to n2 (10.0.0.2:7800)\n"));
    assertEquals(
        """
        Links as seen by n1:
        link 0
          n2 10.0.0.2:7800 DOWN since 2026-11-18T11:06:40Z
        link 1
          n2 10.1.0.2:7800 up
        """,
        ok("cluster", "links"));
    JsonNode json = new ObjectMapper().readTree(ok("status", "--output-as=json")).get("links");
    assertFalse(json.get(0).get("up").asBoolean());
    assertTrue(json.get(1).get("up").asBoolean());
    assertTrue(
        ok("status", "--output-as=xml")
            .contains("<link node=\"n2\" number=\"0\" address=\"10.0.0.2:7800\" up=\"false\""));
  }

  @Test
  void showsAddressAndErrorOfDisconnectedMember() throws IOException {
    cluster.links.add(
        new PeerLink("n4", 0, "10.0.0.4:7800", false, 1_795_000_000_000L, "connection refused"));
    String status = ok("status");
    assertTrue(
        status.contains("  * Waiting for: n4 (10.0.0.4:7800): connection refused\n"), status);
    assertFalse(status.contains("Links DOWN"), status);
    assertEquals(
        """
        No redundant links. Connected members: n1, n2, n3
        Links as seen by n1:
        link 0
          n4 10.0.0.4:7800 not connected since 2026-11-18T11:06:40Z: connection refused
        """,
        ok("cluster", "links"));
  }

  @Test
  void showsStatusWithoutLeader() {
    cluster.leader = null;
    assertTrue(ok("status").contains("Current DC: NONE (term 65)"));
  }

  /** A member that cannot reach its Kafka brokers is not even connected to itself. */
  @Test
  void reportAsksItsOwnHostIfNoMemberIsConnected(@TempDir Path directory) {
    cluster.members = List.of();
    cluster.cib.removeChildren(child -> child.is("status"));

    run("report", directory.resolve("report.tar.gz").toString());

    assertEquals("n1", onlyCommand(Command.GetDiagnostics.class).node());
  }

  @Test
  void exitsWithNotConnectedWhenNoMemberResponds() {
    StringWriter err = new StringWriter();
    int code =
        Main.run(
            new String[] {"status"},
            new Console(new PrintWriter(new StringWriter()), new PrintWriter(err)),
            member -> {
              throw new AdminException(UNREACHABLE, "no member responds");
            });
    assertEquals(102, code);
    assertEquals("rulemaker: no member responds\n", err.toString());
  }

  @Test
  void nodeStateCommandsUpdateNodeAttributes() {
    ok("node", "standby");
    assertTrue(section("nodes").contains("id=\"nodes-1-standby\" name=\"standby\" value=\"on\""));
    ok("node", "online", "n1");
    assertFalse(section("nodes").contains("standby"));
    ok("node", "maintenance", "n2", "n3");
    assertTrue(section("nodes").contains("id=\"nodes-3-maintenance\""));
    ok("node", "ready", "n2", "n3");
    assertFalse(section("nodes").contains("maintenance"));
    refused(105, "node", "standby", "n9");
    assertTrue(ok("node", "list").contains("n3: OFFLINE"));
    assertTrue(ok("node", "list", "--output-as=xml").contains("<node name=\"n1\" id=\"1\""));
  }

  @Test
  void standbyUntilRestartSetsTransientAttribute() {
    ok("node", "standby", "n2", "--until-restart");
    assertEquals(
        new Command.SubmitEvent(new Event.AttributeChanged("n2", "standby", "on")),
        onlyCommand(Command.SubmitEvent.class));
  }

  @Test
  void attributeIsPermanentUnlessTransientIsRequested() {
    assertEquals("b\n", ok("node", "attribute", "n2", "rack"));
    ok("node", "attribute", "n2", "rack=c");
    assertEquals("rack=c\n", ok("node", "attribute", "n2"));
    assertEquals("pingd=100\n", ok("node", "attribute", "--transient", "n1"));
    cluster.receivedCommands.clear();
    ok("node", "attribute", "--transient", "n2", "load=5");
    assertEquals(
        new Command.SubmitEvent(new Event.AttributeChanged("n2", "load", "5")),
        onlyCommand(Command.SubmitEvent.class));
    cluster.receivedCommands.clear();
    ok("node", "attribute", "--transient", "n1", "pingd=");
    assertEquals(
        new Command.SubmitEvent(new Event.AttributeChanged("n1", "pingd", null)),
        onlyCommand(Command.SubmitEvent.class));
  }

  @Test
  void capacitiesAreSeparateFromAttributes() {
    ok("node", "attribute", "--utilization", "n2", "cpu=4");
    assertEquals("cpu=4\n", ok("node", "attribute", "--utilization", "n2"));
    assertEquals("rack=b\n", ok("node", "attribute", "n2"));
    refused(64, "node", "attribute", "--utilization", "--transient", "n2");
  }

  @Test
  void deletesNodeAndItsConstraintsUnlessItIsMember() {
    ok("configure", "node", "n4");
    ok("configure", "location", "on-n4", "db", "5:", "n4");
    ok("configure", "delete", "n4");
    assertFalse(cluster.text().contains("n4"), cluster.text());
    assertTrue(refused(64, "configure", "delete", "n1").contains("it is a member"), errors);
  }

  @Test
  void agentShowListsClassesAndRejectsUnknownAgents() {
    assertTrue(ok("agent", "list", "lsb").lines().allMatch(line -> line.startsWith("lsb:")));
    assertEquals("systemd:app takes no parameters\n", ok("agent", "show", "systemd:app"));
    assertTrue(refused(105, "agent", "show", "ocf:nobody:Nothing").contains("not installed"));
    assertTrue(refused(105, "agent", "show", "ocf:nobody").contains("No agent"), errors);
    assertTrue(refused(105, "agent", "show", "NoSuchAgent").contains("No agent"), errors);
  }

  @Test
  void propertyIsReadableUntilUnset() {
    assertEquals("stonith-enabled=false\ncluster-name=demo\n", ok("property", "list"));
    ok("property", "set", "maintenance-mode=true", "no-quorum-policy=freeze");
    assertEquals("freeze\n", ok("property", "get", "no-quorum-policy"));
    ok("property", "unset", "no-quorum-policy");
    refused(105, "property", "get", "no-quorum-policy");
    assertTrue(refused(64, "property", "set", "oops").contains("'oops'"));
  }

  @Test
  void fencesNodeManually() {
    ok("fence", "node", "n2");
    assertEquals(new Command.FenceNow("n2", "reboot"), onlyCommand(Command.FenceNow.class));
    cluster.receivedCommands.clear();
    ok("fence", "node", "n2", "--action=off");
    assertEquals(new Command.FenceNow("n2", "off"), onlyCommand(Command.FenceNow.class));
    refused(64, "fence", "node", "n2", "--action=kick");
    refused(105, "fence", "node", "n9");
    Reply.Refused lost = new Reply.Refused(Reply.Kind.NO_LEADER, "the leader was lost");
    cluster.refusals.add(lost);
    assertTrue(refused(75, "fence", "node", "n2").contains("the leader was lost"));
    cluster.leader = "n2";
    for (String outcome : List.of("done", "failed")) {
      cluster.refusals.add(lost);
      cluster.meanwhile =
          () ->
              cluster.fencings.add(
                  new Reply.Fencing("n2", "reboot", "n1", 1, outcome, "no power switch", 1));
      if (outcome.equals("done")) {
        assertEquals(
            """
            Fencing n2 (reboot): waiting for the result
            n2 was the leader: waiting for the next leader to fence it
            Fenced n2 (reboot)
            """,
            ok("fence", "node", "n2"));
      } else {
        assertTrue(refused(75, "fence", "node", "n2").contains("no power switch"));
      }
    }
  }

  @Test
  void fenceCheckRequiresLocalMember() {
    assertTrue(refused(64, "fence", "check").contains("on a cluster member"));
    cluster.onThisMachine = true;
    assertTrue(refused(1, "fence", "check").contains("No fence device is configured"));
  }

  @Test
  void fenceConfirmRequiresForce() {
    assertTrue(refused(107, "fence", "confirm", "n3").contains("--force"));
    assertTrue(cluster.receivedCommands.isEmpty());
    ok("fence", "confirm", "n3", "--force");
    assertEquals(new Command.ConfirmDown("n3"), onlyCommand(Command.ConfirmDown.class));
  }

  @Test
  void showsFencingHistory() {
    cluster.fencings.add(
        new Reply.Fencing("n3", "off", "n1", 1_795_000_000_000L, "failed", null, 0));
    cluster.fencings.add(
        new Reply.Fencing("n2", "off", "n1", 1_795_000_001_000L, "pending", "", 0));
    assertEquals(
        "off of n3 failed: origin=n1, completed='2026-11-18 11:06:40Z'\n",
        ok("fence", "history", "n3"));
    assertTrue(ok("fence", "history", "--output-as=xml").contains("status=\"pending\""));
  }

  @Test
  void ticketCommandsSubmitTicketChangedEvents() {
    assertEquals("T\trevoked\n", ok("ticket", "list"));
    ok("ticket", "grant", "T");
    assertEquals(
        new Command.SubmitEvent(new Event.TicketChanged("T", true, null)),
        onlyCommand(Command.SubmitEvent.class));
    cluster.receivedCommands.clear();
    ok("ticket", "standby", "T");
    assertEquals(
        new Command.SubmitEvent(new Event.TicketChanged("T", null, true)),
        onlyCommand(Command.SubmitEvent.class));
    assertTrue(refused(105, "ticket", "revoke", "U").contains("'U'"));
    ok("ticket", "revoke", "U", "--force");
  }

  @Test
  void analysisCommandsAcceptLiveOption() {
    assertTrue(ok("simulate", "--live", "-R").contains("Transition Summary"));
    assertTrue(ok("explain", "--live", "web").contains("web"));
    assertTrue(
        refused(105, "explain", "--live", "wbe").contains("list the resources with 'status'"));
    run("verify", "--live");
    assertTrue(output.contains("warning") || output.contains("No problems found"), output);
    refused(64, "verify", "--live", "-x", "some.xml");
  }

  @Test
  void completionScriptIncludesSubcommands() {
    String script = ok("completion");
    assertTrue(script.contains("rulemaker_resource_move"), script);
  }

  @Test
  void namesTheExportedIncident(@TempDir Path out) {
    ok("incident", "export", "--out", out.toString());
    assertTrue(output.contains("Exported incident 2026-11-18T11:07:40Z: n3 was lost"), output);
  }

  @Test
  void exportIsPrivate(@TempDir Path parent) throws IOException {
    Path out = parent.resolve("export");
    ok("incident", "export", "--keep-values", "--out", out.toString());
    assertEquals("rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(out)));
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(out.resolve("scenario.yaml"))));
  }

  @Test
  void distinguishesOngoingFromResolvedIncident() {
    assertTrue(ok("incident", "show").contains("n3 was lost; resolved after "), output.toString());
    assertTrue(
        output.contains(
            "outage: vip last confirmed running on n3 at 11:07:39.0Z, noticed at 11:07:40.0Z, running again on n1 at 11:07:44.2Z"),
        output);
    TimelineBuilder builder = new TimelineBuilder(1_000);
    long atMs = 1_795_000_000_000L;
    builder.runs(atMs, Map.of("vip", Set.of("n3")));
    builder.take(
        atMs + 5_000,
        new Event.MembershipChanged("n1", List.of(), List.of("n3"), List.of(), false));
    Timeline timeline = builder.build().until(atMs + 9_000);
    cluster.account =
        new Incidents(timeline, IncidentFinder.in(timeline), atMs + 60_000, List.of());
    assertEquals(
        """
        2026-11-18T11:06:45Z  n3 was lost; ONGOING: vip in an unknown state since 11:06:45.0Z (no quorum)
          state unknown: vip last confirmed running on n3 at 11:06:44.0Z, noticed at 11:06:45.0Z, not seen running since
        """,
        ok("incident", "show"));
    assertTrue(errors.contains("This member was down until 2026-11-18T11:07:40Z."), errors);
    assertTrue(errors.contains("If it was isolated, run 'rulemaker incident show' on"), errors);
    ok("incident", "list", "--json");
    assertTrue(errors.contains("This member was down until 2026-11-18T11:07:40Z."), errors);
    assertTrue(
        ok("incident", "list").contains("n3 was lost: ONGOING: vip in an unknown state since "));
  }

  @Test
  void fencingHistoryDoesNotReportAWatchdogWaitAsARebootOrAFailure() {
    String assumed =
        "assumed after the watchdog wait to be reset or to have stopped its resources;"
            + " no reboot was confirmed";
    String rejoined = "'n3' rejoined before the watchdog wait ended";
    cluster.fencings.add(
        new Reply.Fencing(
            "n2",
            "reboot",
            "n1",
            0,
            "done",
            assumed,
            0,
            null,
            Reply.Fencing.WatchdogWait.ELAPSED,
            false,
            false));
    cluster.fencings.add(
        new Reply.Fencing(
            "n3",
            "reboot",
            "n1",
            0,
            "failed",
            rejoined,
            0,
            null,
            Reply.Fencing.WatchdogWait.CANCELED,
            false,
            false));
    for (String text : List.of(ok("status"), ok("fence", "history"))) {
      assertTrue(text.contains("watchdog fencing of n2 successful: "), text);
      assertTrue(text.contains("watchdog fencing of n3 canceled: "), text);
    }
    String xml = ok("fence", "history", "--output-as=xml");
    assertTrue(xml.contains("status=\"failed\""), xml);
    assertFalse(xml.contains("assumed"), xml);
  }

  @Test
  void witnessRemovalWarnsFourMembersAboutTheLossOfARoom() {
    cluster.cib.child("configuration").child("nodes").add("node", "4").set("uname", "n4");
    cluster.members = List.of("n1", "n2", "n3", "n4");

    assertTrue(ok("cluster", "witness", "remove").contains("2 of the 4 members"), output);
  }
}

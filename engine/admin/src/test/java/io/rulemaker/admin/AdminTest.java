package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.DENIED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.change.TicketAction;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.connection.LiveConnection;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.fencing.FencingHistory;
import io.rulemaker.rules.PolicySource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Verifies the guarantees that the API gives for every change. */
class AdminTest {
  private static final ChangeOptions FORCED = ChangeOptions.DEFAULT.withForce(true);
  private static final ChangeOptions DRY_RUN = FORCED.withDryRun(true);
  private static final String POLICY = "package site; rule \"none\" when then end";

  private final FakeCluster cluster = new FakeCluster();
  private final Admin operator = new Admin(cluster, new Caller("alice", Caller.Role.OPERATOR));
  private final Admin viewer = new Admin(cluster, new Caller("vera", Caller.Role.VIEWER));

  /** Returns one sample change for each kind of command that the API sends to a member. */
  private static List<Change> changes() {
    return List.of(
        ResourceChanges.move("web", "n2", null, false),
        ResourceChanges.cleanup("db", null),
        NodeChanges.standby(List.of("n1"), true),
        TicketChanges.of("T", TicketAction.GRANT),
        FencingChanges.fence("n2", "off"),
        FencingChanges.confirmDown("n3"),
        ConfigurationChanges.confirm(),
        PolicyChanges.load(List.of(new PolicySource("site.drl", POLICY))),
        DocumentChanges.erase(),
        MemberChanges.add(List.of(new Command.MemberAddress("n4", List.of()))),
        MemberChanges.remove("n2", false));
  }

  private static AdminException.Kind failure(Executable operation) {
    return assertThrows(AdminException.class, operation).kind();
  }

  @Test
  void dryRunSendsNoChangesToMember() {
    cluster.members(List.of("n1", "n2"));
    for (Change change : changes()) {
      ChangeResult result = operator.apply(change, DRY_RUN);
      assertTrue(result.changed() && result.dryRun(), result.toString());
      assertNull(result.undo());
      assertEquals(List.of(), cluster.receivedCommands);
    }
  }

  @Test
  void changeDescriptionHidesPasswordsInAttributes() {
    assertEquals("rack=7", ValueSet.describe(Map.of("rack", "7")));
    assertFalse(ValueSet.describe(Map.of("ipmi_password", "s3cret")).contains("s3cret"));
  }

  @Test
  void changeDescriptionOmitsParameterValues() {
    String xml =
        "<primitive id='vault' class='ocf' provider='heartbeat' type='Dummy'>"
            + "<instance_attributes id='a'><nvpair id='b' name='password' value='s3cret'/>"
            + "</instance_attributes></primitive>";

    ChangeResult result = operator.apply(ConfigurationChanges.define(List.of("xml", xml)), FORCED);

    assertEquals(List.of("Configured xml"), result.messages());
  }

  @Test
  void changeDescriptionNamesNonAsciiId() {
    List<String> statement = List.of("primitive", "größe.日本", "ocf:heartbeat:Dummy");

    ChangeResult result = operator.apply(ConfigurationChanges.define(statement), FORCED);

    assertEquals(List.of("Configured primitive größe.日本"), result.messages());
    assertEquals("Configured primitive größe.日本", cluster.past.get(0).what());
  }

  @Test
  void restartDryRunDoesNotWaitForBusyCluster() {
    LiveConnection busy =
        command -> {
          Reply.State idle = (Reply.State) cluster.ask(command);
          return new Reply.State(
              idle.node(),
              idle.leader(),
              idle.term(),
              true,
              idle.members(),
              false,
              idle.cib(),
              List.of(),
              List.of());
        };

    ChangeResult result =
        new Admin(busy, Caller.local())
            .apply(
                ResourceChanges.restart("web", null),
                new ChangeOptions(
                    /* dryRun= */ true, /* force= */ false, /* await= */ false, 1, 0));

    assertTrue(result.dryRun());
  }

  @Test
  void policyComparisonReportsFailingPolicy() {
    String failing =
        "package site; import io.rulemaker.rules.fact.ConfiguredResource;"
            + " import io.rulemaker.rules.demand.CapacityDemand;"
            + " rule \"divides by zero\" when ConfiguredResource($id: id, $n: priority)"
            + " then insertLogical(new CapacityDemand($id, \"memory\", 1 / ($n - $n))); end";
    List<PolicySource> candidates = List.of(new PolicySource("site.drl", failing));

    AdminException failure =
        assertThrows(AdminException.class, () -> operator.policies().compare(candidates, null));

    assertTrue(failure.getMessage().contains("divides by zero"), failure.getMessage());
  }

  @Test
  void allowsEnablingFencingTogetherWithWatchdogFencing() {
    cluster.members(List.of("n1", "n2", "n3"));
    Change withoutDevice = ConfigurationChanges.setProperties(Map.of("stonith-enabled", "true"));
    assertEquals(
        AdminException.Kind.INVALID_CONFIGURATION,
        failure(() -> operator.apply(withoutDevice, ChangeOptions.DEFAULT)));

    ChangeResult result =
        operator.apply(
            ConfigurationChanges.setProperties(
                Map.of("stonith-enabled", "true", "stonith-watchdog-timeout", "10s")),
            ChangeOptions.DEFAULT);

    assertTrue(result.changed());
    assertTrue(result.warnings().toString().contains("cluster watchdog enable"), result.toString());
  }

  @Test
  void dryRunOfFencingPredictsAffectedServices() {
    ChangeResult result = operator.apply(FencingChanges.fence("n1", null), DRY_RUN);
    assertEquals(List.of("n1"), result.prediction().fenced());
    assertTrue(
        result.prediction().effects().stream().anyMatch(each -> each.service().equals("vip")));
  }

  @Test
  void viewerCannotChangeOrPreviewAnything() {
    for (Change change : changes()) {
      assertEquals(DENIED, failure(() -> viewer.apply(change, FORCED)));
      assertEquals(DENIED, failure(() -> viewer.apply(change, DRY_RUN)));
    }
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @Test
  void viewerCanReadStatusButNotResourceParameters() throws IOException {
    for (Object result : List.of(viewer.status(), viewer.cluster().resources())) {
      String json = new ObjectMapper().writeValueAsString(result);
      assertTrue(json.contains("vip") && !json.contains("10.0.0.1"), json);
    }
    assertEquals(DENIED, failure(viewer::state));
    assertEquals(DENIED, failure(viewer::configuration));
    assertEquals(DENIED, failure(() -> viewer.history().text("0.5")));
    assertEquals(DENIED, failure(() -> viewer.policies().sources(List.of())));
  }

  @Test
  void recordsAuthorOfParameterChangeButNotTheValue() {
    operator.apply(
        ValueSet.PARAMETERS.set("vip", Map.of("password", "s3cret")), ChangeOptions.DEFAULT);
    Command.ChangeConfiguration sent =
        (Command.ChangeConfiguration) cluster.receivedCommands.get(0);
    assertEquals("rulemaker on n1 by alice", sent.author());
    assertEquals("Updated the parameters of vip: password", sent.what());
  }

  @Test
  void restartReportsPreviousConfigurationVersionForUndo() {
    cluster.carriesOut = true;
    ChangeResult result =
        operator.apply(ResourceChanges.restart("vip", null), ChangeOptions.DEFAULT);
    assertEquals(
        List.of(
            "Requested stop of vip (part of a restart)",
            "Requested start of vip (part of a restart)"),
        result.messages());
    assertEquals("0.5", result.undo().version());
  }

  @Test
  void rejectsUndoDelayForChangeThatCannotBeReverted() {
    ChangeOptions temporary =
        new ChangeOptions(/* dryRun= */ false, /* force= */ false, /* await= */ false, 0, 60_000);
    for (Change change :
        List.of(
            NodeChanges.standby(List.of("n1"), true),
            NodeChanges.setTransientAttributes("n1", Map.of("pingd", "0")),
            ResourceChanges.restart("vip", null),
            MemberChanges.remove("n2", false))) {
      assertEquals(
          AdminException.Kind.INVALID_ARGUMENT, failure(() -> operator.apply(change, temporary)));
      assertEquals(List.of(), cluster.receivedCommands);
    }
  }

  @Test
  void obscureSelectorMasksValuesInEveryFormat() throws IOException {
    ConfigurationView view = operator.configuration().select(List.of("obscure:i*", "vip"));
    for (String shown :
        List.of(
            view.statements().toString(),
            CibWriter.write(view.elements().get(0)),
            new ObjectMapper().writeValueAsString(view))) {
      assertTrue(shown.contains("******"), shown);
      assertFalse(shown.contains("10.0.0.1"), shown);
    }
  }

  @Test
  void offersUndoOnlyIfTicketStateChanges() {
    Element tickets = cluster.cib.child("status").getOrCreateChild("tickets");
    tickets.add("ticket_state", "T").set("granted", "true");
    assertNull(undoOf(TicketAction.GRANT));
    assertNull(undoOf(TicketAction.ACTIVATE));
    assertEquals(TicketAction.GRANT, undoOf(TicketAction.REVOKE).action());
    assertEquals(TicketAction.ACTIVATE, undoOf(TicketAction.STANDBY).action());
  }

  private ChangeResult.Undo undoOf(TicketAction action) {
    return operator.apply(TicketChanges.of("T", action), ChangeOptions.DEFAULT).undo();
  }

  /** An SBD device or a watchdog can take longer than a client waits for one reply. */
  @Test
  void fencingWaitsForPendingResultAfterReplyTimeout() {
    ChangeResult result = fenceSlowly(fencing("off", "a client", "done"));

    assertTrue(result.toString().contains("Fenced n2 (off)"), result.toString());
  }

  @Test
  void slowFencingDoesNotTakeResultOfAnotherRequest() {
    Reply.Fencing unfenced = fencing("on", "a client", "done");
    Reply.Fencing automatic = fencing("off", FencingHistory.CLUSTER, "done");
    Reply.Fencing failed = fencing("off", "a client", "failed");

    assertThrows(AdminException.class, () -> fenceSlowly(unfenced, automatic, failed));
  }

  @Test
  void slowFencingDoesNotTakeResultOfRequestThatWasAlreadyPending() {
    cluster.fencings.add(new Reply.Fencing("n2", "off", "a client", 0, "pending", "by n1", 0));

    assertThrows(AdminException.class, () -> fenceSlowly(fencing("off", "a client", "done")));
  }

  /** Fences n2 on a cluster whose history shows the results only after the reply has timed out. */
  private ChangeResult fenceSlowly(Reply.Fencing... results) {
    Reply.Fencing pending = fencing("off", "a client", "pending");
    LiveConnection slow =
        command -> {
          if (command instanceof Command.FenceNow) {
            cluster.fencings.add(pending);
            throw new AdminException(AdminException.Kind.UNREACHABLE, "did not respond in time");
          }
          Reply reply = cluster.ask(command);
          if (cluster.fencings.remove(pending)) {
            cluster.fencings.addAll(List.of(results));
          }
          return reply;
        };

    return new Admin(slow, Caller.local()).apply(FencingChanges.fence("n2", "off"), FORCED);
  }

  private static Reply.Fencing fencing(String action, String origin, String outcome) {
    return new Reply.Fencing("n2", action, origin, 1, outcome, "by n1", 0);
  }

  @Test
  void confirmingPeerWithoutQuorumWarnsOfLostChanges() {
    Members.first(List.of("n1", "n2"), Map.of(), true).writeTo(cluster.cib);
    Admin admin = new Admin(cluster, Caller.local());
    ChangeOptions forced = ChangeOptions.DEFAULT.withForce(true);
    assertEquals(List.of(), admin.apply(FencingChanges.confirmDown("n2"), forced).warnings());

    cluster.quorate = false;
    List<String> warnings = admin.apply(FencingChanges.confirmDown("n2"), forced).warnings();

    assertTrue(warnings.toString().contains("only n2 has stored are lost"), warnings::toString);
  }

  @Test
  void rejectsRemovalOfTheLastFenceDeviceIfItUsesATemplate() {
    for (String statement :
        List.of(
            "rsc_template switch stonith:fence_dummy",
            "primitive power @switch",
            "property stonith-enabled=true")) {
      operator.apply(
          ConfigurationChanges.define(List.of(statement.split(" "))), ChangeOptions.DEFAULT);
    }
    Change delete = ConfigurationChanges.delete(List.of("power"));

    assertEquals(
        AdminException.Kind.INVALID_CONFIGURATION,
        failure(() -> operator.apply(delete, ChangeOptions.DEFAULT)));
  }

  @Test
  void disablingWatchdogsWarnsAboutUnverifiedFenceDevices() {
    for (String statement :
        List.of(
            "primitive power stonith:fence_dummy",
            "property stonith-enabled=true stonith-watchdog-timeout=-1")) {
      operator.apply(
          ConfigurationChanges.define(List.of(statement.split(" "))), ChangeOptions.DEFAULT);
    }
    ChangeResult result =
        operator.apply(WatchdogChanges.disable(), ChangeOptions.DEFAULT.withDryRun(true));

    assertTrue(result.warnings().toString().contains("not verified for n1, n2"), result::toString);
  }

  @Test
  void rejectsRemovalOfTheLastMeansOfFencing() {
    cluster.members(List.of("n1", "n2", "n3"));
    Change device =
        ConfigurationChanges.define(List.of("primitive", "power", "stonith:fence_dummy"));
    operator.apply(device, ChangeOptions.DEFAULT);
    operator.apply(
        ConfigurationChanges.setProperties(Map.of("stonith-enabled", "true")),
        ChangeOptions.DEFAULT);
    Change delete = ConfigurationChanges.delete(List.of("power"));
    assertEquals(
        AdminException.Kind.INVALID_CONFIGURATION,
        failure(() -> operator.apply(delete, ChangeOptions.DEFAULT)));

    operator.apply(
        ConfigurationChanges.setProperties(
            Map.of("have-watchdog", "true", "stonith-watchdog-timeout", "-1")),
        ChangeOptions.DEFAULT);
    operator.apply(delete, ChangeOptions.DEFAULT);
    assertEquals(
        AdminException.Kind.INVALID_CONFIGURATION,
        failure(() -> operator.apply(WatchdogChanges.disable(), ChangeOptions.DEFAULT)));
  }
}

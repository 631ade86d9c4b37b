package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that {@code configure undo} reverts the operator's change and nothing else. */
class UndoTest extends LiveConnectionTest {

  private void changeAs(ChangePurpose purpose, String statements) throws EditException {
    Element configuration = Cibs.configuration(cluster.cib);
    new CrmshLoader(configuration, true).load(statements);
    cluster.ask(
        new Command.ChangeConfiguration(null, configuration, "follow-up", "test")
            .by(null, purpose));
  }

  @Test
  void historyNamesInitialConfiguration() {
    cluster.past.add(
        new Reply.StoredVersion(
            "0.0", null, "unknown", "unknown", ChangePurpose.EDIT, List.of(), null));

    assertTrue(ok("configure", "history").endsWith("0.0  initial configuration of this member\n"));
  }

  @Test
  void revertsOperatorChangeButKeepsLaterAutomaticChanges() throws EditException {
    changeAs(ChangePurpose.EDIT, "property stonith-watchdog-timeout=10s have-watchdog=true");
    ok("property", "unset", "stonith-watchdog-timeout");
    changeAs(ChangePurpose.AUTOMATIC, "property have-watchdog=false");
    changeAs(ChangePurpose.AUTOMATIC, "node 4: n4");

    assertTrue(ok("configure", "diff").matches("(?s).*\n-[^\n]*watchdog-timeout.*"), output);
    assertTrue(ok("configure", "undo").contains("version 0.7"), output);

    assertEquals("10s", Cibs.properties(cluster.cib).get("stonith-watchdog-timeout"));
    assertEquals("false", Cibs.properties(cluster.cib).get("have-watchdog"));
    assertTrue(section("nodes").contains("n4"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"OCF_RESOURCE_INSTANCE", "DRBD_RESOURCE"})
  void undoKeepsLaterChangesMadeByAgents(String variable) {
    ok("resource", "stop", "db");
    Caller agent =
        Caller.local().orAgent(name -> Optional.of("st").filter(it -> name.equals(variable)));
    new Admin(cluster, agent)
        .apply(ConfigurationChanges.setProperties(Map.of("primary", "n1")), ChangeOptions.DEFAULT);
    ok("configure", "undo");
    assertFalse(section("resources").contains("Stopped"));
    assertEquals("n1", Cibs.properties(cluster.cib).get("primary"));
  }

  @Test
  void undoAfterRestartRevertsTheChangeBeforeIt() {
    cluster.carriesOut = true;
    ok("property", "set", "batch-limit=1");
    ok("resource", "restart", "web");
    ok("configure", "undo");
    assertFalse(section("resources").contains("Stopped"));
    assertFalse(Cibs.properties(cluster.cib).containsKey("batch-limit"));
  }

  @Test
  void undoRevertsStopOfUnfinishedRestart() {
    cluster.carriesOut = true;
    ok("property", "set", "batch-limit=1");
    ok("resource", "restart", "web");
    // Repeat only the stop, like a restart that is killed between its steps.
    Reply.StoredVersion stop = cluster.past.get(1);
    cluster.ask(
        new Command.ChangeConfiguration(
                null, stop.configuration().copy(), stop.what(), stop.origin())
            .by(null, stop.purpose()));
    ok("resource", "restart", "st");

    ok("configure", "undo");

    assertEquals("1", Cibs.properties(cluster.cib).get("batch-limit"));
    assertFalse(section("resources").contains("Stopped"));
  }

  @Test
  void refusesUndoIfClusterChangedSameValueLater() throws EditException {
    ok("property", "set", "batch-limit=1");
    changeAs(ChangePurpose.AUTOMATIC, "property batch-limit=2");
    String before = cluster.text();
    assertTrue(refused(ExitCodes.OUTDATED, "configure", "undo").contains("batch-limit"), errors);
    assertEquals(before, cluster.text());
  }

  @Test
  void refusesUndoIfNoOperatorHasMadeAChange() throws EditException {
    changeAs(ChangePurpose.AUTOMATIC, "node 4: n4");
    refused(ExitCodes.NO_SUCH_THING, "configure", "undo");
    assertTrue(section("nodes").contains("n4"));
  }

  @Test
  void refusesUndoIfLocalHistoryLacksAVersion() {
    cluster.touch();
    ok("resource", "stop", "db");
    refused(ExitCodes.NO_SUCH_THING, "configure", "undo");
    assertTrue(section("resources").contains("Stopped"));
  }

  @Test
  void undoingFirstPolicyLoadRemovesThePolicy(@TempDir Path directory) throws IOException {
    String policy = Files.writeString(directory.resolve("a.drl"), "package site;\n").toString();
    ok("policy", "load", policy);
    ok("configure", "undo");
    assertFalse(section("policies").contains("a.drl"));
    ok("policy", "load", policy);
    ok("configure", "undo", "0.5");
    assertFalse(section("policies").contains("a.drl"));
  }

  @Test
  void restoringVersionKeepsAutomaticallyManagedNodesAndProperties() throws EditException {
    ok("resource", "stop", "db");
    changeAs(ChangePurpose.AUTOMATIC, "node 4: n4\nproperty have-watchdog=true");
    ok("configure", "undo", "0.5");
    assertFalse(section("resources").contains("Stopped"));
    assertTrue(section("nodes").contains("n4"));
    assertEquals("true", Cibs.properties(cluster.cib).get("have-watchdog"));
  }

  @Test
  void undoIgnoresTheWordingOfAChange() throws EditException {
    Element configuration = Cibs.configuration(cluster.cib);
    new CrmshLoader(configuration, true).load("property batch-limit=1");
    String what = "Requested start of web (part of a restart)";
    cluster.ask(new Command.ChangeConfiguration(null, configuration, what, "rulemaker"));

    ok("configure", "undo");

    assertFalse(Cibs.properties(cluster.cib).containsKey("batch-limit"));
  }

  @Test
  void descriptionDoesNotGrowWithEachUndo() {
    ok("property", "set", "batch-limit=1");
    ok("configure", "undo");
    ok("configure", "undo");

    assertEquals("Reverted version 0.7 (Reverted version 0.6)", cluster.past.get(0).what());
  }

  @Test
  void undoThatWouldCreateAnOrderingCycleDoesNotAdviseForce() {
    ok("configure", "order", "first", "Mandatory:", "db", "web");
    ok("configure", "delete", "first");
    String deletion = CibVersion.of(cluster.cib).configuration();
    ok("configure", "order", "second", "Mandatory:", "web", "db");
    assertNotEquals(0, run("configure", "undo", "--change", deletion));
    assertTrue(errors.contains("Cannot revert the change"), errors);
    assertFalse(errors.contains("--force"), errors);
  }
}

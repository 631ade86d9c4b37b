package io.rulemaker.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.scheduler.config.ExecutorNodes;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no change to an executor or its connection resource is silently ignored. */
class ExecutorChangesTest {
  private final FakeCluster cluster = new FakeCluster();
  private final Admin admin = new Admin(cluster, new Caller("alice", Caller.Role.OPERATOR));
  private Element state;

  @BeforeEach
  void addOnlineExecutor() throws EditException {
    ConfigurationEdit edit = new ConfigurationEdit(cluster.cib);
    Element configuration = edit.property("cluster-infrastructure", "rulemaker").result();
    configuration.child("nodes").add("node", "x").set("uname", "x").set("type", "remote");
    configuration
        .child("resources")
        .add("primitive", "x")
        .set("class", "ocf")
        .set("provider", "pacemaker")
        .set("type", "remote");
    cluster.cib = Cibs.with(cluster.cib, configuration);
    state = cluster.cib.child("status").add("node_state", "x").set("uname", "x");
    ExecutorNodes.mark(state, true).set("in_ccm", "true").set("crmd", "online");
    state.set("join", "member").set("expected", "member");
  }

  private static Change define(String statement) {
    return ConfigurationChanges.define(List.of(statement.split(" ", -1)));
  }

  private String warnings(Change change) {
    return admin.apply(change, ChangeOptions.DEFAULT).warnings().toString();
  }

  private void assertRejected(String reason, Change change) {
    String message = assertThrows(AdminException.class, () -> warnings(change)).getMessage();
    assertTrue(message.contains(reason), message);
    assertEquals(List.of(), cluster.receivedCommands);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "location new x 100: n1",
        "order new Mandatory: x web",
        "colocation new inf: web x",
        "order new Mandatory: ms x web"
      })
  void warnsAboutConstraintOnConnection(String constraint) {
    String warnings = warnings(define(constraint));

    assertTrue(warnings.contains("never run, so the constraint does not apply to it"), warnings);
  }

  @Test
  void rejectsTicketConstraintThatReachesConnectionThroughTag() {
    Element tag = cluster.cib.child("configuration").getOrCreateChild("tags").add("tag", "site");
    tag.add("obj_ref", "x");

    assertRejected("'x' defines an executor", define("rsc_ticket new T: site"));
  }

  @Test
  void namesIgnoredSettingsOfNewConnection() {
    String warnings =
        warnings(
            define(
                "primitive y ocf:pacemaker:remote params reconnect_interval=60"
                    + " meta target-role=Started migration-threshold=1 op monitor interval=30"));

    assertTrue(
        warnings.contains("no effect: reconnect_interval, migration-threshold, op monitor"),
        warnings);
  }

  @Test
  void stoppingConnectionPutsExecutorInStandbyWithoutWarning() {
    assertFalse(warnings(ResourceChanges.stop(List.of("x"))).contains("never run"));
    assertTrue(Cibs.observe(cluster.cib).nodes.named("x").standby());
  }

  @Test
  void rejectsMoveAndBanOfConnection() {
    assertRejected("node standby x", ResourceChanges.move("x", "n2", null, false));
    assertRejected("node standby x", ResourceChanges.ban("x", null, null, false));
  }

  @Test
  void deletesExecutorOnlyAfterItHasShutDown() {
    assertRejected("the executor is online", NodeChanges.delete(List.of("x")));

    state.set("in_ccm", "0").set("crmd", "0").set("join", "down").set("expected", "down");
    admin.apply(NodeChanges.delete(List.of("x")), ChangeOptions.DEFAULT);

    assertFalse(Cibs.nodeNames(cluster.cib).contains("x"));
  }
}

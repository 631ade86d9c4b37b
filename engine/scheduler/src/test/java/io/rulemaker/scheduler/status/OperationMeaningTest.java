package io.rulemaker.scheduler.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OnFail;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.TestModels;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how operation results, failures and connection states affect resources and nodes (the
 * tables of specification chapter 02).
 */
class OperationMeaningTest {
  private Cluster cluster;
  private Node node;
  private Primitive web;
  private ResourceHistory history;

  @BeforeEach
  void read() {
    Observed observed = Observed.cluster("n1");
    observed.primitive("web");
    observed.primitive("host");
    cluster = observed.read();
    node = cluster.nodes.named("n1");
    web = Observed.primitive(cluster, "web");
    history = new ResourceHistory(node, web);
  }

  /** Replaces the resource with a remote connection that has a reconnect interval. */
  private void useReconnectingConnection() {
    Primitive before = web;
    web = TestModels.primitive("web", TestModels.CONNECTION, 1);
    web.placement.allow(before.placement.allowed());
    history = new ResourceHistory(node, web);
  }

  /** Creates a history entry for an operation such as {@code monitor_10000}. */
  private static OperationEntry entry(
      String operation, ExecutionStatus status, int exitCode, int expected) {
    String[] parts = operation.split("_(?=\\d)");
    return OperationEntry.parse(
        new Element("lrm_rsc_op")
            .set("id", "web_" + operation)
            .set("operation", parts[0])
            .set("interval", parts[1])
            .set("op-status", Integer.toString(status.code))
            .set("rc-code", Integer.toString(exitCode))
            .set("transition-key", "1:1:" + expected + ":uuid"));
  }

  @ParameterizedTest
  @CsvSource({
    // An operation that did not complete keeps its status, but a missing fence device or secret is
    // a hard error.
    "monitor_10000, TIMEOUT, 1, 0, false, TIMEOUT, UNKNOWN",
    "monitor_10000, NOT_CONNECTED, 7, 0, false, NOT_CONNECTED, UNKNOWN",
    "start_0, NO_FENCE_DEVICE, 5, 0, false, HARD_ERROR, UNKNOWN",
    "start_0, NO_SECRETS, 1, 0, false, HARD_ERROR, UNKNOWN",
    // Exit code 0 is a success if it was expected, or if a probe expected "not running".
    "start_0, DONE, 0, 0, false, DONE, UNKNOWN",
    "monitor_0, DONE, 0, 7, false, DONE, UNKNOWN",
    "monitor_0, DONE, 0, 8, false, ERROR, UNKNOWN",
    "monitor_10000, DONE, 0, 7, false, ERROR, UNKNOWN",
    "monitor_10000, DONE, 0, 8, false, ERROR, UNKNOWN",
    // "Not running" is normal for a probe but a failure for a recurring monitor.
    "monitor_0, DONE, 7, 0, false, DONE, STOPPED",
    "monitor_10000, DONE, 7, 7, false, DONE, STOPPED",
    "monitor_10000, DONE, 7, 0, false, ERROR, UNKNOWN",
    "stop_0, DONE, 7, 0, false, ERROR, UNKNOWN",
    // "Promoted" is a success for a probe or if it was expected. An expired, unexpected result does
    // not set the role.
    "monitor_0, DONE, 8, 7, false, DONE, PROMOTED",
    "monitor_0, DONE, 8, 7, true, DONE, UNKNOWN",
    "monitor_10000, DONE, 8, 8, true, DONE, PROMOTED",
    "monitor_10000, DONE, 8, 0, false, ERROR, PROMOTED",
    "monitor_10000, DONE, 8, 0, true, ERROR, UNKNOWN",
    "monitor_10000, DONE, 9, 8, false, ERROR, PROMOTED",
    "monitor_10000, DONE, 9, 8, true, ERROR, UNKNOWN",
    "monitor_10000, DONE, 191, 8, false, DONE, PROMOTED",
    // Hard errors rule out a retry on the same node, and fatal errors on any node.
    "start_0, ERROR, 2, 0, false, HARD_ERROR, UNKNOWN",
    "start_0, ERROR, 3, 0, false, HARD_ERROR, UNKNOWN",
    "monitor_10000, ERROR, 3, 0, false, NOT_SUPPORTED, UNKNOWN",
    "start_0, ERROR, 4, 0, false, HARD_ERROR, UNKNOWN",
    "monitor_10000, ERROR, 5, 0, false, HARD_ERROR, UNKNOWN",
    "start_0, ERROR, 6, 0, false, FATAL_ERROR, UNKNOWN",
    // Any other exit code is an error, even if it was expected.
    "monitor_10000, DONE, 1, 1, false, ERROR, UNKNOWN"
  })
  void classifiesResultAndDerivesRole(
      String operation,
      ExecutionStatus executed,
      int exitCode,
      int expected,
      boolean expired,
      ExecutionStatus status,
      Role role) {
    history.setRole(Role.UNKNOWN);
    OperationEntry entry = entry(operation, executed, exitCode, expected);
    ResultClassifier classifier = new ResultClassifier(cluster);
    assertEquals(status, classifier.classify(history, entry, expired).status());
    assertEquals(role, history.role());
  }

  @Test
  void notRunningIsNotFailureForUnmanagedResource() {
    web.seen.markUnmanaged();
    OperationEntry entry = entry("monitor_10000", ExecutionStatus.DONE, 7, 0);
    ResultClassifier classifier = new ResultClassifier(cluster);
    assertEquals(ExecutionStatus.DONE, classifier.classify(history, entry, false).status());
  }

  @ParameterizedTest
  @CsvSource({
    "start_0, 0, RESTART, STARTED, IGNORE",
    "migrate_from_0, 0, RESTART, STARTED, IGNORE",
    "stop_0, 0, BLOCK, STOPPED, IGNORE",
    "promote_0, 0, RESTART_CONTAINER, PROMOTED, IGNORE",
    "demote_0, 0, DEMOTE, UNPROMOTED, IGNORE",
    "demote_0, 0, RESTART, UNPROMOTED, RESTART",
    // A successful monitor clears only its own failure. Here, monitor_10000 has failed.
    "monitor_10000, 0, RESTART, STARTED, IGNORE",
    "monitor_20000, 0, RESTART, STARTED, RESTART",
    "asyncmon_0, 0, RESTART, STARTED, RESTART",
    "monitor_20000, 7, RESTART, UNKNOWN, IGNORE",
    "start_0, 5, RESTART, STOPPED, RESTART",
    // These reactions persist after a success, except for RESET_REMOTE without a reconnect
    // interval.
    "start_0, 0, BAN, STARTED, BAN",
    "start_0, 0, STOP, STARTED, STOP",
    "start_0, 0, STANDBY, STARTED, STANDBY",
    "start_0, 0, FENCE, STARTED, FENCE",
    "start_0, 0, RESET_REMOTE, STARTED, IGNORE"
  })
  void successSetsRoleAndMayClearFailure(
      String operation, int exitCode, OnFail before, Role role, OnFail after) {
    history.setRole(Role.UNKNOWN);
    history.reaction = before;
    history.lastFailure = entry("monitor_10000", ExecutionStatus.DONE, 1, 0);
    OperationEntry entry = entry(operation, ExecutionStatus.DONE, exitCode, exitCode);
    new SuccessfulOperationHandler(cluster, null)
        .apply(history, new OperationOutcome(entry, ExecutionStatus.DONE, exitCode, false));
    assertEquals(role, history.role());
    assertEquals(after, history.reaction);
  }

  @Test
  void successfulStartDoesNotClearRemoteResetIfReconnectIntervalIsSet() {
    useReconnectingConnection();
    successSetsRoleAndMayClearFailure(
        "start_0", 0, OnFail.RESET_REMOTE, Role.STARTED, OnFail.RESET_REMOTE);
  }

  @ParameterizedTest
  @CsvSource({
    "IGNORE, STARTED, ''",
    "RESTART, STARTED, failed needs-stop web_stop_0",
    "RESTART, STOPPED, ''",
    "DEMOTE, STARTED, failed web_demote_0",
    "DEMOTE, STOPPED, failed web_demote_0",
    "BLOCK, STARTED, failed blocked",
    "BLOCK, STOPPED, blocked",
    "FENCE, STOPPED, stonith-n1-reboot",
    "STANDBY, STOPPED, standby",
    "BAN, STARTED, failed needs-stop banned",
    "BAN, STOPPED, banned",
    "STOP, STOPPED, stays-stopped",
    "RESTART_CONTAINER, STARTED, failed needs-stop web_stop_0",
    "RESTART_CONTAINER, STOPPED, failed needs-stop",
    "RESET_REMOTE, STARTED, failed needs-stop web_stop_0",
    "RESET_REMOTE, STOPPED, failed needs-stop"
  })
  void appliesFailureReaction(OnFail reaction, Role role, String effects) {
    history.setRole(role);
    new FailureReactions(cluster).apply(history, reaction);
    assertEquals(effects, effects());
  }

  private String effects() {
    StringBuilder effects = new StringBuilder();
    effects.append(web.hasFailed() ? " failed" : "");
    effects.append(web.stopsToRecover() ? " needs-stop" : "");
    effects.append(web.isBlocked() ? " blocked" : "");
    effects.append(node.standby() ? " standby" : "");
    effects.append(web.placement.allowed().score(node) == -Score.INFINITY ? " banned" : "");
    effects.append(web.placement.nextRole() == Role.STOPPED ? " stays-stopped" : "");
    for (Action action : cluster.actions) {
      effects.append(' ').append(action.key);
    }
    return effects.toString().strip();
  }

  @Test
  void restartContainerReactionStopsLauncher() {
    Observed.primitive(cluster, "host").launch(web);
    appliesFailureReaction(OnFail.RESTART_CONTAINER, Role.STOPPED, "failed needs-stop host_stop_0");
  }

  @Test
  void failedConnectionWithReconnectIntervalStaysStopped() {
    useReconnectingConnection();
    appliesFailureReaction(OnFail.RESET_REMOTE, Role.STOPPED, "failed needs-stop stays-stopped");
  }

  /** Tests the node state for each combination of connection state and launcher state (ST-13). */
  @ParameterizedTest
  @CsvSource({
    "STARTED, false, , false, online",
    "UNKNOWN, false, , false, offline",
    "STARTED, true, , false, offline",
    "STOPPED, false, STARTED, false, offline clean",
    "STARTED, false, STOPPED, false, offline clean",
    "STARTED, true, STARTED, true, offline reset",
    "STARTED, true, STOPPED, false, offline"
  })
  void derivesRemoteNodeStateFromConnection(
      Role connection, boolean failed, Role launcher, boolean launcherFailed, String condition) {
    web.connectTo(node);
    web.seen.setRole(connection);
    if (failed) {
      web.seen.fail(true);
    }
    if (launcher != null) {
      Observed.primitive(cluster, "host").launch(web);
      web.launcher().seen.setRole(launcher);
      if (launcherFailed) {
        web.launcher().seen.fail(true);
      }
    }
    for (boolean before : new boolean[] {false, true}) {
      node.resetNeeded(before);
      new RemoteNodeStates(cluster).deriveState(node);
      assertEquals(condition.equals("online"), node.online());
      boolean unchanged = !condition.contains(" ");
      assertEquals(unchanged ? before : condition.endsWith("reset"), node.resetNeeded());
    }
  }

  @Test
  void guestOnLostHostNeedsReset() {
    web.seen.addActive(Observed.cluster("lost").lost("lost").read().nodes.named("lost"));
    derivesRemoteNodeStateFromConnection(Role.STARTED, false, Role.STARTED, false, "offline reset");
  }

  @Test
  void remoteNodeShutsDownWhenConnectionIsStopping() {
    web.placement.setNextRole(Role.STOPPED);
    derivesRemoteNodeStateFromConnection(Role.STOPPED, false, null, false, "offline clean");
    assertFalse(node.shuttingDown());
    derivesRemoteNodeStateFromConnection(Role.STARTED, false, null, false, "online");
    assertTrue(node.shuttingDown());
  }
}

package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that {@code --wait} exits with 0 only if the requested state was reached. */
class WaitingTest extends LiveConnectionTest {

  @BeforeEach
  void simulateActions() {
    cluster.carriesOut = true;
  }

  @Test
  void standbyUntilRestartFailsIfResourcesRemain() {
    cluster.meanwhile = () -> cluster.standbyUntilRestart("n1");
    String output = refused(1, "node", "standby", "n1", "--until-restart", "--wait");
    assertTrue(output.contains("n1 is in standby but still runs"), output);
  }

  @Test
  void transientAttributeWaitsForPendingActions() {
    cluster.settled = false;
    String output =
        refused(124, "node", "attribute", "--transient", "n1", "pingd=0", "--wait", "--timeout=0");
    assertTrue(output.contains("still has pending actions"), output);
  }

  @Test
  void succeedsWhenRequestedStateIsReached() {
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy", "--wait");
    ok("resource", "stop", "new", "--wait");
    ok("resource", "start", "new", "--wait");
    ok("resource", "move", "web", "n2", "--wait");
    ok("node", "standby", "n2", "--wait");
    ok("configure", "delete", "new", "--wait");
    ok("property", "set", "maintenance-mode=true", "--wait");
  }

  @Test
  void reportsReasonWhenResourceCannotStart() {
    cluster.failing.add("new_start_0@n1=5");
    cluster.failing.add("new_start_0@n2=5");
    cluster.failing.add("new_start_0@n3=5");
    String output =
        refused(
            1,
            "configure",
            "primitive",
            "new",
            "ocf:heartbeat:Dummy",
            "op",
            "monitor",
            "interval=10s",
            "--wait");
    assertTrue(output.contains("but new is not running: start on n"), output);
    assertTrue(output.contains(", n2 failed with 'Not installed'"), output);
    assertEquals(output.indexOf("failed with"), output.lastIndexOf("failed with"), output);
    assertEquals(1, output.lines().count());
  }

  @Test
  void failsWhenAlreadyEnabledResourceIsNotRunning() {
    cluster.failing.add("new_start_0@n1=1");
    cluster.failing.add("new_start_0@n2=1");
    cluster.failing.add("new_start_0@n3=1");
    ok("configure", "primitive", "new", "ocf:heartbeat:Dummy");
    assertTrue(refused(1, "resource", "start", "new", "--wait").contains("new is not running"));
  }

  @Test
  void reportsWhyMoveOrStopDidNotTakeEffect() {
    ok("configure", "location", "never", "web", "-inf:", "n2");
    String output = refused(1, "resource", "move", "web", "n2", "--wait");
    assertTrue(output.contains("web is not on n2: it is banned by 'never'"), output);
    ok("property", "set", "maintenance-mode=true");
    output = refused(1, "resource", "stop", "web", "--wait");
    assertTrue(output.contains("web should be stopped but is running on [n1]"), output);
  }

  @Test
  void reportsPartiallyRunningCloneAfterInstanceFails() {
    cluster.failing.add("c_start_0@n2=1");
    ok("configure", "primitive", "c", "ocf:heartbeat:Dummy", "meta", "target-role=Stopped");
    ok("configure", "clone", "cs", "c");
    String output = refused(1, "resource", "start", "cs", "--wait");
    assertTrue(output.contains("cs is only partially running, on [n"), output);
    assertTrue(output.contains("start on n2 failed with 'Error occurred'"), output);
  }

  @Test
  void promoteAndDemoteSucceedOnlyIfRoleChanges() {
    ok("node", "attribute", "n1", "master-st=10");
    ok("resource", "meta", "ms", "target-role=Unpromoted", "--wait");
    ok("resource", "meta", "ms", "target-role=Promoted", "--wait");
    ok("property", "set", "maintenance-mode=true");
    String output = refused(1, "resource", "meta", "ms", "target-role=Unpromoted", "--wait");
    assertTrue(output.contains("ms is still promoted on [n1]"), output);
  }

  @Test
  void promoteFailsIfNoInstanceCanBePromoted() {
    ok("configure location never ms rule $role=Promoted -inf: defined #uname".split(" "));
    String output = refused(1, "resource", "meta", "ms", "target-role=Promoted", "--wait");
    assertTrue(output.contains("ms is not promoted"), output);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "web rule -inf: #uname ne n1",
        "web rule -inf: rack eq n1",
        "web rule -inf: #uname eq n1 and date lt 2001-01-01",
        "ms rule $role=Promoted -inf: #uname eq n2"
      })
  void acceptsPlacementThatSatisfiesLocationRule(String rule) {
    ok(("configure location l " + rule + " --wait").split(" "));
    assertTrue(ok("resource", "where", "web").contains("n1"), output);
  }

  @Test
  void reportsPlacementThatViolatesLocationRule() {
    ok("resource", "unmanage", "web");
    String output =
        refused(1, "configure location l web rule -inf: #uname ne n2 --wait".split(" "));
    assertTrue(output.contains("web is running on n1"), output);
  }
}

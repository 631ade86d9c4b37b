package io.rulemaker.scheduler.act;

import static io.rulemaker.scheduler.Steps.TWO_NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.Steps;
import org.junit.jupiter.api.Test;

/**
 * Tests the actions that bring resources to their assigned nodes and roles (chapter 06 of the
 * specification).
 */
class ActionStepsTest {
  private static final String BAN = "location away db -inf: a\n";

  private static void assertSteps(String expected, String resources, String... status) {
    assertEquals(expected, Steps.of(TWO_NODES + resources, status));
  }

  private static String db(String more) {
    return "primitive db Dummy " + more + "\n";
  }

  @Test
  void startsMonitorAfterResourceStarts() {
    assertSteps("start db on a\nmonitor db on a\n", db("op monitor interval=10s"));
  }

  @Test
  void probesAllNodesBeforeStarting() {
    assertSteps("probe db on b\nstart db on a\n", db(""), "db unknown on b");
  }

  @Test
  void stopsMovingResourceBeforeStartingIt() {
    assertSteps("stop db on a\nstart db on b\n", db("") + BAN, "db on a");
  }

  @Test
  void migratesLiveIfAllowed() {
    assertSteps(
        """
        migrate_to db on a
        migrate_from db on b
        stop db on a
        """,
        db("meta allow-migrate=true") + BAN,
        "db on a");
  }

  @Test
  void restartsFailedResourceInPlaceUntilMigrationThreshold() {
    assertSteps(
        """
        stop db on a
        start db on a
        monitor db on a
        """,
        db("op monitor interval=10s"),
        "db failed on a");
    assertSteps(
        """
        stop db on a
        start db on b
        monitor db on b
        """,
        db("op monitor interval=10s meta migration-threshold=1"),
        "db failed on a");
  }

  @Test
  void appliesOnFailPolicyOfOperation() {
    assertSteps("", db("op monitor interval=10s on-fail=ignore"), "db failed on a");
    assertSteps("", db("op monitor interval=10s on-fail=block"), "db failed on a");
    assertSteps("stop db on a\n", db("op monitor interval=10s on-fail=stop"), "db failed on a");
    assertSteps(
        """
        stop db on a, stop web on a
        start db on b, start web on b
        monitor db on b
        """,
        db("op monitor interval=10s on-fail=standby") + "primitive web Dummy\n",
        "db failed on a",
        "web on a");
  }

  @Test
  void blocksResourceAfterFailedStopWithoutFencing() {
    assertSteps("", db("") + BAN, "db stuck on a");
  }

  @Test
  void appliesMultipleActivePolicy() {
    String[] twice = {"db on a", "db on b"};
    assertSteps("stop db on a, stop db on b\nstart db on a\n", db(""), twice);
    assertSteps("stop db on b\n", db("meta multiple-active=stop_unexpected"), twice);
    assertSteps("stop db on a, stop db on b\n", db("meta multiple-active=stop_only"), twice);
    assertSteps("", db("meta multiple-active=block"), twice);
  }

  @Test
  void schedulesNoActionsForUnmanagedResource() {
    assertSteps("", db("meta is-managed=false") + BAN, "db on a");
    assertSteps("", db("") + BAN + "property maintenance-mode=true\n", "db on a");
  }

  @Test
  void promotesInstanceAfterItStarts() {
    assertSteps(
        """
        start db on a, start db on b
        promote db on a
        """,
        """
        primitive db Stateful
        clone dbs db meta promotable=true
        location best dbs role=Promoted 100: a
        """);
  }

  @Test
  void notifiesInstancesBeforeAndAfterStart() {
    assertSteps(
        """
        notify db on a
        start db on b
        notify db on a, notify db on b
        """,
        db("") + "clone dbs db meta notify=true\n",
        "db on a");
  }
}

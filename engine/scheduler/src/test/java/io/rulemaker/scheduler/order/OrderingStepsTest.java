package io.rulemaker.scheduler.order;

import static io.rulemaker.scheduler.Steps.TWO_NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.Steps;
import org.junit.jupiter.api.Test;

/**
 * Tests the action sequences that orderings produce and the actions that they force (specification
 * chapter 07).
 */
class OrderingStepsTest {
  private static final String BOTH = "primitive db Dummy\nprimitive web Dummy\n";
  private static final String DB_MOVES = "location away db -inf: a\n";
  private static final String ALL_STOP = "property stop-all-resources=true\n";

  private static void assertSteps(String expected, String resources, String... status) {
    assertEquals(expected, Steps.of(TWO_NODES + resources, status));
  }

  @Test
  void mandatoryOrderingAppliesInReverseToStops() {
    String ordered = BOTH + "order o Mandatory: db web\n";
    assertSteps("start db on a\nstart web on b\n", ordered);
    assertSteps("stop web on b\nstop db on a\n", ordered + ALL_STOP, "db on a", "web on b");
  }

  @Test
  void asymmetricOrderingDoesNotOrderStops() {
    String oneWay = BOTH + "order o Mandatory: db web symmetrical=false\n";
    assertSteps("start db on a\nstart web on b\n", oneWay);
    assertSteps("stop db on a, stop web on b\n", oneWay + ALL_STOP, "db on a", "web on b");
  }

  @Test
  void restartsDependentWhenDependencyMoves() {
    assertSteps(
        """
        stop web on b
        stop db on a
        start db on b
        start web on b
        """,
        BOTH + DB_MOVES + "order o Mandatory: db web\n",
        "db on a",
        "web on b");
  }

  @Test
  void optionalOrderingOnlyOrdersActionsAlreadyScheduled() {
    String optional = BOTH + "order o Optional: db web\n";
    assertSteps("start db on a\nstart web on b\n", optional);
    assertSteps("stop db on a\nstart db on b\n", optional + DB_MOVES, "db on a", "web on b");
  }

  @Test
  void mandatoryOrderingKeepsDependentStoppedWhileDependencyIsStopped() {
    String stopped = "primitive db Dummy meta target-role=Stopped\nprimitive web Dummy\n";
    assertSteps("", stopped + "order o Mandatory: db web\n");
    assertSteps(
        "stop web on b\nstop db on a\n",
        stopped + "order o Mandatory: db web\n",
        "db on a",
        "web on b");
    assertSteps("start web on a\n", stopped + "order o Optional: db web\n");
  }

  @Test
  void serializedActionsDoNotRunConcurrently() {
    assertSteps("start db on a\nstart web on b\n", BOTH + "order o Serialize: db web\n");
  }

  @Test
  void startsMembersOfParenthesizedSetConcurrently() {
    assertSteps(
        """
        start db on a
        start x on a, start y on b
        start web on b
        """,
        BOTH + "primitive x Dummy\nprimitive y Dummy\norder o Mandatory: db ( x y ) web\n");
  }

  @Test
  void parenthesizedSetRequiresAllMembersButBracketedSetRequiresOne() {
    String one =
        "primitive x Dummy meta target-role=Stopped\nprimitive y Dummy\nprimitive web Dummy\n";
    assertSteps("start y on a\n", one + "order o Mandatory: ( x y ) web\n");
    assertSteps("start y on a\nstart web on b\n", one + "order o Mandatory: [ x y ] web\n");
  }

  @Test
  void restartsFailedGroupMemberAndSubsequentMembers() {
    assertSteps(
        """
        stop web on a
        stop x on a
        start x on a
        monitor x on a, start web on a
        """,
        BOTH + "primitive x Dummy op monitor interval=10s\ngroup g db x web\n",
        "db on a",
        "x failed on a",
        "web on a");
  }

  @Test
  void interleavedInstancesDependOnlyOnInstanceOnSameNode() {
    String clones =
        BOTH + "clone dbs db\nclone webs web meta interleave=%s\norder o Mandatory: dbs webs\n";
    assertSteps("start db on b\nstart web on b\n", clones.formatted("true"), "db on a", "web on a");
    assertSteps(
        "start db on b, stop web on a\nstart web on a, start web on b\n",
        clones.formatted("false"),
        "db on a",
        "web on a");
  }

  @Test
  void startWaitsForPromoteOrStopThatItIsOrderedAfter() {
    assertSteps(
        """
        start db on a, start db on b
        promote db on a
        start web on a
        """,
        """
        primitive db Stateful
        primitive web Dummy
        clone dbs db meta promotable=true
        location best dbs role=Promoted 100: a
        order o Mandatory: dbs:promote web:start
        """);
    assertSteps(
        "stop db on a\nstart db on b, start web on a\n",
        BOTH + DB_MOVES + "order o Mandatory: db:stop web:start\n",
        "db on a");
  }
}

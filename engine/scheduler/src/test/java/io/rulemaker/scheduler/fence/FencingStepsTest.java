package io.rulemaker.scheduler.fence;

import static io.rulemaker.scheduler.Steps.FENCED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.Steps;
import org.junit.jupiter.api.Test;

/** Tests which nodes are fenced and which actions wait for fencing (specification chapter 08). */
class FencingStepsTest {
  private static final String DB = FENCED + "primitive db Dummy\n";

  private static void assertSteps(String expected, String configuration, String... status) {
    assertEquals(expected, Steps.of(configuration, status));
  }

  @Test
  void recoversResourceOfLostNodeAfterFencing() {
    assertSteps(
        """
        reboot b
        start db on c
        """,
        DB,
        "device on a",
        "db on b",
        "b lost");
  }

  @Test
  void recoversResourceImmediatelyWhenFencingIsDisabled() {
    String unfenced = DB + "property stonith-enabled=false\n";
    assertSteps("start db on c\n", unfenced, "device on a", "db on b", "b lost");
  }

  @Test
  void resourceThatRequiresNothingStartsWithoutWaitingForFencing() {
    assertSteps(
        """
        reboot b, start db on c
        start web on a
        """,
        FENCED + "primitive db Dummy meta requires=nothing\nprimitive web Dummy\n",
        "device on a",
        "db on b",
        "web on b",
        "b lost");
  }

  @Test
  void doesNotFenceNodeAfterGracefulShutdown() {
    assertSteps("start db on c\n", DB, "device on a", "b gone");
  }

  @Test
  void fencesUnseenNodeUnlessStartupFencingIsDisabled() {
    assertSteps("reboot b\nstart db on c\n", DB, "device on a", "b unseen");
    String trusting = DB + "property startup-fencing=false\n";
    assertSteps("start db on c\n", trusting, "device on a", "b unseen");
  }

  @Test
  void fencesNodeAfterFailedStop() {
    assertSteps("reboot b\nstart db on c\n", DB, "device on a", "db stuck on b");
  }

  @Test
  void fencesNodesConcurrentlyUnlessDisabled() {
    String[] status = {"device on a", "db on b", "b lost", "c lost"};
    assertSteps("reboot b, reboot c\nstart db on a\n", DB, status);
    String single = DB + "property concurrent-fencing=false\n";
    assertSteps("reboot b\nreboot c\nstart db on a\n", single, status);
  }

  @Test
  void schedulesNoActionsWithoutFenceDevice() {
    assertSteps("", "node 1: a\nnode 2: b\nprimitive db Dummy\n", "db on b", "b lost");
  }

  @Test
  void doesNotFenceInMaintenanceMode() {
    String maintenance = DB + "property maintenance-mode=true\n";
    assertSteps("", maintenance, "device on a", "db on b", "b lost");
  }

  @Test
  void doesNotFenceWithoutQuorumUnlessQuorumIsIgnored() {
    String[] status = {"device on a", "db on a", "b lost", "c lost", "no quorum"};
    assertSteps("stop db on a, stop device on a\n", DB, status);
    assertSteps("", DB + "property no-quorum-policy=freeze\n", status);
    assertSteps("reboot b, reboot c\n", DB + "property no-quorum-policy=ignore\n", status);
  }

  @Test
  void unfencesNodeBeforeStartingResourceThatRequiresUnfencing() {
    assertSteps(
        """
        on a, on b
        start db on b, start device on a
        """,
        """
        node 1: a
        node 2: b
        primitive device stonith:fence_test meta provides=unfencing
        primitive db Dummy meta requires=unfencing
        """);
  }

  @Test
  void fencesGuestByFencingItsHost() {
    assertSteps(
        """
        reboot b
        start vm on a
        start guest on a
        monitor guest on a, start db on guest
        """,
        FENCED
            + """
              property enable-startup-probes=false
              primitive vm Dummy meta remote-node=guest
              primitive db Dummy
              location inside db inf: guest
              """,
        "device on a",
        "vm on b",
        "b lost");
  }

  @Test
  void notifiesSurvivingCloneInstancesWhenNodeIsFenced() {
    assertSteps(
        """
        notify db on a, notify db on c, reboot b
        notify db on a, notify db on c
        """,
        DB + "clone dbs db meta notify=true\n",
        "device on a",
        "db on a",
        "db on b",
        "db on c",
        "b lost");
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationResult;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests which resources an isolated executor stops on its own, and whether it reports a clean
 * shutdown.
 */
class ExecutorAloneTest {
  private static final OperationResult TIMED_OUT =
      OperationResult.failed(ExitCode.ERROR, ExecutionStatus.TIMEOUT, "too slow");

  private static final OperationResult REFUSED =
      OperationResult.failed(ExitCode.ERROR, ExecutionStatus.INVALID, "a newer leader");

  @Test
  void stopPolicyStopsResourceWhoseStartCompletesLate() {
    LoneExecutor x = new LoneExecutor("stop").runs("ip");
    PerformOperation start = x.ordered("start", "db");
    x.alone();
    assertEquals(List.of("stop ip"), x.wanted());
    x.ended(start, ExitCode.OK);
    assertEquals(List.of("stop ip", "stop db"), x.wanted());
  }

  @Test
  void duplicateOfAFinishedActionDoesNotKeepItFromLeaving() {
    LoneExecutor x = new LoneExecutor("stop");
    PerformOperation stop = x.ordered("stop", "db");
    x.ended(stop, ExitCode.OK);
    x.receive(stop);
    x.releasedExecutors();
    assertNotNull(x.left);
  }

  @Test
  void stopsResourceAfterFailedStartButNotAfterRejectedStart() {
    LoneExecutor x = new LoneExecutor("stop");
    PerformOperation failed = x.ordered("start", "db");
    PerformOperation refused = x.ordered("start", "ip");
    x.alone();
    x.ended(failed, TIMED_OUT);
    x.ended(refused, REFUSED);
    assertEquals(List.of("stop db"), x.wanted());
  }

  @Test
  void stopPolicyStopsResourceFoundByLateProbe() {
    LoneExecutor x = new LoneExecutor("stop");
    PerformOperation found = x.ordered("monitor", "db");
    PerformOperation absent = x.ordered("monitor", "ip");
    x.alone();
    x.ended(found, ExitCode.OK);
    x.ended(absent, ExitCode.NOT_RUNNING);
    assertEquals(List.of("stop db"), x.wanted());
  }

  @Test
  void demotePolicyDemotesResourceWhosePromotionCompletesLate() {
    LoneExecutor x = new LoneExecutor("demote").runs("db").runs("web");
    PerformOperation promote = x.ordered("promote", "db");
    PerformOperation start = x.ordered("start", "ip");
    x.alone();
    x.ended(promote, ExitCode.OK);
    x.ended(start, ExitCode.OK);
    assertEquals(List.of("demote db"), x.wanted());
  }

  @Test
  void ignorePolicyKeepsResourceWhoseStartCompletesLate() {
    LoneExecutor x = new LoneExecutor("ignore").runs("ip");
    PerformOperation start = x.ordered("start", "db");
    x.alone();
    x.ended(start, ExitCode.OK);
    assertEquals(List.of(), x.wanted());
  }

  @Test
  void keepsResourceWhoseStartCompletesAfterLeaderReturns() {
    LoneExecutor x = new LoneExecutor("stop").runs("ip");
    PerformOperation start = x.ordered("start", "db");
    x.alone();
    x.acceptsLeaderEpoch(LoneExecutor.EPOCH + 64);
    x.ended(start, ExitCode.OK);
    assertEquals(List.of("stop ip"), x.wanted());
    assertNotEquals("x#1", x.instance(), "what it changed alone is found out");
    assertTrue(x.startedProbeRequested, "also what is not configured any more");
  }

  @Test
  void stopsLateStartedResourceBeforeLeaving() {
    LoneExecutor x = new LoneExecutor("ignore").probed();
    PerformOperation start = x.ordered("start", "db");
    x.alone();
    x.askedToLeave();
    assertNull(x.left);
    x.ended(start, ExitCode.OK);
    assertNull(x.left);
    assertEquals(List.of("stop db"), x.wanted());
    x.ended(x.next(), ExitCode.OK);
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void doesNotRepeatPendingStopWhenLeaving() {
    LoneExecutor x = new LoneExecutor("stop").runs("db").probed().alone();
    x.askedToLeave();
    assertEquals(List.of("stop db"), x.wanted());
    x.ended(x.next(), ExitCode.OK);
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void leavesUncleanlyIfNotFullyProbed() {
    LoneExecutor x = new LoneExecutor("ignore").runs("db").alone();
    x.askedToLeave();
    x.ended(x.next(), ExitCode.OK);
    assertFalse(x.left.clean(), x.left.reason());
  }

  @Test
  void ignoresProbeConfirmationForAnotherInstance() {
    LoneExecutor x = new LoneExecutor("ignore");
    x.receive(new MemberMessage.ExecutorProbed(LoneExecutor.EPOCH, "x#0"));
    x.alone();
    x.askedToLeave();
    assertFalse(x.left.clean(), x.left.reason());
  }

  @Test
  void stopsResourceWithInconclusiveProbeBeforeLeaving() {
    LoneExecutor x = new LoneExecutor("ignore").probed();
    x.ended(x.ordered("monitor", "db"), TIMED_OUT);
    x.alone();
    x.askedToLeave();
    assertEquals(List.of("stop db"), x.wanted());
    x.ended(x.next(), ExitCode.OK);
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void leavesUncleanlyIfStopFailsAfterInconclusiveProbe() {
    LoneExecutor x = new LoneExecutor("ignore").probed();
    x.ended(x.ordered("monitor", "db"), TIMED_OUT);
    x.alone();
    x.askedToLeave();
    x.ended(x.next(), TIMED_OUT);
    assertFalse(x.left.clean(), x.left.reason());
  }

  @Test
  void leavesUncleanlyAfterFailedStop() {
    LoneExecutor x = new LoneExecutor("ignore").runs("db").runs("ip").probed().alone();
    x.askedToLeave();
    x.ended(x.next(), ExitCode.OK);
    assertNull(x.left);
    x.ended(x.next(), TIMED_OUT);
    assertFalse(x.left.clean());
    assertTrue(x.left.reason().contains("[db]"), x.left.reason());
  }

  @Test
  void stopsLateStartedResourceWhenPermittedToLeave() {
    LoneExecutor x = new LoneExecutor("stop");
    PerformOperation start = x.ordered("start", "db");
    x.releasedExecutors();
    assertNull(x.left);
    x.ended(start, ExitCode.OK);
    x.ended(x.next(), ExitCode.OK);
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void ignoresInconclusiveProbeWhenLeaderPermitsLeaving() {
    LoneExecutor x = new LoneExecutor("stop");
    x.ended(x.ordered("monitor", "db"), TIMED_OUT);
    x.releasedExecutors();
    assertEquals(List.of(), x.wanted());
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void forwardsShutdownRequestToReturningLeader() {
    LoneExecutor x = new LoneExecutor("ignore").runs("db").probed().alone();
    x.askedToLeave();
    x.acceptsLeaderEpoch(LoneExecutor.EPOCH + 64);
    x.ended(x.next(), ExitCode.OK);
    assertNull(x.left, "the leader decides now");
    x.sent.clear();
    x.receive(
        new MemberMessage.RegisterExecutorResponse(
            LoneExecutor.EPOCH + 64, x.instance(), 0, "ignore", false, false));
    Command command = new Command.Happen(new Event.ShutdownRequested("x"));
    assertNotNull(
        x.sent.stream()
            .filter(
                each ->
                    each instanceof MemberMessage.ForwardRequest message
                        && message.command().equals(command))
            .findAny()
            .orElse(null));
  }

  /**
   * Regression test for a bug found by {@code try faults}: a resource deleted while the executor
   * was disconnected kept running forever.
   */
  @Test
  void probesStartedResourcesWhenMembersLostItsReports() {
    LoneExecutor x = new LoneExecutor("ignore").runs("db").probed();
    x.acceptsLeaderEpoch(LoneExecutor.EPOCH + 64);
    assertFalse(x.startedProbeRequested);
    x.receive(
        new MemberMessage.RegisterExecutorResponse(
            LoneExecutor.EPOCH + 64, x.instance(), 1, "ignore", true, false));
    assertTrue(x.startedProbeRequested);
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Hold;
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
  void stopPolicyStopsResourceWhoseStartCompletesAfterIsolation() {
    LoneExecutor x = new LoneExecutor("stop").runs("ip");
    PerformOperation start = x.dispatch("start", "db");
    x.isolate();
    assertEquals(List.of(), x.requested(), "db may need ip");
    x.complete(start, ExitCode.OK);
    assertEquals(List.of("stop db"), x.requested());
    x.complete(x.next(), ExitCode.OK);
    assertEquals(List.of("stop ip"), x.requested());
  }

  @Test
  void shutsDownDespiteDuplicateOfFinishedAction() {
    LoneExecutor x = new LoneExecutor("stop");
    PerformOperation stop = x.dispatch("stop", "db");
    x.complete(stop, ExitCode.OK);
    x.dispatch(stop);
    x.probed().isolate().requestShutdown();
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void stopsResourceAfterFailedStartButNotAfterRejectedStart() {
    LoneExecutor x = new LoneExecutor("stop");
    PerformOperation failed = x.dispatch("start", "db");
    PerformOperation refused = x.dispatch("start", "ip");
    x.isolate();
    x.complete(failed, TIMED_OUT);
    x.complete(refused, REFUSED);
    assertEquals(List.of("stop db"), x.requested());
  }

  @Test
  void stopPolicyStopsResourceFoundByLateProbe() {
    LoneExecutor x = new LoneExecutor("stop");
    PerformOperation found = x.dispatch("monitor", "db");
    PerformOperation absent = x.dispatch("monitor", "ip");
    x.isolate();
    x.complete(found, ExitCode.OK);
    x.complete(absent, ExitCode.NOT_RUNNING);
    assertEquals(List.of("stop db"), x.requested());
  }

  @Test
  void demotePolicyDemotesResourceWhosePromotionCompletesAfterIsolation() {
    LoneExecutor x = new LoneExecutor("demote").runs("db").runs("web");
    PerformOperation promote = x.dispatch("promote", "db");
    PerformOperation start = x.dispatch("start", "ip");
    x.isolate();
    x.complete(promote, ExitCode.OK);
    x.complete(start, ExitCode.OK);
    assertEquals(List.of("demote db"), x.requested());
  }

  @Test
  void ignorePolicyKeepsResourceWhoseStartCompletesAfterIsolation() {
    LoneExecutor x = new LoneExecutor("ignore").runs("ip");
    PerformOperation start = x.dispatch("start", "db");
    x.isolate();
    x.complete(start, ExitCode.OK);
    assertEquals(List.of(), x.requested());
  }

  @Test
  void keepsResourceRunningIfStartCompletesAfterLeaderReturns() {
    LoneExecutor x = new LoneExecutor("stop").runs("ip");
    PerformOperation start = x.dispatch("start", "db");
    x.isolate();
    x.acceptLeader(LoneExecutor.TERM + 64);
    x.complete(start, ExitCode.OK);
    assertEquals(List.of(), x.requested());
  }

  @Test
  void stopsNoFurtherResourceAfterLeaderReturns() {
    LoneExecutor x = new LoneExecutor("stop").runs("ip").runs("db");
    x.isolate();
    assertEquals(List.of("stop db"), x.requested());
    x.acceptLeader(LoneExecutor.TERM + 64);
    x.complete(x.next(), ExitCode.OK);
    assertEquals(List.of(), x.requested());
    x.sent.clear();
    x.receiveHeartbeat(LoneExecutor.TERM + 128);
    List<MemberMessage.Report> reports =
        x.sent(MemberMessage.RegisterExecutor.class).get(0).reports();
    Event.OperationFinished last =
        (Event.OperationFinished) reports.get(reports.size() - 1).event();
    assertEquals("db_stop_0", last.request().key(), "the leader learns of the local stop");
  }

  @Test
  void leavesOnlyAfterStoppingResourceWhoseStartWasPending() {
    LoneExecutor x = new LoneExecutor("ignore").probed();
    PerformOperation start = x.dispatch("start", "db");
    x.isolate();
    x.requestShutdown();
    assertNull(x.left);
    x.complete(start, ExitCode.OK);
    assertNull(x.left);
    assertEquals(List.of("stop db"), x.requested());
    x.complete(x.next(), ExitCode.OK);
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void doesNotRepeatPendingStopWhenLeaving() {
    LoneExecutor x = new LoneExecutor("stop").runs("db").probed().isolate();
    x.requestShutdown();
    assertEquals(List.of("stop db"), x.requested());
    x.complete(x.next(), ExitCode.OK);
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void reportsUncleanShutdownIfNotFullyProbed() {
    LoneExecutor x = new LoneExecutor("ignore").runs("db").isolate();
    x.requestShutdown();
    x.complete(x.next(), ExitCode.OK);
    assertFalse(x.left.clean(), x.left.reason());
  }

  @Test
  void ignoresProbeConfirmationMeantForAnotherServiceInstance() {
    LoneExecutor x = new LoneExecutor("ignore");
    x.receive(
        new MemberMessage.RegisterExecutorResponse(
            LoneExecutor.TERM,
            "x#0",
            0,
            null,
            /* storageFencing= */ false,
            /* probed= */ true,
            null));
    x.isolate();
    x.requestShutdown();
    assertFalse(x.left.clean(), x.left.reason());
  }

  @Test
  void stopsResourceWithInconclusiveProbeBeforeLeaving() {
    LoneExecutor x = new LoneExecutor("ignore").probed();
    x.complete(x.dispatch("monitor", "db"), TIMED_OUT);
    x.isolate();
    x.requestShutdown();
    assertEquals(List.of("stop db"), x.requested());
    x.complete(x.next(), ExitCode.OK);
    assertTrue(x.left.clean(), x.left.reason());
  }

  @Test
  void reportsUncleanShutdownIfStopFailsAfterInconclusiveProbe() {
    LoneExecutor x = new LoneExecutor("ignore").probed();
    x.complete(x.dispatch("monitor", "db"), TIMED_OUT);
    x.isolate();
    x.requestShutdown();
    x.complete(x.next(), TIMED_OUT);
    assertFalse(x.left.clean(), x.left.reason());
  }

  @Test
  void reportsUncleanShutdownAfterFailedStop() {
    LoneExecutor x = new LoneExecutor("ignore").runs("db").runs("ip").probed().isolate();
    x.requestShutdown();
    x.complete(x.next(), ExitCode.OK);
    assertNull(x.left);
    x.complete(x.next(), TIMED_OUT);
    assertFalse(x.left.clean());
    assertTrue(x.left.reason().contains("[db]"), x.left.reason());
  }

  @Test
  void namesWhatItLeavesRunningAndAcceptsNoFurtherActions() {
    LoneExecutor x = new LoneExecutor("stop").runs("db");
    PerformOperation earlier = x.dispatch("monitor", "ip");
    x.complete(earlier, ExitCode.NOT_RUNNING);

    x.permitLeave();
    x.dispatch(
        new PerformOperation(
            new TransitionKey(9, 1, 0, "a"),
            LoneExecutor.TERM,
            "x",
            earlier.request().withTask("start")));

    assertEquals(List.of(), x.requested());
    assertEquals(
        List.of("db"),
        x.sent(MemberMessage.LeaveRequest.class).get(0).holds().stream()
            .map(Hold::resource)
            .toList());
    assertNull(x.left, "the leader must first record what is left running");
    x.confirmLeave();
    assertTrue(x.left.clean() && x.left.reason().endsWith("here: db"), x.left.reason());
  }

  @Test
  void forwardsShutdownRequestToReturningLeader() {
    LoneExecutor x = new LoneExecutor("ignore").runs("db").probed().isolate();
    x.requestShutdown();
    x.acceptLeader(LoneExecutor.TERM + 64);
    x.complete(x.next(), ExitCode.OK);
    assertNull(x.left, "the new leader controls the shutdown");
    x.sent.clear();
    x.receive(
        new MemberMessage.RegisterExecutorResponse(
            LoneExecutor.TERM + 64,
            x.instance(),
            0,
            "ignore",
            /* storageFencing= */ false,
            /* probed= */ false,
            null));
    Command command = new Command.SubmitEvent(new Event.ShutdownRequested("x"));
    assertNotNull(
        x.sent.stream()
            .filter(
                each ->
                    each instanceof MemberMessage.ForwardRequest message
                        && message.command().equals(command))
            .findAny()
            .orElse(null));
  }
}

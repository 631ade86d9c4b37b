package io.rulemaker.membership.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.lease.LeaderWork.ApplyDecision;
import io.rulemaker.membership.lease.LeaderWork.RunController;
import io.rulemaker.membership.lease.LeaderWork.Update;
import io.rulemaker.membership.lease.LeaseGuard.Trigger;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests when and in which order a leader's deferred work runs. */
class LeaseGuardTest {
  private static final LeaderWork PAUSE = step(new Event.DecisionsPaused(true));
  private static final LeaderWork RESUME = step(new Event.DecisionsPaused(false));

  private final LeaseGuard guard = new LeaseGuard();
  private final List<LeaderWork> performed = new ArrayList<>();

  @BeforeEach
  void begin() {
    guard.begin(
        work -> {
          performed.add(work);
          if (work == Update.WATCHDOGS) {
            guard.beginDecision();
          }
        });
  }

  @Test
  void defersWorkWhileSuspended() {
    guard.runOrDefer(Update.STATUS);
    guard.handle(Trigger.SUSPEND);
    guard.runOrDefer(Update.REPLICATION);
    assertEquals(List.of(Update.STATUS), performed);

    guard.handle(Trigger.RESUME);
    assertTrue(guard.catchUp());
    assertEquals(List.of(Update.STATUS, Update.REPLICATION), performed);
  }

  @Test
  void confirmationDoesNotRestoreLeaseAfterCampaign() {
    guard.handle(Trigger.SUSPEND);
    guard.handle(Trigger.CAMPAIGN);
    assertTrue(guard.isSuspended());

    guard.handle(Trigger.RESUME);
    assertFalse(guard.isSuspended());
    assertTrue(guard.isLeaseInDoubt());
    assertThrows(Invariant.ViolationException.class, () -> guard.handle(Trigger.SUSPEND));
    assertThrows(Invariant.ViolationException.class, () -> guard.handle(Trigger.RESUME));
  }

  @Test
  void lossOfNodeDiscardsDecisionAndPrecedesOtherWork() {
    Event loss = new Event.MembershipChanged("a", List.of(), List.of("b"), List.of(), true);
    guard.beginDecision();
    guard.runOrDefer(Update.STATUS);
    guard.enqueueFirst(List.of(loss));
    assertFalse(guard.catchUp());

    completeDecision();
    assertEquals(List.of(step(loss), Update.STATUS), performed);
  }

  @Test
  void admissionDiscardsDecisionAndPausesFurtherOnes() {
    var request =
        new MemberMessage.RegisterExecutor(1, "x-1", false, 0, List.of(), List.of(), List.of());
    LeaderWork admission = new LeaderWork.AdmitExecutor("x", request);
    guard.beginDecision();
    guard.runOrDefer(admission);

    completeDecision();
    assertEquals(List.of(PAUSE, admission, RESUME), performed);
  }

  @Test
  void pausesDecisionsForWorkThatWasDeferredTwice() {
    guard.beginDecision();
    guard.runOrDefer(Update.WATCHDOGS);
    guard.runOrDefer(Update.STATUS);

    completeDecision();
    completeDecision();
    LeaderWork apply = new ApplyDecision(null);
    assertEquals(List.of(apply, Update.WATCHDOGS, apply, PAUSE, Update.STATUS, RESUME), performed);
  }

  private void completeDecision() {
    guard.endDecision(null);
    guard.catchUp();
  }

  private static LeaderWork step(Event event) {
    return new RunController(List.of(event));
  }
}

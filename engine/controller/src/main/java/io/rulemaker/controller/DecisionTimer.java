package io.rulemaker.controller;

import io.rulemaker.controller.ControllerTimer.Kind;
import io.rulemaker.controller.Effect.SetTimer;
import io.rulemaker.scheduler.WakeUp;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the controller's decisions. Sets the timers that batch events (L-2, transition-delay),
 * re-evaluate time-based rules and retry failed decisions.
 */
final class DecisionTimer {
  /** The initial delay before a failed decision is retried, in ms. It doubles with each failure. */
  private static final long INITIAL_RETRY_DELAY_MS = 5_000;

  private static final int MAX_BACKOFF_DOUBLINGS = 5;

  /** How long after the dispatch of an action a routine decision waits for its result, in ms. */
  private static final long GRACE_MS = 1_500;

  private enum Grace {
    UNUSED,
    RUNNING,
    OVER
  }

  private final long term;
  private Grace grace = Grace.UNUSED;
  private long timers;
  private boolean batching;
  private boolean batchDelayElapsed;

  /** The number of decisions that have failed since the last successful one. */
  private int failedDecisions;

  DecisionTimer(long term) {
    this.term = term;
  }

  /** Restores the timer count of a recorded controller. */
  void restore(long number) {
    timers = number;
  }

  /** Returns the number of timers set so far. */
  long timers() {
    return timers;
  }

  /**
   * Returns whether a decision may be made now. If the batching delay has not elapsed yet, sets a
   * timer for the delay and returns false.
   */
  boolean mayDecide(Settings settings, Step step) {
    boolean allowed = settings.transitionDelayMs() == 0 || batchDelayElapsed;
    batchDelayElapsed = false;
    if (!allowed && !batching) {
      batching = true;
      set(Kind.DECIDE, settings.transitionDelayMs(), step);
    }
    return allowed;
  }

  /**
   * Returns whether a due decision waits for recently dispatched actions, so that one decision
   * covers the results of parallel probes and the attributes that agents set. It waits at most
   * once.
   */
  boolean isInGrace(long lastDispatchMs, long transition, Step step) {
    long remainingMs = Math.min(GRACE_MS, lastDispatchMs + GRACE_MS - step.nowMs());
    if (lastDispatchMs == 0 || remainingMs <= 0 || grace == Grace.OVER) {
      return false;
    }
    if (grace == Grace.UNUSED) {
      grace = Grace.RUNNING;
      step.add(new SetTimer(new ControllerTimer(Kind.GRACE, term, transition, 0), remainingMs));
    }
    return true;
  }

  void handleGraceTimer(ControllerTimer timer, long transition) {
    if (timer.number() == transition) {
      endGrace();
    }
  }

  void endGrace() {
    grace = Grace.OVER;
  }

  void markBatchDelayElapsed() {
    batching = false;
    batchDelayElapsed = true;
  }

  boolean isNewest(ControllerTimer timer) {
    return timer.number() == timers;
  }

  /** Resets the retry backoff after a successful decision. */
  void decided() {
    failedDecisions = 0;
    grace = Grace.UNUSED;
  }

  boolean needsDecisionRetry() {
    return failedDecisions > 0;
  }

  /** Sets a timer to retry a failed decision, with exponential backoff. */
  void scheduleRetry(Settings settings, @Nullable TransitionPlan last, Step step) {
    scheduleRecheck(
        settings,
        last,
        INITIAL_RETRY_DELAY_MS << Math.min(failedDecisions, MAX_BACKOFF_DOUBLINGS),
        step);
    failedDecisions++;
  }

  /** Sets a timer to re-evaluate the time-based rules. */
  void scheduleRecheck(Settings settings, @Nullable TransitionPlan last, Step step) {
    scheduleRecheck(settings, last, Long.MAX_VALUE, step);
  }

  private void scheduleRecheck(
      Settings settings, @Nullable TransitionPlan last, long maxDelayMs, Step step) {
    long delayMs =
        settings.recheckMs() == 0 ? maxDelayMs : Math.min(maxDelayMs, settings.recheckMs());
    long recheckAt = last == null ? 0 : last.recheckAt();
    if (recheckAt > (maxDelayMs == Long.MAX_VALUE ? 0 : step.nowSeconds())) {
      delayMs = Math.min(delayMs, Math.max(1000, recheckAt * 1000 - step.nowMs()));
    }
    if (last != null && last.timeDependent()) {
      delayMs = Math.min(delayMs, WakeUp.HORIZON_SECONDS * 1000);
    }
    // Ignore the previous decision's wake-up time when retrying a failed decision, because an early
    // wake-up would defeat the backoff.
    long wakeUpAt = last != null && maxDelayMs == Long.MAX_VALUE ? last.wakeUpAt() : 0;
    long wakeUpMs = Math.max(1, wakeUpAt * 1000 - step.nowMs());
    if (wakeUpAt > 0 && wakeUpMs <= delayMs) {
      set(Kind.WAKE_UP, wakeUpMs, step);
    } else if (delayMs < Long.MAX_VALUE) {
      set(Kind.RECHECK, delayMs, step);
    }
  }

  private void set(Kind kind, long delayMs, Step step) {
    step.add(new SetTimer(new ControllerTimer(kind, term, ++timers, 0), delayMs));
  }
}

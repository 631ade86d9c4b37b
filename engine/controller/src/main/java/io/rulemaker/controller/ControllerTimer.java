package io.rulemaker.controller;

import io.rulemaker.cib.value.Require;

/**
 * A timer of the controller.
 *
 * @param term the term of the leader that set it
 * @param number distinguishes this timer from earlier timers; a timer with an outdated number is
 *     ignored
 * @param action the ID of the action whose result is awaited; 0 unless the kind is {@code ACTION}
 */
public record ControllerTimer(Kind kind, long term, long number, int action) {
  public ControllerTimer {
    Require.present(kind, "kind");
  }

  /** Returns the timer that limits the wait for the result of an operation. */
  public static ControllerTimer of(Effect.PerformOperation operation) {
    return new ControllerTimer(
        Kind.ACTION, operation.term(), operation.key().transition(), operation.key().action());
  }

  /** The purpose of a timer. */
  public enum Kind {
    /** The result of an action is overdue (L-14). */
    ACTION,
    /** The delay for batching events before a decision has elapsed (L-2, transition-delay). */
    DECIDE,
    /** Time-based rules or timeouts must be re-evaluated (L-2, cluster-recheck-interval). */
    RECHECK,
    /** A time condition of a custom policy is due to change its value. */
    WAKE_UP,
    /** A decision has waited long enough for recently dispatched actions. */
    GRACE,
    /** The results of the operations that an earlier leader dispatched are overdue. */
    INHERITED,
    /** The pause in a decision loop has elapsed. */
    BACKOFF,
    /** A failed fencing is due to be retried. */
    FENCING_RETRY
  }
}

package io.rulemaker.membership.lease;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.Invariant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Defers a leader's work while its lease is in doubt (possibly expired), because another member may
 * have become leader. {@link Term} determines when the lease is in doubt.
 *
 * <p>The same work is deferred while a decision is being computed, because the decision reads the
 * status, which must not change in the meantime. Heartbeats, follower tracking and CIB replication
 * do not wait for a decision.
 */
public final class LeaseGuard {
  private final Deque<Runnable> deferredWork = new ArrayDeque<>();
  private final List<Event> deferredEvents = new ArrayList<>();
  private boolean suspended;
  private boolean frozen;
  private boolean deciding;

  /** Whether the last call to {@link #catchUp} left work behind because a decision began. */
  private boolean backlog;

  /** Whether the deferred work includes the admission of a node. */
  private boolean admitting;

  /** Applies the requested decision; null until the decision has arrived. */
  private Runnable applyDecision;

  public boolean isLeaseInDoubt() {
    return suspended || frozen;
  }

  /** Returns whether the leader is waiting for a quorum to confirm its lease. */
  boolean isSuspended() {
    return suspended;
  }

  public void setSuspended(boolean suspended) {
    this.suspended = suspended;
  }

  /**
   * Defers all work until this leadership ends, even if followers respond. Used when the member has
   * started an election in a new term, which executors may already have accepted.
   */
  public void freeze() {
    frozen = true;
  }

  public boolean hasNoDeferredWork() {
    return deferredWork.isEmpty() && deferredEvents.isEmpty();
  }

  /** Returns whether a decision is being computed, or has not been applied yet. */
  public boolean isDeciding() {
    return deciding;
  }

  public void beginDecision() {
    Invariant.check(!deciding, "only one decision is computed at a time");
    deciding = true;
    applyDecision = null;
  }

  /**
   * Records that the decision has completed or failed. The next call to {@link #catchUp} runs
   * {@code continuation}, unless deferred events have made the decision obsolete.
   */
  public void endDecision(Runnable continuation) {
    applyDecision = continuation;
  }

  void runOrDefer(Runnable work) {
    if (isLeaseInDoubt() || deciding) {
      deferredWork.add(work);
    } else {
      work.run();
    }
  }

  /**
   * Records that the admission of a follower is about to be run or deferred. No decision may be
   * executed before it, because it would ignore the resources on that node.
   */
  public void beginAdmission() {
    admitting = isLeaseInDoubt() || deciding || admitting;
  }

  /** Queues node-loss events ahead of all other deferred work. */
  public void enqueueFirst(List<Event> events) {
    deferredEvents.addAll(events);
  }

  /**
   * Runs the deferred work, unless a decision is still being computed. The lease must be valid.
   * Deferred events about lost nodes are processed first. If there are any, a decision that
   * completed in the meantime is discarded, because it assumed that those nodes were up. It is also
   * discarded if a node is waiting for admission; decisions are then paused for all the work.
   *
   * <p>Each piece of work may cause a decision, which defers the rest again. After the first such
   * decision, the rest is run with decisions paused, or it could grow faster than it is processed.
   *
   * @param run receives the deferred events
   * @return whether all deferred work has been done
   */
  public boolean catchUp(Consumer<List<Event>> run) {
    Invariant.check(!isLeaseInDoubt(), "deferred work runs only with a valid lease");
    if (deciding && applyDecision == null) {
      return false;
    }
    Runnable continuation = applyDecision;
    deciding = false;
    applyDecision = null;
    if (admitting) {
      admitting = false;
      backlog = false;
      deferredEvents.add(new Event.DecisionsPaused(true));
      deferredWork.addLast(() -> run.accept(List.of(new Event.DecisionsPaused(false))));
    }
    if (!deferredEvents.isEmpty()) {
      List<Event> events = List.copyOf(deferredEvents);
      deferredEvents.clear();
      run.accept(events);
    } else if (continuation != null) {
      continuation.run();
    }
    if (backlog && canRunNext()) {
      deferredWork.addFirst(() -> run.accept(List.of(new Event.DecisionsPaused(true))));
      deferredWork.addLast(() -> run.accept(List.of(new Event.DecisionsPaused(false))));
    }
    while (canRunNext()) {
      deferredWork.remove().run();
    }
    backlog = deciding && !deferredWork.isEmpty();
    return hasNoDeferredWork();
  }

  private boolean canRunNext() {
    return !isLeaseInDoubt() && !deciding && !deferredWork.isEmpty();
  }

  void discardDeferredWork() {
    deferredWork.clear();
    deferredEvents.clear();
  }
}

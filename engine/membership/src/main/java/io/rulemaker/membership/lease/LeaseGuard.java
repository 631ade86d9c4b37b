package io.rulemaker.membership.lease;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.lease.LeaderWork.RunController;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Defers a leader's work while its lease is in doubt (possibly expired), because another member may
 * have become leader. {@link Term} determines when the lease is in doubt.
 *
 * <p>The same work is deferred while a decision is being computed, because the decision reads the
 * status, which must not change in the meantime. Heartbeats, follower tracking and CIB replication
 * do not wait for a decision.
 */
public final class LeaseGuard {
  private static final Event PAUSE = new Event.DecisionsPaused(true);
  private static final Event RESUME = new Event.DecisionsPaused(false);

  /** The state of the lease. Work runs only while it is {@code VALID}. */
  private enum State {
    VALID,
    /** The leader is waiting for a quorum to confirm its lease. */
    SUSPENDED,
    /** The member has campaigned in a new term, which executors may already have accepted. */
    FROZEN,
    /** Frozen while suspended: the leader must still resign if no quorum responds. */
    FROZEN_SUSPENDED
  }

  /** The causes of a change of {@link State}. */
  public enum Trigger {
    SUSPEND,
    RESUME,
    CAMPAIGN
  }

  private enum Decision {
    NONE,
    COMPUTING,
    COMPLETE
  }

  /** Why the next {@link #catchUp} must pause decisions. */
  private enum Pause {
    NONE,
    /** The last call left work behind, because a decision began. */
    BACKLOG,
    /** A node awaits admission, and a decision would ignore its resources. */
    ADMISSION
  }

  private final Deque<LeaderWork> deferredWork = new ArrayDeque<>();
  private final List<Event> deferredEvents = new ArrayList<>();
  private Consumer<LeaderWork> performer =
      work -> Invariant.check(false, "work runs only after the leadership has begun");
  private State state = State.VALID;
  private Pause pause = Pause.NONE;
  private Decision decision = Decision.NONE;

  /** The result of the decision while it is {@code COMPLETE}; null if it has failed. */
  private @Nullable TransitionPlan plan;

  public void begin(Consumer<LeaderWork> leadership) {
    performer = leadership;
  }

  /** Performs and validates a transition. A frozen lease never becomes valid again. */
  public void handle(Trigger trigger) {
    State next =
        switch (trigger) {
          case SUSPEND -> state == State.VALID ? State.SUSPENDED : state;
          case RESUME ->
              switch (state) {
                case VALID, SUSPENDED -> State.VALID;
                case FROZEN, FROZEN_SUSPENDED -> State.FROZEN;
              };
          case CAMPAIGN -> isSuspended() ? State.FROZEN_SUSPENDED : State.FROZEN;
        };
    Invariant.check(
        next != state || trigger == Trigger.CAMPAIGN,
        "only a valid lease is suspended, and only a suspended one resumes",
        state);
    state = next;
  }

  public boolean isLeaseInDoubt() {
    return state != State.VALID;
  }

  boolean isSuspended() {
    return state == State.SUSPENDED || state == State.FROZEN_SUSPENDED;
  }

  public boolean hasNoDeferredWork() {
    return deferredWork.isEmpty() && deferredEvents.isEmpty();
  }

  /** Returns whether a decision is being computed, or has not been applied yet. */
  public boolean isDeciding() {
    return decision != Decision.NONE;
  }

  public void beginDecision() {
    Invariant.check(!isDeciding(), "only one decision is computed at a time");
    decision = Decision.COMPUTING;
  }

  /**
   * Records that the decision has completed, or failed if the result is null. The next call to
   * {@link #catchUp} applies it, unless deferred events have made the decision obsolete.
   */
  public void endDecision(@Nullable TransitionPlan result) {
    decision = Decision.COMPLETE;
    plan = result;
  }

  void runOrDefer(LeaderWork work) {
    if (!isLeaseInDoubt() && !isDeciding()) {
      performer.accept(work);
      return;
    }
    deferredWork.add(work);
    if (work instanceof LeaderWork.AdmitMember || work instanceof LeaderWork.AdmitExecutor) {
      pause = Pause.ADMISSION;
    }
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
   * @return whether all deferred work has been done
   */
  public boolean catchUp() {
    Invariant.check(!isLeaseInDoubt(), "deferred work runs only with a valid lease");
    if (decision == Decision.COMPUTING) {
      return false;
    }
    LeaderWork first = isDeciding() ? new LeaderWork.ApplyDecision(plan) : null;
    decision = Decision.NONE;
    plan = null;
    if (pause == Pause.ADMISSION) {
      deferredEvents.add(PAUSE);
      deferredWork.addLast(new RunController(List.of(RESUME)));
    }
    if (!deferredEvents.isEmpty()) {
      first = new RunController(List.copyOf(deferredEvents));
      deferredEvents.clear();
    }
    if (first != null) {
      performer.accept(first);
    }
    if (pause == Pause.BACKLOG && canRunNext()) {
      deferredWork.addFirst(new RunController(List.of(PAUSE)));
      deferredWork.addLast(new RunController(List.of(RESUME)));
    }
    while (canRunNext()) {
      performer.accept(deferredWork.remove());
    }
    pause = isDeciding() && !deferredWork.isEmpty() ? Pause.BACKLOG : Pause.NONE;
    return hasNoDeferredWork();
  }

  private boolean canRunNext() {
    return !isLeaseInDoubt() && !isDeciding() && !deferredWork.isEmpty();
  }

  void discardDeferredWork() {
    deferredWork.clear();
    deferredEvents.clear();
  }
}

package io.rulemaker.engine.member.lease;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Defers a leader's work while its lease is in doubt. If its followers do not respond, for example
 * because its own process was paused, another member may have become leader. The work is deferred
 * until a quorum has responded.
 *
 * <p>The same work is deferred while a decision is being computed, because the decision reads the
 * status, which must not change in the meantime. Heartbeats, follower tracking and CIB replication
 * do not wait for a decision.
 */
public final class LeaseGuard {
  private final Core core;
  private final Followers followers;
  private final BooleanSupplier quorate;
  private final Consumer<List<Event>> run;
  private final Runnable caughtUp;
  private final Supplier<DocumentOrder> order;
  private final Deque<Runnable> deferredWork = new ArrayDeque<>();
  private final List<Event> deferredEvents = new ArrayList<>();
  private boolean suspended;
  private boolean frozen;
  private boolean deciding;

  /** The callback that applies the requested decision; null until the decision has arrived. */
  private Runnable decided;

  /**
   * Creates a guard with no deferred work.
   *
   * @param quorate returns whether the followers form a quorum
   * @param run receives the deferred events
   * @param caughtUp called when all deferred work has been done
   * @param order supplies the version of the leader's configuration
   */
  public LeaseGuard(
      Core core,
      Followers followers,
      BooleanSupplier quorate,
      Consumer<List<Event>> run,
      Runnable caughtUp,
      Supplier<DocumentOrder> order) {
    this.core = core;
    this.caughtUp = caughtUp;
    this.followers = followers;
    this.quorate = quorate;
    this.run = run;
    this.order = order;
  }

  /** Returns whether the leader's lease is in doubt, so that work is deferred. */
  public boolean waits() {
    return suspended || frozen;
  }

  public boolean hasNoDeferredWork() {
    return deferredWork.isEmpty() && deferredEvents.isEmpty();
  }

  /** Records that a decision is being computed. */
  public void deciding() {
    deciding = true;
    decided = null;
  }

  /** Handles a completed decision: {@code whatFollows} runs now, or once the lease is confirmed. */
  public void decided(Runnable whatFollows) {
    decided = whatFollows;
    catchUp();
  }

  /** Runs a callback now, or once the lease is confirmed and no decision is being computed. */
  public void whenSure(Runnable work) {
    if (waits() || deciding) {
      deferredWork.add(work);
    } else {
      work.run();
    }
  }

  /** Queues events about lost nodes ahead of all other deferred work. */
  public void enqueueFirst(List<Event> news) {
    deferredEvents.addAll(news);
  }

  /**
   * Checks that a quorum has responded within the lease; if not, defers work and sends a heartbeat
   * immediately.
   */
  public void check() {
    boolean far = core.witness.address() != null;
    suspendIfLeaseExpired(far ? core.leaseMs() : core.leaseMs() / 2);
  }

  /**
   * Defers work until a quorum has answered a new heartbeat, or for one lease in a minority. A
   * leader whose own link has failed loses its followers one by one. It must neither fence the
   * first with the votes of the others, nor stop the resources of the last for lack of quorum.
   */
  public void revalidate() {
    followers.revalidate();
    suspendIfLeaseExpired(core.leaseMs());
  }

  private void suspendIfLeaseExpired(long timeoutMs) {
    if (!waits() && !isConfirmed()) {
      suspended = true;
      followers.beat(false, order.get());
      core.out.timer(Timers.CONFIRM_LEASE, timeoutMs);
    }
  }

  /** Checks whether a follower's response has confirmed the lease. */
  public void answered() {
    if (suspended && isConfirmed()) {
      suspended = false;
      followers.beat(quorate.getAsBoolean() && !frozen, order.get());
      catchUp();
    }
  }

  /** Stops waiting for responses, since a leader without quorum has no lease to confirm. */
  public void cancelRevalidation() {
    suspended = false;
  }

  /**
   * Runs the deferred work if the lease is confirmed and no decision is being computed. Events
   * about lost nodes come first and invalidate any decision that arrived in the meantime, because
   * it assumed those nodes were up.
   */
  public void catchUp() {
    if (waits()) {
      return;
    }
    core.out.cancel(Timers.CONFIRM_LEASE);
    if (deciding && decided == null) {
      return;
    }
    Runnable whatFollows = decided;
    deciding = false;
    decided = null;
    if (!deferredEvents.isEmpty()) {
      List<Event> news = List.copyOf(deferredEvents);
      deferredEvents.clear();
      run.accept(news);
    } else if (whatFollows != null) {
      whatFollows.run();
    }
    while (!waits() && !deciding && !deferredWork.isEmpty()) {
      deferredWork.remove().run();
    }
    if (hasNoDeferredWork()) {
      caughtUp.run();
    }
  }

  /**
   * Handles the response timeout. A minority continues without responses, because it needs no
   * lease.
   *
   * @return whether the leader must step down because no quorum responded
   */
  public boolean timeOut() {
    if (suspended && !quorate.getAsBoolean()) {
      suspended = false;
      catchUp();
    }
    return suspended && !followers.fresh();
  }

  private boolean isConfirmed() {
    return quorate.getAsBoolean() ? followers.fresh() : followers.others().isEmpty();
  }

  /**
   * Defers all work until this leadership ends, even if followers respond. Used when the member has
   * started an election in a new epoch, which executors may already have accepted.
   */
  public void freeze() {
    frozen = true;
  }

  /** Ends the leadership and discards all deferred work. */
  public void end() {
    deferredWork.clear();
    deferredEvents.clear();
    core.out.cancel(Timers.CONFIRM_LEASE);
  }
}

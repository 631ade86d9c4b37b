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
 * Holds back what a leader does while it cannot be sure that it still leads. When its followers do
 * not answer, perhaps because its own process stood still, another member may lead by now. The work
 * waits until a quorum has answered.
 *
 * <p>The same work waits while a decision is made, because the decision reads the status, which
 * must not change meanwhile. Heartbeats, followers and documents do not wait for a decision.
 */
public final class LeaseGuard {
  private final Core core;
  private final Followers followers;
  private final BooleanSupplier quorate;
  private final Consumer<List<Event>> run;
  private final Runnable caughtUp;
  private final Supplier<DocumentOrder> order;
  private final Deque<Runnable> parked = new ArrayDeque<>();
  private final List<Event> parkedNews = new ArrayList<>();
  private boolean suspended;
  private boolean frozen;
  private boolean deciding;

  /** What to do with the decision that was asked for; null until it has come. */
  private Runnable decided;

  /**
   * Creates a guard that holds nothing back.
   *
   * @param quorate returns whether the followers are a quorum
   * @param run takes the events that waited
   * @param caughtUp is called when all work that waited is done
   * @param order gives the version of the leader's configuration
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

  /** Whether the leader is not sure that it still leads. */
  public boolean waits() {
    return suspended || frozen;
  }

  public boolean nothingWaits() {
    return parked.isEmpty() && parkedNews.isEmpty();
  }

  /** Notes that a decision is being made. */
  public void deciding() {
    deciding = true;
    decided = null;
  }

  /** Takes the decision: {@code whatFollows} runs now, or when the leader is sure again. */
  public void decided(Runnable whatFollows) {
    decided = whatFollows;
    catchUp();
  }

  /** Runs work now, or when the leader is sure again and no decision is being made. */
  public void whenSure(Runnable work) {
    if (waits() || deciding) {
      parked.add(work);
    } else {
      work.run();
    }
  }

  /** Keeps events about lost nodes; they are handled before all other work that waits. */
  public void firstOfAll(List<Event> news) {
    parkedNews.addAll(news);
  }

  /** Checks whether a quorum answered within the lease; if not, asks the followers at once. */
  public void check() {
    boolean far = core.witness.address() != null;
    suspendUnlessFresh(far ? core.leaseMs() : core.leaseMs() / 2);
  }

  /**
   * Holds work back until a quorum, or all members of a minority, have answered a new heartbeat. A
   * leader whose own link has failed loses its followers one by one. It must neither fence the
   * first with the vote of the others, nor stop the resources of the last for lack of quorum.
   */
  public void revalidate() {
    followers.revalidate();
    suspendUnlessFresh(core.leaseMs());
  }

  private void suspendUnlessFresh(long timeoutMs) {
    if (!waits() && !isConfirmed()) {
      suspended = true;
      followers.beat(false, order.get());
      core.out.timer(Timers.PROVE, timeoutMs);
    }
  }

  /** Checks, after a follower's answer, whether the leader is sure again. */
  public void answered() {
    if (suspended && isConfirmed()) {
      suspended = false;
      followers.beat(quorate.getAsBoolean() && !frozen, order.get());
      catchUp();
    }
  }

  /** Ends the waiting for answers: a leader without quorum has nothing to prove. */
  public void nothingToProve() {
    suspended = false;
  }

  /**
   * Does the work that waited, if the leader is sure again and no decision is being made. Events
   * about lost nodes come first, and void a decision that came meanwhile: it counted on those
   * nodes.
   */
  public void catchUp() {
    if (waits()) {
      return;
    }
    core.out.cancel(Timers.PROVE);
    if (deciding && decided == null) {
      return;
    }
    Runnable whatFollows = decided;
    deciding = false;
    decided = null;
    if (!parkedNews.isEmpty()) {
      List<Event> news = List.copyOf(parkedNews);
      parkedNews.clear();
      run.accept(news);
    } else if (whatFollows != null) {
      whatFollows.run();
    }
    while (!waits() && !deciding && !parked.isEmpty()) {
      parked.remove().run();
    }
    if (nothingWaits()) {
      caughtUp.run();
    }
  }

  /**
   * Ends the time for answers. A minority continues without them, because it needs no lease.
   *
   * @return whether the leader must resign, because no quorum answered
   */
  public boolean timeOut() {
    if (suspended && !quorate.getAsBoolean()) {
      suspended = false;
      catchUp();
    }
    return suspended && !followers.fresh();
  }

  private boolean isConfirmed() {
    return quorate.getAsBoolean() ? followers.fresh() : followers.allAnswered();
  }

  /**
   * Holds all work back until this leadership ends, even if followers answer: the member has
   * claimed a new epoch, which executors may obey already.
   */
  public void freeze() {
    frozen = true;
  }

  /** Ends the leadership; the work that waited is dropped. */
  public void end() {
    parked.clear();
    parkedNews.clear();
    core.out.cancel(Timers.PROVE);
  }
}

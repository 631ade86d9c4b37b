package io.rulemaker.engine.member.lease;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.core.Core;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A leader's term of office: its epoch, its followers, and whether a quorum has responded recently.
 */
public final class Term {
  private final Core core;
  private final long epoch;
  private final Followers followers;
  private final LeaseGuard guard;
  private boolean quorate;
  private boolean hadQuorum;
  private boolean over;

  /**
   * Creates a term with no followers and no quorum; {@link #count} computes the quorum.
   *
   * @param fenced supplies the nodes that are being fenced
   * @param run receives the events that were deferred until the lease was confirmed
   * @param caughtUp called when all deferred work has been done
   * @param order supplies the version of the leader's configuration
   */
  public Term(
      Core core,
      long epoch,
      Supplier<List<String>> fenced,
      Consumer<List<Event>> run,
      Runnable caughtUp,
      Supplier<DocumentOrder> order) {
    this.core = core;
    this.epoch = epoch;
    this.followers = new Followers(core, epoch, fenced);
    this.guard = new LeaseGuard(core, followers, this::quorate, run, caughtUp, order);
  }

  public long epoch() {
    return epoch;
  }

  public Followers followers() {
    return followers;
  }

  /** Returns the guard that defers work while the lease is in doubt. */
  public LeaseGuard guard() {
    return guard;
  }

  /** Returns the last known instance on a node, or null if none is known. */
  public String instance(String node) {
    String following = followers.instance(node);
    return following != null ? following : core.instances.get(node);
  }

  /** Returns whether the followers formed a quorum at the last call to {@link #count}. */
  public boolean quorate() {
    return quorate;
  }

  /** Returns whether the followers form a quorum and a quorum has responded within the lease. */
  public boolean hasConfirmedQuorum() {
    return quorate && !guard.waits();
  }

  /**
   * Recomputes quorum after the followers or the voters have changed.
   *
   * @return whether quorum was lost
   */
  public boolean count() {
    boolean before = quorate;
    quorate = core.quorate(core.witness.with(followers.names(), epoch));
    hadQuorum |= quorate;
    return before && !quorate;
  }

  /** Returns whether the followers were a quorum at any time in this term. */
  public boolean hadQuorum() {
    return hadQuorum;
  }

  /** Returns whether this term is still active. */
  public boolean lasts() {
    return !over;
  }

  /** Runs a callback now, or once the lease is confirmed. */
  public void whenSure(Runnable work) {
    if (!over) {
      guard.whenSure(work);
    }
  }

  /** Ends the term and discards all deferred work. */
  public void end() {
    over = true;
    guard.end();
  }
}

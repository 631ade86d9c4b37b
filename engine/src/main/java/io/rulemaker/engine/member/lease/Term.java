package io.rulemaker.engine.member.lease;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.core.Core;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The term of one leader: its epoch, its followers, and whether a quorum answered lately. */
public final class Term {
  private final Core core;
  private final long epoch;
  private final Followers followers;
  private final LeaseGuard guard;
  private boolean quorate;
  private boolean hadQuorum;
  private boolean over;

  /**
   * Creates a term without followers and without quorum; {@link #count} determines the quorum.
   *
   * @param fenced gives the nodes that are being fenced
   * @param run takes the events that waited until the leader was sure to lead
   * @param caughtUp is called when all work that waited is done
   * @param order gives the version of the leader's configuration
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

  /** Holds back what the leader must not do before it is sure to lead. */
  public LeaseGuard guard() {
    return guard;
  }

  /** The instance that runs on a node, as far as this member knows; null if it knows of none. */
  public String instance(String node) {
    String following = followers.instance(node);
    return following != null ? following : core.instances.get(node);
  }

  /** Whether the followers were a quorum when {@link #count} was called last. */
  public boolean quorate() {
    return quorate;
  }

  /** Whether the followers are a quorum, and a quorum answered within the lease. */
  public boolean surelyQuorate() {
    return quorate && !guard.waits();
  }

  /**
   * Determines the quorum again, after the followers or the voters have changed.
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

  /** Whether this term has not ended. */
  public boolean lasts() {
    return !over;
  }

  /** Runs work now, or as soon as the leader is sure again that it leads. */
  public void whenSure(Runnable work) {
    if (!over) {
      guard.whenSure(work);
    }
  }

  /** Ends the term; the work that waited is dropped. */
  public void end() {
    over = true;
    guard.end();
  }
}

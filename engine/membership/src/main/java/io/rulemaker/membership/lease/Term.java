package io.rulemaker.membership.lease;

import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.fencing.FencingCoordinator;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A leader's term: its followers, whether they are a quorum, and whether its lease is valid. */
public final class Term {
  private final LocalNode self;
  private final Outbox out;
  private final MemberView view;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final long number;
  private final Followers followers;
  private final CommittedCib committed;
  private final Heartbeats heartbeats;
  private final SnapshotSender snapshots;
  private final LeaseGuard guard = new LeaseGuard();
  private boolean quorate;
  private long quorateSinceMs = Long.MAX_VALUE;
  private boolean hadQuorum;
  private boolean ended;

  /** Responses to heartbeats sent before this time do not confirm the lease. */
  private long revalidatedMs = Long.MIN_VALUE;

  public Term(
      MemberContext member,
      long number,
      Followers followers,
      CommittedCib committed,
      FencingCoordinator fencings) {
    this.self = member.self();
    this.out = member.out();
    this.view = member.view();
    this.quorum = member.quorum();
    this.witness = member.witness();
    this.number = number;
    this.followers = followers;
    this.committed = committed;
    this.snapshots = new SnapshotSender(out, number);
    this.heartbeats = new Heartbeats(member, number, followers, committed, fencings);
  }

  public long number() {
    return number;
  }

  public Followers followers() {
    return followers;
  }

  public Heartbeats heartbeats() {
    return heartbeats;
  }

  public SnapshotSender snapshots() {
    return snapshots;
  }

  public LeaseGuard guard() {
    return guard;
  }

  /** Returns the last known service instance on a node, or null if none is known. */
  public @Nullable String instance(String node) {
    String following = followers.instance(node);
    String seen = following != null ? following : view.instanceOf(node);
    return seen != null ? seen : committed.nodes().get(node).instance();
  }

  /** Returns the given members, plus the witness if this leader holds its vote. */
  public Set<String> votesOf(Collection<String> members) {
    return witness.with(members, number);
  }

  /** Recomputes quorum from the current followers and voters. Returns true if it was lost. */
  public boolean count() {
    boolean before = quorate;
    quorate = quorum.count(votesOf(followers.names()));
    quorateSinceMs = quorate ? Math.min(quorateSinceMs, self.nowMs()) : Long.MAX_VALUE;
    hadQuorum |= quorate;
    return before && !quorate;
  }

  /** Returns whether the followers formed a quorum at the last call to {@link #count}. */
  public boolean quorate() {
    return quorate;
  }

  /**
   * Returns the monotonic time since which the followers have been a quorum without interruption,
   * in ms; {@code Long.MAX_VALUE} if they are none.
   */
  public long quorateSinceMs() {
    return quorateSinceMs;
  }

  /** Returns whether the followers form a quorum and the lease is not in doubt. */
  public boolean hasConfirmedQuorum() {
    return quorate && !guard.isLeaseInDoubt();
  }

  /**
   * Returns whether this leader has standing at a time between two steps. That lasts for at most
   * two leases after a heartbeat that a quorum has answered, or as long as the witness's vote.
   */
  public boolean hasStandingAt(long nowMs) {
    List<String> members = followers.respondedSince(nowMs - 2 * self.leaseMs());
    return nowMs - self.nowMs() <= self.leaseMs()
        && hasConfirmedQuorum()
        && quorum.isQuorum(nowMs <= witness.expiryMs() ? votesOf(members) : Set.copyOf(members));
  }

  /** Returns whether the followers were a quorum at any time in this term. */
  public boolean hadQuorum() {
    return hadQuorum;
  }

  /** Returns whether a quorum has answered a heartbeat that was sent after a follower joined. */
  public boolean hasQuorumRespondedSinceJoin(String node) {
    return quorum.isQuorum(votesOf(followers.respondedAfterJoinOf(node)));
  }

  /**
   * Returns whether this leader must step down because of another leader's heartbeat. A leader with
   * quorum wins over one without. If both have quorum, the later term wins, because some members
   * have abandoned the earlier term. If neither has quorum, the leader with more followers wins,
   * and the term breaks a tie.
   */
  public boolean isOutrankedBy(Heartbeat other) {
    if (other.quorate() != hasConfirmedQuorum()) {
      return other.quorate();
    }
    int lead = other.followers().size() - followers.names().size();
    return quorate || lead == 0 ? other.term() > number : lead > 0;
  }

  public void broadcastHeartbeat() {
    // The votes of a long election may be too old to give anybody standing.
    heartbeats.broadcast(hasConfirmedQuorum() && hasQuorumResponded());
  }

  /** Runs work now, or once the lease is confirmed and no decision is being computed. */
  public void whenLeaseValid(LeaderWork work) {
    if (!ended) {
      guard.runOrDefer(work);
    }
  }

  /** If no quorum has responded within the last lease period, defers work and sends a heartbeat. */
  public void checkLease() {
    if (quorate && !ended) {
      suspendUnlessConfirmed();
    }
  }

  /**
   * Defers work until a quorum has answered a new heartbeat, or for one lease period if this leader
   * has no quorum. This protects against a failure of the leader's own network link, which makes
   * its followers disappear one at a time. Without the delay, the leader would fence the first
   * follower to disappear, or stop the resources of the last one for lack of quorum.
   */
  public void revalidateLease() {
    revalidatedMs = self.nowMs();
    witness.requireReconfirmation();
    suspendUnlessConfirmed();
  }

  private void suspendUnlessConfirmed() {
    if (!guard.isLeaseInDoubt() && !isConfirmed()) {
      guard.handle(LeaseGuard.Trigger.SUSPEND);
      broadcastHeartbeat();
      // A quorum has been silent for one lease already, and may only be disturbed.
      long timeoutMs = quorate ? self.responseTimeoutMs() - self.leaseMs() : self.leaseMs();
      out.timer(Timers.CONFIRM_LEASE, timeoutMs);
    }
  }

  /**
   * Stops deferring work if a quorum has confirmed the lease. Returns true if the leader was
   * suspended and may now resume.
   */
  public boolean resumeIfConfirmed() {
    boolean resume = guard.isSuspended() && isConfirmed();
    if (resume) {
      guard.handle(LeaseGuard.Trigger.RESUME);
      broadcastHeartbeat();
    }
    return resume;
  }

  /**
   * Stops deferring work if this leader has no quorum and therefore needs no lease. Returns true if
   * the leader was suspended and may now resume.
   */
  public boolean resumeIfMinority() {
    boolean resume = guard.isSuspended() && !quorate;
    if (resume) {
      guard.handle(LeaseGuard.Trigger.RESUME);
    }
    return resume;
  }

  /** Returns whether this leader is still waiting for a quorum to respond. */
  public boolean isLeaseUnconfirmed() {
    return guard.isSuspended() && !hasQuorumResponded();
  }

  private boolean isConfirmed() {
    return quorate ? hasQuorumResponded() : followers.others().isEmpty();
  }

  private boolean hasQuorumResponded() {
    List<String> members =
        followers.respondedSince(Math.max(revalidatedMs, self.nowMs() - self.leaseMs()));
    return quorum.isQuorum(members)
        || (witness.isReconfirmed() && quorum.isQuorum(votesOf(members)));
  }

  public boolean isActive() {
    return !ended;
  }

  /** Ends the term and discards all deferred work. */
  public void end() {
    ended = true;
    guard.discardDeferredWork();
    out.cancel(Timers.CONFIRM_LEASE);
  }
}

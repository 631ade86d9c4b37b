package io.rulemaker.membership.voter;

import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.leader.Leadership;
import org.jspecify.annotations.Nullable;

/** The state of a member in the election protocol. {@link QuorumState} lists the transitions. */
sealed interface MemberState {
  /** The member has no leader, and waits for its turn to campaign or for a vote request. */
  record Unattached() implements MemberState {}

  /** The member is requesting votes for itself. */
  record Candidate(Election election) implements MemberState {}

  /**
   * The member has voted for a candidate, and waits for a heartbeat that lists it as a follower.
   *
   * @param incumbent the previous follower state, if this member is re-electing its current leader
   *     and that leader has quorum; otherwise null
   */
  record Voted(String candidate, @Nullable Follower incumbent) implements MemberState {}

  /**
   * The member accepts the actions and updates of a leader.
   *
   * @param sentMs when the last heartbeat was sent, on the leader's clock
   * @param untilMs the monotonic time at which it abandons the leader unless a heartbeat renews it
   * @param leaseUntilMs the monotonic time after which the last heartbeat may be outdated
   * @param quorate whether the leader has quorum, according to its last heartbeat
   * @param fenced whether this member is being fenced, according to that heartbeat
   */
  record Follower(
      String leader,
      long term,
      long sentMs,
      long untilMs,
      long leaseUntilMs,
      boolean quorate,
      boolean fenced)
      implements MemberState {}

  /** The member leads the members that voted for it, whether or not they form a quorum. */
  record Leader(Leadership leadership) implements MemberState {}

  /**
   * The leader is campaigning in a new term. It keeps sending heartbeats in the old term but
   * dispatches no actions.
   */
  record Reelecting(Leadership leadership, Election election) implements MemberState {}

  /** Returns the leadership of a {@link Leader} or {@link Reelecting} member; otherwise null. */
  default @Nullable Leadership leadership() {
    return null;
  }

  /** Returns the election of a {@link Candidate} or {@link Reelecting} member; otherwise null. */
  default @Nullable Election election() {
    return null;
  }

  /**
   * Returns the candidate or leader that this member voted for, or null unless it is {@link Voted}
   * or a {@link Follower}.
   */
  default @Nullable String votedFor() {
    return this instanceof Follower follower
        ? follower.leader()
        : this instanceof Voted voted ? voted.candidate() : null;
  }
}

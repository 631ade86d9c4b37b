package io.rulemaker.membership.voter;

import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.voter.MemberState.Candidate;
import io.rulemaker.membership.voter.MemberState.Follower;
import io.rulemaker.membership.voter.MemberState.Leader;
import io.rulemaker.membership.voter.MemberState.Reelecting;
import io.rulemaker.membership.voter.MemberState.Unattached;
import io.rulemaker.membership.voter.MemberState.Voted;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the {@link MemberState}, and performs and validates all transitions. A member starts as
 * Unattached.
 *
 * <pre>
 * from        to          cause
 * Unattached  Candidate   It is this member's turn to campaign.
 * Unattached  Voted       It grants a vote.
 * Candidate   Leader      The election ends.
 * Candidate   Unattached  It abandons the election to retry later or to vote for another member.
 * Voted       Follower    A heartbeat of the candidate lists this member.
 * Voted       Voted       It grants another vote.
 * Voted       Unattached  No heartbeat arrives in time.
 * Follower    Follower    A heartbeat renews the lease.
 * Follower    Voted       It grants a vote, or the leader no longer lists it.
 * Follower    Unattached  The leader is lost, stalls or resigns.
 * Leader      Reelecting  It needs a new term.
 * Leader      Unattached  It resigns.
 * Reelecting  Candidate   The old term ends, because it resigns or because the election has ended.
 * Reelecting  Leader      It abandons the election; the old term stays frozen until it ends.
 * </pre>
 */
final class QuorumState {
  private static final Map<Class<?>, Set<Class<?>>> TRANSITIONS =
      Map.of(
          Unattached.class, Set.of(Candidate.class, Voted.class),
          Candidate.class, Set.of(Leader.class, Unattached.class),
          Voted.class, Set.of(Follower.class, Voted.class, Unattached.class),
          Follower.class, Set.of(Follower.class, Voted.class, Unattached.class),
          Leader.class, Set.of(Reelecting.class, Unattached.class),
          Reelecting.class, Set.of(Candidate.class, Leader.class));

  private MemberState current = new Unattached();

  MemberState current() {
    return current;
  }

  /** Returns the current state if this member is a follower; otherwise null. */
  @Nullable Follower follower() {
    return current instanceof Follower follower ? follower : null;
  }

  @Nullable Leadership leadership() {
    return current.leadership();
  }

  @Nullable Election election() {
    return current.election();
  }

  /** Returns whether this member is the leader or a follower in a partition with quorum. */
  boolean isQuorate() {
    return leadership() != null
        ? leadership().term().quorate()
        : follower() != null && follower().quorate();
  }

  void ifLeading(Consumer<Leadership> work) {
    if (leadership() != null) {
      work.accept(leadership());
    }
  }

  /**
   * Enters a state.
   *
   * @throws IllegalStateException if the table does not allow the transition, or if this member
   *     would follow a leader that it has not voted for
   */
  void transitionTo(MemberState next) {
    Invariant.check(
        TRANSITIONS.getOrDefault(current.getClass(), Set.of()).contains(next.getClass()),
        "a member changes its state only as the transition table allows",
        current.getClass().getSimpleName(),
        next.getClass().getSimpleName());
    Invariant.check(
        !(next instanceof Follower follower) || follower.leader().equals(current.votedFor()),
        "a member follows only the leader that it voted for");
    current = next;
  }

  /** Enters the Candidate state, or the Reelecting state if this member is the leader. */
  void beginElection(Election election) {
    transitionTo(
        leadership() == null ? new Candidate(election) : new Reelecting(leadership(), election));
  }

  /**
   * Abandons the election by leaving the Candidate or Reelecting state. Does nothing in other
   * states.
   */
  void endElection() {
    if (election() != null) {
      transitionTo(leadership() == null ? new Unattached() : new Leader(leadership()));
    }
  }

  /** Leaves the Leader or Reelecting state. Does nothing in other states. */
  void endLeadership() {
    if (leadership() != null) {
      transitionTo(election() == null ? new Unattached() : new Candidate(election()));
    }
  }
}

package io.rulemaker.membership.voter;

import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.voter.MemberState.Follower;

/** The invariants that relate a member's state to its vote. They hold after every step. */
record MemberInvariants(
    LocalNode self, Disk disk, MemberView view, StatusReplica replica, QuorumState state) {

  void check() {
    long voted = disk.promised();
    long stored = disk.durable().promised();
    Invariant.check(
        voted >= stored, "the last vote is not lower than the vote on disk", voted, stored);
    Invariant.check(
        view.highestTerm() >= voted,
        "the highest known term is not lower than the last vote",
        view.highestTerm(),
        voted);
    Invariant.check(
        !disk.isRecovering() || (state.election() == null && state.leadership() == null),
        "a recovering member neither campaigns nor leads");
    if (state.follower() != null) {
      checkFollower(state.follower(), voted, stored);
    }
    if (state.election() != null) {
      long term = state.election().term();
      Invariant.check(term == voted, "a candidate is in the term of its last vote", term, voted);
    }
    if (state.leadership() != null) {
      checkLeader(state.leadership().term(), voted, stored);
    }
  }

  private void checkFollower(Follower follower, long voted, long stored) {
    Invariant.check(
        follower.term() == voted && voted == stored,
        "a follower's term, its last vote and the vote on disk are equal",
        follower.term(),
        voted,
        stored);
    Invariant.check(
        self.nowMs() <= follower.untilMs(),
        "a follower's clock has not passed the end of its lease",
        self.nowMs(),
        follower.untilMs());
  }

  private void checkLeader(Term term, long voted, long stored) {
    long number = term.number();
    Invariant.check(term.isActive(), "a leader's term has not ended", number);
    Invariant.check(
        number <= stored, "a leader's term is not higher than the vote on disk", number, stored);
    Invariant.check(
        number == voted || term.guard().isLeaseInDoubt(),
        "a leader dispatches actions only while its term is that of its last vote",
        number,
        voted);
    Invariant.check(
        number == replica.term(),
        "a leader's term is the term of its status",
        number,
        replica.term());
  }
}

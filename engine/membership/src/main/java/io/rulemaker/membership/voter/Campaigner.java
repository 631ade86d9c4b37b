package io.rulemaker.membership.voter;

import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.election.Candidacy;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.leader.Reelection;
import io.rulemaker.membership.lease.LeaseGuard;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.voter.MemberState.Unattached;
import io.rulemaker.membership.voter.MemberState.Voted;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts and abandons elections. This class never concludes an election or calls back into the
 * leader, so the leader's components can safely call it in the middle of a step.
 */
final class Campaigner implements Reelection {
  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final QuorumState state;
  private final Candidacy candidacy;

  /** The outcome of persisting this member's vote for itself; null once it has been polled. */
  private Candidacy.@Nullable Outcome outcome;

  Campaigner(MemberContext member, QuorumState state, Candidacy candidacy) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.view = member.view();
    this.state = state;
    this.candidacy = candidacy;
  }

  /** Starts or schedules an election if this member has no leader and has not voted. */
  void seekLeader() {
    if (state.current() instanceof Unattached) {
      long delayMs =
          view.isIsolated() ? candidacy.timer().isolatedDelayMs() : candidacy.timer().delayMs();
      if (delayMs > 0) {
        out.timer(Timers.ELECTION, delayMs);
      } else if (!backOff()) {
        campaign();
      }
    }
  }

  void handleElectionTimer() {
    if (state.current().votedFor() != null && disk.promised() > disk.durable().promised()) {
      out.timer(Timers.ELECTION, self.leaseMs()); // This member's vote is still being persisted.
    } else if (state.follower() == null && !backOff()) {
      if (state.current() instanceof Voted) {
        state.transitionTo(new Unattached());
      }
      campaign();
    }
  }

  /** Postpones an election that is due if the last ones have failed. Returns true if it does. */
  private boolean backOff() {
    long remainingMs = candidacy.timer().remainingBackoffMs();
    if (remainingMs > 0) {
      out.timer(Timers.ELECTION, remainingMs);
    }
    return remainingMs > 0;
  }

  /** Starts an election in a new term. A leader suspends its other work. */
  @Override
  public void campaign() {
    candidacy.timer().restart();
    if (state.election() != null || state.follower() != null || !candidacy.rules().mayCampaign()) {
      return;
    }
    List<String> incumbents = List.of();
    if (state.leadership() != null) {
      Term term = state.leadership().term();
      incumbents = term.hasConfirmedQuorum() ? term.followers().names() : List.of();
      term.guard().handle(LeaseGuard.Trigger.CAMPAIGN);
    }
    Election election = candidacy.begin(incumbents);
    state.beginElection(election);
    disk.vote(election.term(), problem -> handleVotePersisted(election, problem));
  }

  private void handleVotePersisted(Election election, @Nullable String problem) {
    candidacy.recordPersistTime(election);
    if (state.election() == election) {
      outcome = candidacy.handleVotePersisted(election, problem);
    }
  }

  /**
   * Returns and clears the outcome of persisting this member's own vote; empty if there is no new
   * outcome.
   */
  Optional<Candidacy.Outcome> pollOutcome() {
    Optional<Candidacy.Outcome> polled = Optional.ofNullable(outcome);
    outcome = null;
    return polled;
  }

  /** Abandons the election, if there is one; late responses are ignored. */
  void abandonElection() {
    state.endElection();
    candidacy.cancelTimers();
  }
}

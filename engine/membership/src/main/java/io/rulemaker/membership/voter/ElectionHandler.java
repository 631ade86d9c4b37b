package io.rulemaker.membership.voter;

import static java.util.Objects.requireNonNull;

import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.VoteRejection;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.Candidacy;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.leader.LeadershipFactory;
import io.rulemaker.membership.leader.MemberAdmission;
import io.rulemaker.membership.voter.MemberState.Leader;
import java.util.List;
import java.util.function.Consumer;

/** Handles the responses to this member's vote requests, and concludes its elections. */
record ElectionHandler(
    Outbox out,
    MemberView view,
    Quorum quorum,
    QuorumState state,
    Candidacy candidacy,
    Campaigner campaigner,
    StepDown stepDown,
    LeadershipFactory leaderships) {
  private static final String ELECTION_FAILED = "the re-election did not succeed";

  void handleVote(String voter, VoteResponse vote) {
    if (state.election() != null) {
      update(election -> election.handle(voter, vote));
    } else {
      handleLateVoter(voter, vote, admission -> admission.handleVote(voter, vote));
    }
  }

  void handleVoterState(String voter, FetchResponse fetched) {
    if (state.election() != null) {
      update(election -> election.handle(voter, fetched));
    } else {
      handleLateVoter(voter, fetched.vote(), admission -> admission.admit(voter, fetched));
    }
  }

  /** Takes the next step of an admission, unless a new election would assemble a quorum. */
  private void handleLateVoter(String voter, VoteResponse vote, Consumer<MemberAdmission> step) {
    Leadership leader = state.leadership();
    if (leader != null && view.members().contains(voter)) {
      if (candidacy.rules().tryRegroup(leader.term(), voter, vote)) {
        campaigner.campaign();
      } else {
        step.accept(leader.members());
      }
    }
  }

  void handleRejection(String voter, VoteRejection rejection) {
    Leadership leader = state.leadership();
    if (state.election() != null) {
      update(election -> election.handle(voter, rejection));
    } else if (leader != null
        && rejection.term() == leader.term().number()
        && rejection.votedTerm() > rejection.term()
        && rejection.leader() == null // The voter has voted in a higher term that has no leader.
        && !(leader.term().hasConfirmedQuorum()
            && leader.fencings().rebootedTargets().isKeptOut(voter))
        && candidacy
            .rules()
            .tryInterruptWaits(leader.term(), leader.fencings().watchdogTargets())) {
      campaigner.campaign();
    }
  }

  void handleWitnessResponse() {
    if (state.election() != null) {
      conclude(candidacy.evaluate(state.election()));
    } else {
      state.ifLeading(leader -> leader.partition().handleWitnessResponse());
    }
  }

  void handleViewChange() {
    candidacy.handleViewChange();
    update(Election::handleViewChange);
  }

  void handleCompletedWrite() {
    campaigner.pollOutcome().ifPresent(this::conclude);
  }

  void handleRoundTimeout() {
    Election election = state.election();
    if (election != null && election.requested()) {
      conclude(candidacy.handleTimeout(election));
    } else if (election != null) {
      // This member's own vote is still not persisted. Resign so that the followers can elect
      // another leader.
      stepDown.resign(ELECTION_FAILED);
    }
  }

  /** Applies an update to the election, if there is one, and concludes it if possible. */
  private void update(Consumer<Election> update) {
    if (state.election() != null) {
      update.accept(state.election());
      conclude(candidacy.evaluate(state.election()));
    }
  }

  private void conclude(Candidacy.Outcome outcome) {
    if (outcome instanceof Candidacy.Outcome.Retry retry) {
      stepDown.resign(ELECTION_FAILED);
      campaigner.abandonElection();
      out.timer(Timers.ELECTION, retry.delayMs());
    } else if (outcome instanceof Candidacy.Outcome.Lead) {
      lead(requireNonNull(state.election()));
    }
  }

  private void lead(Election won) {
    Invariant.check(won.requested(), "a candidate requests votes before it leads", won.term());
    Invariant.check(
        won.votes().values().stream().allMatch(each -> each.vote().term() == won.term()),
        "a candidate counts only the votes of its own term",
        won.term());
    candidacy.reset();
    List<String> asked = view.members();
    quorum.adopt(won.newestDocument());
    if (view.isSelfFenced()) {
      return; // This member exits at the end of the step.
    }
    // Repeat the election if the new member list changes who should have voted: it adds a connected
    // member that was not asked, or removes a member that voted. A fenced voter does not count.
    boolean valid =
        asked.containsAll(view.members())
            && view.members().containsAll(won.votes().keySet())
            && won.votes().entrySet().stream()
                .noneMatch(each -> view.isFenced(each.getKey(), each.getValue().vote().instance()));
    if (!valid || quorum.wasSelfRemoved()) {
      state.endElection();
      if (!stepDown.stopIfRemoved()) {
        campaigner.campaign();
      }
      return;
    }
    state.ifLeading(leader -> stepDown.endLeadership("the leader was re-elected in a new term"));
    candidacy.timer().recordLeaderFound();
    Leadership leader = leaderships.create(won);
    state.transitionTo(new Leader(leader));
    leader.begin();
    if (leader.term().quorate()) {
      candidacy.rules().allowRegrouping();
    }
  }
}

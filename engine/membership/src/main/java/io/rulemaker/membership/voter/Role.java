package io.rulemaker.membership.voter;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.ClusterView;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.MemberMessage.VoteRejection;
import io.rulemaker.membership.MemberMessage.VoteRequest;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.Invariant;
import io.rulemaker.membership.core.LocalActions;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.election.CampaignRules;
import io.rulemaker.membership.election.Candidacy;
import io.rulemaker.membership.election.Election;
import io.rulemaker.membership.election.ElectionTimer;
import io.rulemaker.membership.election.StalledLeaderDetector;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.voter.MemberState.Leader;
import io.rulemaker.membership.voter.MemberState.Unattached;
import io.rulemaker.membership.voter.MemberState.Voted;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reacts to views, timers and election messages with the transitions of {@link QuorumState}. */
final class Role {
  /** How long an isolated member waits before it applies no-quorum-policy, in leases. */
  private static final int ISOLATION_TIMEOUT_LEASES = 2;

  private static final String ELECTION_FAILED = "the re-election did not succeed";

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private final LocalActions localActions;
  private final QuorumState state;
  private final PendingCommands commands;
  private final VoteRequestHandler votes;
  private final LeaderMessageHandler leaderMessages;
  private final Leadership.Factory leaderships;
  private final Candidacy candidacy;
  private final CampaignRules campaignRules;
  private final ElectionTimer electionTimer;
  private final StalledLeaderDetector stalledLeader;
  private final Recovery recovery;
  private boolean stopped;

  Role(
      LocalNode self,
      Outbox out,
      Disk disk,
      MemberView view,
      Quorum quorum,
      WitnessVote witness,
      StatusReplica replica,
      LocalActions localActions,
      LocalPolicies localPolicies,
      QuorumState state,
      PendingCommands commands,
      VoteRequestHandler votes,
      LeaderMessageHandler leaderMessages,
      Leadership.Factory leaderships) {
    this.self = self;
    this.out = out;
    this.disk = disk;
    this.view = view;
    this.quorum = quorum;
    this.localActions = localActions;
    this.state = state;
    this.commands = commands;
    this.votes = votes;
    this.leaderMessages = leaderMessages;
    this.leaderships = leaderships;
    this.candidacy = new Candidacy(self, out, disk, view, quorum, witness, replica);
    this.campaignRules = new CampaignRules(self, disk, view, quorum);
    this.electionTimer = new ElectionTimer(self, disk, view, quorum, localPolicies);
    this.stalledLeader = new StalledLeaderDetector(self, disk, view, quorum);
    this.recovery = new Recovery(self, out, disk, view, quorum, witness, this::seekLeader);
  }

  Recovery recovery() {
    return recovery;
  }

  /** Returns whether this member has shut down, and takes no further steps. */
  boolean isStopped() {
    return stopped;
  }

  void ifLeading(Consumer<Leadership> work) {
    if (state.leadership() != null) {
      work.accept(state.leadership());
    }
  }

  /** Checks that the leader's lease is still valid, as follower or as leader. */
  void beginStep() {
    if (state.follower() != null && self.nowMs() > state.follower().untilMs()) {
      handleLeaderLoss();
    }
    ifLeading(leader -> leader.term().checkLease());
  }

  /** Checks the invariants, and lets a departing leader exit once its resources have stopped. */
  void finishStep() {
    Leadership leader = state.leadership();
    Invariant.check(
        state.follower() == null || state.follower().term() == disk.promised(),
        "a follower is in the term of its last vote");
    Invariant.check(
        leader == null
            || leader.term().number() == disk.promised()
            || leader.term().guard().isLeaseInDoubt(),
        "a leader that has voted in a later term does nothing");
    if (leader != null && leader.isHandingOver()) {
      stop(true, "its resources have stopped");
    }
  }

  /**
   * Steps down after a failed step. The leader's state may be inconsistent, so it is discarded; the
   * next leader starts from the followers' copy of the status.
   */
  void handleFailedStep(MemberInput input) {
    abandonElection();
    try {
      resign("an internal error occurred");
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      out.failed(self.instance(), input, e);
      state.endLeadership();
      commands.leaderLost();
    }
    out.timer(Timers.ELECTION, 2 * self.leaseMs());
  }

  void handleView(ClusterView next) {
    List<String> members = view.members();
    List<String> executors = view.executors();
    view.update(next.members());
    boolean isolationChanged = view.isIsolated() != next.cutOff();
    if (!isolationChanged
        && view.members().equals(members)
        && !view.executors().equals(executors)) {
      List<String> added = new ArrayList<>(view.executors());
      added.removeAll(executors);
      view.sendHello(added); // they may not have the newest member list
      ifLeading(Leadership::handleExecutorViewChange);
      return;
    }
    campaignRules.allowRegrouping();
    if (isolationChanged) {
      view.setIsolated(next.cutOff());
      abandonElection();
      resign(view.isIsolated() ? "this node is isolated" : "this node is no longer isolated");
    }
    view.broadcastHello();
    if (state.follower() != null && !next.members().contains(state.follower().leader())) {
      handleLeaderLoss();
    }
    ifLeading(Leadership::handleViewChange);
    candidacy.handleViewChange();
    updateElection(Election::handleViewChange);
    recovery.announce();
    seekLeader();
  }

  void handleTimer(String name) {
    Leadership leader = state.leadership();
    switch (name) {
      case Timers.LEASE -> {} // every step checks the lease
      case Timers.ELECTION -> handleElectionTimer();
      case Timers.VOTE_REQUEST -> handleRoundTimeout();
      case Timers.RECOVERY -> recovery.announce();
      case Timers.CONFIRM_LEASE -> {
        if (leader != null && leader.handleLeaseTimeout()) {
          resign("no quorum responded within the lease");
        }
      }
      case Timers.LEAVE_REQUEST -> {
        if (leaderMessages.isDeparting() || (leader != null && leader.isReadyToLeave())) {
          stop(true, "its resources have stopped, but no leader confirmed the shutdown");
        }
      }
      case Timers.ESCALATION ->
          stop(false, "its resources did not stop within shutdown-escalation");
      default -> ifLeading(leadership -> leadership.handleTimer(name));
    }
  }

  private void handleElectionTimer() {
    if (state.current().votedFor() != null && disk.promised() > disk.durable().promised()) {
      out.timer(Timers.ELECTION, self.leaseMs()); // its vote is still being persisted
    } else if (state.follower() == null) {
      if (state.current() instanceof Voted) {
        state.transitionTo(new Unattached());
      }
      campaign();
    }
  }

  /** Starts an election when it is this member's turn, if it is unattached. */
  void seekLeader() {
    if (state.current() instanceof Unattached) {
      long delayMs =
          view.isIsolated() ? ISOLATION_TIMEOUT_LEASES * self.leaseMs() : electionTimer.delayMs();
      if (delayMs == 0) {
        campaign();
      } else {
        out.timer(Timers.ELECTION, delayMs);
      }
    }
  }

  /** Starts an election in a new term. A leader suspends its other work. */
  private void campaign() {
    electionTimer.restart();
    if (state.election() != null || state.follower() != null || !campaignRules.mayCampaign()) {
      return;
    }
    List<String> incumbents = List.of();
    if (state.leadership() != null) {
      Term term = state.leadership().term();
      incumbents = term.hasConfirmedQuorum() ? term.followers().names() : List.of();
      term.guard().freeze();
    }
    Election election = candidacy.begin(incumbents);
    state.beginElection(election);
    disk.vote(
        election.term(),
        problem -> {
          candidacy.recordPersistTime(election);
          if (state.election() == election) {
            conclude(candidacy.handleVotePersisted(election, problem));
          }
        });
  }

  private void handleRoundTimeout() {
    Election election = state.election();
    if (election != null && election.requested()) {
      conclude(candidacy.handleTimeout(election));
    } else if (election != null) {
      resign(ELECTION_FAILED); // the followers of a leader with a slow disk may elect another one
    }
  }

  /** Applies an update to the election, if there is one, and concludes it if possible. */
  private void updateElection(Consumer<Election> update) {
    if (state.election() != null) {
      update.accept(state.election());
      conclude(candidacy.evaluate(state.election()));
    }
  }

  private void conclude(Candidacy.Outcome outcome) {
    if (outcome instanceof Candidacy.Outcome.Retry retry) {
      resign(ELECTION_FAILED);
      abandonElection();
      out.timer(Timers.ELECTION, retry.delayMs());
    } else if (outcome instanceof Candidacy.Outcome.Lead) {
      lead(state.election());
    }
  }

  private void lead(Election won) {
    candidacy.reset();
    cancelElectionTimers();
    List<String> asked = view.members();
    quorum.adopt(won.newestDocument());
    // The newest member list may add members that were not asked, or remove voters.
    boolean valid =
        asked.containsAll(view.members()) && view.members().containsAll(won.votes().keySet());
    if (!valid || quorum.wasSelfRemoved()) {
      state.endElection();
      if (!stopIfRemoved()) {
        campaign();
      }
      return;
    }
    ifLeading(leader -> endLeadership("the leader was re-elected in a new term"));
    electionTimer.recordLeaderFound();
    Leadership leader = leaderships.create(won, this::campaign);
    state.transitionTo(new Leader(leader));
    leader.begin();
    if (leader.term().quorate()) {
      campaignRules.allowRegrouping();
    }
  }

  /** Abandons the election, if there is one; late responses are ignored. */
  private void abandonElection() {
    state.endElection();
    cancelElectionTimers();
  }

  private void cancelElectionTimers() {
    out.cancel(Timers.VOTE_REQUEST);
    out.cancel(Timers.ELECTION);
  }

  void handleVoteRequest(String candidate, VoteRequest request) {
    if (votes.rejectIfForbidden(candidate, request)) {
      return;
    }
    resign("voted for " + candidate);
    abandonElection();
    electionTimer.restart();
    state.transitionTo(votes.stateAfterVoting(candidate));
    leaderMessages.cancelDeparture();
    commands.leaderLost();
    out.timer(Timers.ELECTION, 2 * self.leaseMs());
    recovery.handleVoteRequest(request);
    votes.grant(candidate, request);
  }

  void handleVote(String voter, VoteResponse vote) {
    Leadership leader = state.leadership();
    if (state.election() != null) {
      updateElection(election -> election.handle(voter, vote));
    } else if (leader != null && view.members().contains(voter)) {
      if (campaignRules.tryRegroup(leader.term(), voter, vote)) {
        campaign();
      } else {
        leader.admit(voter, vote);
      }
    }
  }

  void handleVoteRejection(String voter, VoteRejection rejection) {
    Leadership leader = state.leadership();
    if (state.election() != null) {
      updateElection(election -> election.handle(voter, rejection));
    } else if (leader != null
        && rejection.term() == leader.term().number()
        && rejection.votedTerm() > rejection.term()
        && rejection.leader() == null // it has voted in a higher term that has no leader
        && campaignRules.tryInterruptWaits(leader.term(), leader.fencings().watchdogTargets())) {
      campaign();
    }
  }

  void handleWitnessResponse() {
    if (state.election() != null) {
      conclude(candidacy.evaluate(state.election()));
    } else {
      ifLeading(leader -> leader.partition().handleWitnessResponse());
    }
  }

  void handleHeartbeat(String sender, Heartbeat heartbeat) {
    votes.recordHeartbeat(sender, heartbeat);
    if (state.leadership() != null) {
      if (state.leadership().term().isOutrankedBy(heartbeat)) {
        // Otherwise both would keep winning in turn, each with an earlier vote request.
        abandonElection();
        resign(sender + " is a leader with higher precedence");
      }
    } else if (hasVotedFor(sender, heartbeat.term())) {
      if (heartbeat.followers().contains(self.name())) {
        follow(sender, heartbeat);
      } else if (state.follower() != null) {
        state.transitionTo(new Voted(sender, null)); // the leader will request the vote again
        view.broadcastHello(); // prompts a candidate that this member rejected to retry
        out.timer(Timers.ELECTION, 2 * self.leaseMs());
        commands.leaderLost();
      }
    }
  }

  void handleResignation(String sender, MemberMessage.Resign resignation) {
    if (state.follower() != null && hasVotedFor(sender, resignation.term())) {
      handleLeaderLoss();
    }
  }

  private boolean hasVotedFor(String member, long term) {
    return member.equals(state.current().votedFor()) && term == disk.promised();
  }

  private void follow(String leader, Heartbeat heartbeat) {
    if (state.follower() == null) {
      electionTimer.recordLeaderFound();
      candidacy.reset();
      cancelElectionTimers();
      if (self.isLeaving()) {
        Command shutdown = new Command.Happen(new Event.ShutdownRequested(self.name()));
        out.send(leader, new MemberMessage.ForwardRequest(-1, shutdown));
      }
    }
    state.transitionTo(leaderMessages.handleHeartbeat(leader, heartbeat));
    if (heartbeat.quorate()) {
      campaignRules.allowRegrouping();
    }
    if (stalledLeader.shouldCampaign(leader, heartbeat) && !leaderMessages.isDeparting()) {
      handleLeaderLoss();
      campaign();
    }
  }

  private void handleLeaderLoss() {
    votes.recordLeaderLoss();
    electionTimer.lost(state.follower().leader());
    state.transitionTo(new Unattached());
    view.broadcastHello(); // prompts a candidate that this member rejected to retry
    out.cancel(Timers.LEASE);
    commands.leaderLost();
    if (leaderMessages.isDeparting()) {
      stop(true, "its resources have stopped, and its leader was lost");
    } else {
      seekLeader();
    }
  }

  /** Steps down if this member is the leader, and notifies its followers. */
  void resign(String reason) {
    if (state.leadership() != null) {
      state.leadership().announceResignation(reason);
      out.note("Stepped down as leader: " + reason);
      endLeadership(reason);
      out.timer(Timers.ELECTION, 2 * self.leaseMs());
    }
  }

  private void endLeadership(String reason) {
    state.leadership().end(reason);
    state.endLeadership();
    commands.leaderLost();
  }

  /** Shuts down if this node was removed from the cluster; returns whether it was. */
  boolean stopIfRemoved() {
    if (quorum.wasSelfRemoved()) {
      stop(localActions.runsNothing(), "it was removed from the cluster");
    }
    return quorum.wasSelfRemoved();
  }

  /**
   * Shuts down this member.
   *
   * @param clean whether no resources are running on this node
   */
  void stop(boolean clean, String reason) {
    if (state.leadership() != null) {
      state.leadership().announceResignation(reason);
      endLeadership(reason);
    }
    stopped = true;
    out.add(new MemberOutput.Leave(clean, reason));
  }
}

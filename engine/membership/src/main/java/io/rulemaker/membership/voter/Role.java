package io.rulemaker.membership.voter;

import static java.util.Objects.requireNonNull;

import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.FetchRequest;
import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.MemberMessage.VoteRequest;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.ClientRequests;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.Handover;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.ObsoleteFencings;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.ReconnectGrace;
import io.rulemaker.membership.election.Candidacy;
import io.rulemaker.membership.election.StalledLeaderDetector;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.voter.MemberState.Unattached;
import io.rulemaker.membership.voter.MemberState.Voted;

/**
 * Performs the {@link QuorumState} transitions that timers, heartbeats and vote requests trigger.
 */
final class Role {

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private final ReconnectGrace grace;
  private final Handover handover;
  private final QuorumState state;
  private final ClientRequests requests;
  private final VoteRequestHandler votes;
  private final LeaderMessageHandler leaderMessages;
  private final Candidacy candidacy;
  private final Campaigner campaigner;
  private final StepDown stepDown;
  private final StalledLeaderDetector stalledLeader;
  private final Recovery recovery;
  private final ObsoleteFencings obsoleteFencings;

  Role(
      MemberContext member,
      QuorumState state,
      LeaderMessageHandler leaderMessages,
      ElectionHandler elections,
      Recovery recovery) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
    this.grace = member.grace();
    this.handover = member.handover();
    this.state = state;
    this.requests = member.requests();
    this.votes = new VoteRequestHandler(member, state, elections.candidacy().timer());
    this.leaderMessages = leaderMessages;
    this.candidacy = elections.candidacy();
    this.campaigner = elections.campaigner();
    this.stepDown = elections.stepDown();
    this.stalledLeader = new StalledLeaderDetector(member);
    this.recovery = recovery;
    this.obsoleteFencings = member.localActions().obsoleteFencings();
  }

  /**
   * Checks the deadlines at the start of each step. A follower abandons a leader that hangs, and a
   * leader whose lease has expired defers its work.
   */
  void beginStep() {
    if (state.follower() != null && self.nowMs() > state.follower().untilMs()) {
      grace.recordHang(state.follower().leader());
      handleLeaderLoss();
    }
    state.ifLeading(leader -> leader.term().checkLease());
  }

  /**
   * Lets this member exit once it is fenced, and a leader once it has finished leaving. A leader
   * that must be fenced resigns.
   */
  void finishStep() {
    Leadership leader = state.leadership();
    if (leader == null) {
      handover.end();
    }
    if (view.isSelfFenced() && !stepDown.isStopped()) {
      stepDown.stop(MemberOutput.Leave.FENCED);
    } else if (leader != null && leader.isHandingOver()) {
      stepDown.stopGracefully(leader.isLeaveCommitted(), "");
    } else if (handover.isDue(self.nowMs())) {
      handover.end();
      campaigner.abandonElection();
      stepDown.resign("this node must be fenced");
    } else if (leader != null || state.follower() != null) {
      handover.pollRequest(self.nowMs()).ifPresent(this::submitAgain);
    }
    withdrawObsoleteFencings();
  }

  /** A follower does this for each heartbeat, and a member that has voted waits for the first. */
  private void withdrawObsoleteFencings() {
    Leadership leader = state.leadership();
    if (leader != null) {
      obsoleteFencings.recordPartition(leader.term().followers()::has, leader.term().quorate());
    } else if (state.current().votedFor() == null) {
      obsoleteFencings.recordNoLeader();
    }
  }

  /** Passes a command that this member has accepted as leader to the next leader. */
  private void submitAgain(Command command) {
    state.ifLeading(leader -> leader.commands().handle(command, reply -> {}));
    if (state.follower() != null) {
      out.send(state.follower().leader(), new MemberMessage.ForwardRequest(-1, command));
    }
  }

  /**
   * Steps down after a failed step. The leader's state may be inconsistent, so it is discarded; the
   * next leader starts from the followers' copy of the status.
   */
  void handleFailedStep(MemberInput input) {
    campaigner.abandonElection();
    try {
      stepDown.resign("an internal error occurred");
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      out.failed(self.instance(), input, e);
      state.endLeadership();
      requests.handleLeaderLoss();
    }
    out.timer(Timers.ELECTION, 2 * self.leaseMs());
  }

  void handleTimer(String name) {
    Leadership leader = state.leadership();
    switch (name) {
      case Timers.LEADER_SILENT -> {} // That is checked at the start of every step.
      case Timers.ELECTION -> campaigner.handleElectionTimer();

      case Timers.RECOVERY -> recovery.announce();

      case Timers.CONFIRM_LEASE -> {
        if (leader != null && leader.handleLeaseTimeout()) {
          stepDown.resign("no quorum of members responded within the loss detection time");
        }
      }
      case Timers.LEAVE_REQUEST -> {
        if (leaderMessages.isDeparting() || (leader != null && leader.isReadyToLeave())) {
          stepDown.stopGracefully(false, ", but no leader confirmed the shutdown");
        }
      }
      case Timers.ESCALATION ->
          stepDown.stop(false, "the local resources did not stop within shutdown-escalation");
      default -> state.ifLeading(leadership -> leadership.handleTimer(name));
    }
  }

  void handleVoteRequest(String candidate, VoteRequest request) {
    if (votes.rejectIfForbidden(candidate, request)) {
      if (state.current() instanceof MemberState.Leader leader
          && request.term() > disk.promised()) {
        // The candidate may still be listed as a follower, and would soon lead a minority. If it
        // can receive, it rejects this request, and a re-election admits it.
        leader.leadership().term().heartbeats().requestVote(candidate);
      }
      return;
    }
    stepDown.resign("voted for " + candidate);
    campaigner.abandonElection();
    candidacy.timer().restart();
    state.transitionTo(votes.stateAfterVoting(candidate));
    leaderMessages.cancelDeparture();
    requests.handleLeaderLoss();
    if (request.term() > disk.promised()) {
      candidacy.timer().recordElection();
    }
    out.timer(Timers.ELECTION, candidacy.timer().voteTimeoutMs());
    recovery.handleVoteRequest(request);
    votes.grant(candidate, request);
  }

  void handleFetchRequest(String sender, FetchRequest request) {
    if (hasVotedFor(sender, request.term()) && disk.durable().promised() == request.term()) {
      votes.sendState(sender, request);
    }
  }

  void handleHeartbeat(String sender, Heartbeat heartbeat) {
    votes.recordHeartbeat(sender, heartbeat);
    if (state.leadership() != null) {
      if (state.leadership().yieldsTo(sender, heartbeat)) {
        // Abandon any election, or pending vote requests would make the two leaders keep deposing
        // each other.
        campaigner.abandonElection();
        stepDown.resign(sender + " is a leader with higher precedence");
      }
    } else if (hasVotedFor(sender, heartbeat.term())) {
      // The leader may still list an earlier instance, whose vote was lost with its disk.
      boolean voteStored = disk.durable().promised() == heartbeat.term();
      if (voteStored && heartbeat.followers().contains(self.name())) {
        follow(sender, heartbeat);
      } else if (state.follower() != null && heartbeat.sentMs() >= state.follower().sentMs()) {
        // An older heartbeat is a duplicate from before the admission.
        state.transitionTo(new Voted(sender, null)); // The leader will request the vote again.
        // The Hello prompts any candidate that this member rejected to retry.
        view.broadcastHello();
        out.timer(Timers.ELECTION, 2 * self.leaseMs());
        requests.handleLeaderLoss();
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
      candidacy.timer().recordLeaderFound();
      candidacy.reset();
      if (self.isLeaving()) {
        Command shutdown = new Command.SubmitEvent(new Event.ShutdownRequested(self.name()));
        out.send(leader, new MemberMessage.ForwardRequest(-1, shutdown));
      }
    }
    state.transitionTo(leaderMessages.handleHeartbeat(state.follower(), leader, heartbeat));
    grace.recordJoined(heartbeat.followers());
    // The first heartbeat of a term announces no quorum, because nobody has confirmed it yet.
    obsoleteFencings.recordPartition(
        heartbeat.followers()::contains,
        heartbeat.quorate() || quorum.isQuorum(heartbeat.followers()));
    if (heartbeat.quorate()) {
      candidacy.rules().allowRegrouping();
    }
    if (stalledLeader.shouldCampaign(leader, heartbeat) && !leaderMessages.isDeparting()) {
      handleLeaderLoss();
      campaigner.campaign();
    }
  }

  void handleLeaderLoss() {
    votes.recordLeaderLoss();
    candidacy.timer().recordLeaderLoss(requireNonNull(state.follower()).leader());
    state.transitionTo(new Unattached());
    view.broadcastHello(); // The Hello prompts any candidate that this member rejected to retry.
    out.cancel(Timers.LEADER_SILENT);
    requests.handleLeaderLoss();
    if (leaderMessages.isDeparting()) {
      stepDown.stopGracefully(false, ", and the leader was lost");
    } else {
      campaigner.seekLeader();
    }
  }
}

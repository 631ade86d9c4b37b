package io.rulemaker.membership.voter;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import io.rulemaker.membership.configuration.ExecutorAccess;
import io.rulemaker.membership.core.ClientRequests;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.Leadership;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Routes each message from another node to the responsible component of this member. */
record MessageHandler(
    LocalNode self,
    Outbox out,
    Disk disk,
    MemberView view,
    Quorum quorum,
    ClientRequests requests,
    QuorumState state,
    ClientHandler clients,
    LeaderMessageHandler leaderMessages,
    ElectionHandler elections,
    Recovery recovery,
    StepDown stepDown,
    Role role,
    SilentNodes silence) {
  /** Handles a message. Executors may send only the message types that are allowed for them. */
  void handle(String sender, Message message) {
    if (!view.isMember(sender)
        && !(view.executors().contains(sender) && MemberMessage.isAllowedFromExecutor(message))) {
      if (message instanceof MemberMessage.Heartbeat) {
        // The sender is not a known member. Exchange member lists, so that either this member
        // learns that the sender was added, or the sender learns that it was removed.
        view.sendHello(view.others());
        view.sendHello(List.of(sender));
      }
    } else if (rejectsFenced(sender, message)) {
      return;
    } else if (message instanceof MemberMessage.Hello hello) {
      handleHello(sender, hello);
    } else if (message instanceof MemberMessage.VoteRequest request) {
      view.observeTerm(request.term());
      // Ignore a candidate that is not in the view yet; it repeats the request once connected.
      if (view.members().contains(sender)) {
        role.handleVoteRequest(sender, request);
      }
    } else if (message instanceof MemberMessage.VoteResponse vote) {
      recordVoter(sender, vote);
      elections.handleVote(sender, vote);
    } else if (message instanceof MemberMessage.FetchRequest request) {
      role.handleFetchRequest(sender, request);
    } else if (message instanceof MemberMessage.FetchResponse fetched) {
      recordVoter(sender, fetched.vote());
      elections.handleVoterState(sender, fetched);
    } else if (message instanceof MemberMessage.SnapshotProbe probe) {
      out.send(sender, new MemberMessage.SnapshotProbeResponse(probe.term(), probe.number()));
    } else if (message instanceof MemberMessage.VotePending pending) {
      if (state.election() != null) {
        state.election().handle(sender, pending);
      }
    } else if (message instanceof MemberMessage.VoteRejection rejection) {
      view.observeTerm(rejection.votedTerm());
      elections.handleRejection(sender, rejection);
    } else if (message instanceof MemberMessage.Heartbeat heartbeat) {
      view.observeTerm(heartbeat.term());
      role.handleHeartbeat(sender, heartbeat);
    } else if (message instanceof MemberMessage.PoweredOff report) {
      silence.handleReport(sender, report.node());
    } else if (message instanceof MemberMessage.ExecutorHeartbeat) {
      return; // Only its arrival matters.
    } else if (message instanceof MemberMessage.Recovering announcement) {
      recovery.handleAnnouncement(sender, announcement);
    } else if (message instanceof MemberMessage.Readmit readmission) {
      recovery.handleReadmission(readmission);
    } else if (message instanceof MemberMessage.Resign resignation) {
      role.handleResignation(sender, resignation);
    } else if (message instanceof MemberMessage.FencedInstance fenced) {
      if (fenced.node().equals(self.name()) && fenced.instance().equals(self.instance())) {
        stepDown.stop(MemberOutput.Leave.FENCED);
      }
    } else if (message instanceof MemberMessage.ForwardResponse response) {
      requests.relay(response.id(), response.reply());
    } else if (state.leadership() != null) {
      handleAsLeader(state.leadership(), sender, message);
    } else if (message instanceof MemberMessage.RegisterExecutor registration) {
      // Either the member list of the executor is out of date, or its term exceeds the leader's.
      view.observeTerm(registration.term());
      view.sendHello(List.of(sender));
    } else {
      leaderMessages
          .handle(state.follower(), sender, message)
          .ifPresent(response -> stepDown.stopGracefully(response.committed(), ""));
    }
  }

  /**
   * Tells a sender to exit if its service instance has already been fenced. Returns true if the
   * message must be ignored. A node keeps running after storage fencing, so letting it rejoin would
   * unfence it and allow two nodes to write to the storage.
   */
  private boolean rejectsFenced(String sender, Message message) {
    String claimedInstance = instanceIn(message);
    String instance = claimedInstance == null ? view.instanceOf(sender) : claimedInstance;
    if (instance == null || !view.isFenced(sender, instance)) {
      return false;
    }
    out.send(sender, new MemberMessage.FencedInstance(disk.latest().promised(), sender, instance));
    // Drop the message only if it names the fenced instance itself. Otherwise it may come from a
    // new instance that is not in the view yet.
    return claimedInstance != null;
  }

  /** Returns the service instance that asks to join with a message; null for other messages. */
  private static @Nullable String instanceIn(Message message) {
    if (message instanceof MemberMessage.Hello hello) {
      return hello.instance();
    } else if (message instanceof MemberMessage.VoteResponse vote) {
      return vote.instance();
    } else if (message instanceof MemberMessage.FetchResponse fetched) {
      return fetched.vote().instance();
    }
    return message instanceof MemberMessage.RegisterExecutor executor ? executor.instance() : null;
  }

  private void handleAsLeader(Leadership leader, String sender, Message message) {
    if (message instanceof MemberMessage.ForwardRequest request
        && request.command() instanceof Command.Query
        && !view.isMember(sender)
        && leader.term().followers().has(sender)) {
      // Executors have no copy of the status, so the leader answers their queries.
      Supplier<Reply.State> captured = clients.captureState(Voting.NONE);
      out.add(
          new MemberOutput.BuildReply(
              () -> ExecutorAccess.readable(captured.get()),
              reply ->
                  new MemberOutput.Send(
                      sender, new MemberMessage.ForwardResponse(request.id(), reply))));
    } else {
      leader.messages().handle(sender, message);
    }
  }

  private void handleHello(String sender, MemberMessage.Hello hello) {
    view.handleHello(sender, hello);
    if (stepDown.stopIfRemoved()) {
      return;
    }
    if (state.election() != null) {
      state.election().handleHello(sender);
    } else {
      state.ifLeading(leader -> leader.term().heartbeats().invite(sender, hello.instance()));
    }
  }

  private void recordVoter(String sender, MemberMessage.VoteResponse vote) {
    view.recordInstance(sender, vote.instance());
    if (vote.term() == disk.promised()) {
      quorum.counter().setRecovering(sender, vote.recovering());
    }
  }
}

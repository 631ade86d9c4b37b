package io.rulemaker.membership.voter;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.status.StatusReplica;
import java.util.List;

/** Routes each message from another node to the responsible component of this member. */
record MessageHandler(
    LocalNode self,
    Outbox out,
    Disk disk,
    MemberView view,
    Quorum quorum,
    StatusReplica replica,
    QuorumState state,
    PendingCommands commands,
    LeaderMessageHandler leaderMessages,
    Role role) {
  /**
   * Handles a message. From a non-voting node, only the messages that executors may send are
   * accepted.
   */
  void handle(String sender, Message message) {
    if (!view.isMember(sender)
        && !(view.executors().contains(sender) && MemberMessage.isAllowedFromExecutor(message))) {
      if (message instanceof MemberMessage.Heartbeat) {
        // If the sender has become a member, another member will reply with the new list; if it was
        // removed, it learns that now.
        view.sendHello(view.others());
        view.sendHello(List.of(sender));
      }
    } else if (rejectsFenced(sender, message)) {
      return;
    } else if (message instanceof MemberMessage.Hello hello) {
      handleHello(sender, hello);
    } else if (message instanceof MemberMessage.VoteRequest request) {
      view.observeTerm(request.term());
      if (view.members().contains(sender)) { // otherwise it retries once they are connected
        role.handleVoteRequest(sender, request);
      }
    } else if (message instanceof MemberMessage.VoteResponse vote) {
      handleVote(sender, vote);
    } else if (message instanceof MemberMessage.VotePending pending) {
      if (state.election() != null) {
        state.election().handle(sender, pending);
      }
    } else if (message instanceof MemberMessage.VoteRejection rejection) {
      view.observeTerm(rejection.votedTerm());
      role.handleVoteRejection(sender, rejection);
    } else if (message instanceof MemberMessage.Heartbeat heartbeat) {
      view.observeTerm(heartbeat.term());
      role.handleHeartbeat(sender, heartbeat);
    } else if (message instanceof MemberMessage.Recovering announcement) {
      role.recovery().handleAnnouncement(sender, announcement);
    } else if (message instanceof MemberMessage.Readmit readmission) {
      role.recovery().handleReadmission(readmission);
    } else if (message instanceof MemberMessage.Resign resignation) {
      role.handleResignation(sender, resignation);
    } else if (message instanceof MemberMessage.FencedInstance fenced) {
      if (fenced.instance().equals(self.instance())) {
        role.stop(false, MemberOutput.Leave.FENCED);
      }
    } else if (message instanceof MemberMessage.ForwardResponse answer) {
      commands.handleResponse(answer);
    } else if (state.leadership() != null) {
      handleAsLeader(sender, message);
    } else if (message instanceof MemberMessage.RegisterExecutor) {
      view.sendHello(List.of(sender)); // the sender's member list is out of date
    } else if (leaderMessages.handle(state.follower(), sender, message)) {
      role.stop(true, "its resources have stopped");
    }
  }

  /**
   * Instructs an instance that a device has fenced to exit, and returns whether to ignore its
   * message. After storage fencing it is still running its resources: if it joined, it would be
   * unfenced, and two nodes would write to the storage.
   */
  private boolean rejectsFenced(String sender, Message message) {
    String named =
        message instanceof MemberMessage.Hello hello
            ? hello.instance()
            : message instanceof MemberMessage.VoteResponse vote ? vote.instance() : null;
    boolean leads =
        message instanceof MemberMessage.Heartbeat || message instanceof MemberMessage.VoteRequest;
    String instance = leads ? view.instanceOf(sender) : named;
    if (instance == null
        || replica.fencings().stream()
            .noneMatch(past -> past.target().equals(sender) && instance.equals(past.instance()))) {
      return false;
    }
    out.send(sender, new MemberMessage.FencedInstance(disk.latest().promised(), sender, instance));
    return named != null; // otherwise the sender may be a newer instance
  }

  private void handleAsLeader(String sender, Message message) {
    if (message instanceof MemberMessage.ForwardRequest request
        && request.command() instanceof Command.Query
        && state.leadership().hasExecutor(sender)) {
      // Executors have no copy of the status.
      out.send(sender, new MemberMessage.ForwardResponse(request.id(), commands.state(state)));
    } else {
      state.leadership().messages().handle(sender, message);
    }
  }

  private void handleHello(String sender, MemberMessage.Hello hello) {
    view.handleHello(sender, hello);
    if (role.stopIfRemoved()) {
      return;
    }
    if (state.election() != null) {
      state.election().handleHello(sender);
    } else {
      role.ifLeading(leader -> leader.term().heartbeats().invite(sender, hello.instance()));
    }
  }

  private void handleVote(String sender, MemberMessage.VoteResponse vote) {
    view.recordInstance(sender, vote.instance());
    if (vote.term() == disk.promised()) {
      quorum.counter().setRecovering(sender, vote.recovering());
    }
    role.handleVote(sender, vote);
  }
}

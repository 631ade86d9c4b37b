package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.port.Message;

/** Handles the messages that a leader receives from its followers and executors. */
public record FollowerMessageHandler(Core core, PendingCommands commands, Leadership leader) {
  /**
   * Handles a message, unless it is for another epoch or its sender is not a follower or executor.
   */
  public void take(String sender, Message message) {
    if (message instanceof MemberMessage.Alive alive) {
      if (alive.epoch() == leader.epoch()) {
        leader.alive(sender, alive);
      }
    } else if (message instanceof MemberMessage.Report report) {
      leader.reports().take(sender, report);
    } else if (message instanceof MemberMessage.Attend attendance) {
      if (attendance.epoch() > leader.epoch()) {
        isBound(attendance.epoch());
      } else {
        leader.executors().registerExecutor(sender, attendance);
      }
    } else if (message instanceof MemberMessage.Forward forward && leader.attending().has(sender)) {
      handleExecutorCommand(sender, forward);
    } else if (leader.term().followers().has(sender)) {
      handleFollowerMessage(sender, message);
    }
  }

  /** Starts a new election, because an executor has promised a higher epoch that has no leader. */
  private void isBound(long promised) {
    core.observeEpoch(promised);
    leader.partition().claimAgain().run();
  }

  private void handleFollowerMessage(String sender, Message message) {
    if (message instanceof MemberMessage.StoredBy stored) {
      if (stored.epoch() == leader.epoch()) {
        leader.replication().copies().storedBy(sender, stored.number(), stored.problem());
      }
    } else if (message instanceof MemberMessage.PoliciesChecked answer) {
      if (answer.epoch() == leader.epoch()) {
        leader.replication().agreement().answered(sender, answer);
      }
    } else if (message instanceof MemberMessage.Farewell word) {
      if (word.epoch() == leader.epoch()) {
        leader.registry().handleLeaveRequest(sender, word.instance());
      }
    } else if (message instanceof MemberMessage.Resync) {
      leader.admission().sendStatus(sender);
    } else if (message instanceof MemberMessage.Forward forward) {
      executeCommand(sender, forward);
    }
  }

  /**
   * Handles a command forwarded by an executor, including queries, since executors have no status.
   */
  private void handleExecutorCommand(String sender, MemberMessage.Forward forward) {
    if (forward.command() instanceof Command.Query) {
      Reply state = commands.state(leader, null);
      core.out.send(sender, new MemberMessage.Answered(forward.id(), state));
    } else {
      executeCommand(sender, forward);
    }
  }

  private void executeCommand(String sender, MemberMessage.Forward forward) {
    if (!commands.isNew(sender, forward)) {
      return;
    }
    new CommandHandler(core, leader)
        .handle(
            forward.command(),
            reply -> core.out.send(sender, new MemberMessage.Answered(forward.id(), reply)));
  }
}

package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.port.Message;

/** Handles the messages that a leader receives from its followers and executors. */
public record FromFollowers(Core core, Commands commands, Leadership leader) {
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
        leader.executors().attend(sender, attendance);
      }
    } else if (message instanceof MemberMessage.Forward forward && leader.attending().has(sender)) {
      ofExecutor(sender, forward);
    } else if (leader.term().followers().has(sender)) {
      ofFollower(sender, message);
    }
  }

  /** Starts a new election, because an executor has promised a higher epoch that has no leader. */
  private void isBound(long promised) {
    core.heardOf(promised);
    leader.partition().claimAgain().run();
  }

  private void ofFollower(String sender, Message message) {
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
        leader.registry().farewell(sender, word.instance());
      }
    } else if (message instanceof MemberMessage.Resync) {
      leader.admission().sendStatus(sender);
    } else if (message instanceof MemberMessage.Forward forward) {
      fulfil(sender, forward);
    }
  }

  /**
   * Handles a command forwarded by an executor, including queries, since executors have no status.
   */
  private void ofExecutor(String sender, MemberMessage.Forward forward) {
    if (forward.command() instanceof Command.Query) {
      Reply state = commands.state(leader, null);
      core.out.send(sender, new MemberMessage.Answered(forward.id(), state));
    } else {
      fulfil(sender, forward);
    }
  }

  private void fulfil(String sender, MemberMessage.Forward forward) {
    if (!commands.isNew(sender, forward)) {
      return;
    }
    new CommandHandler(core, leader)
        .handle(
            forward.command(),
            reply -> core.out.send(sender, new MemberMessage.Answered(forward.id(), reply)));
  }
}

package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.leader.FollowerMessageHandler;
import io.rulemaker.engine.member.leader.Leadership;
import io.rulemaker.engine.member.leader.PendingCommands;
import io.rulemaker.engine.port.Message;
import java.util.List;

/** Routes each message from another node to the responsible component of this member. */
record MessageHandler(Core core, PendingCommands commands, Role role) {
  /**
   * Handles a message. From a non-voting node, only the messages that executors may send are
   * accepted.
   */
  void take(String sender, Message message) {
    Leadership leading = role.leading();
    if (!core.votes(sender)
        && !(core.executors().contains(sender) && MemberMessage.isAllowedFromExecutor(message))) {
      if (message instanceof MemberMessage.Heartbeat) {
        // If the sender has become a member, another member will reply with the new list; if it was
        // removed, it learns that now.
        core.broadcastHello(core.others());
        core.broadcastHello(List.of(sender));
      }
    } else if (rejectsFenced(sender, message)) {
      return;
    } else if (message instanceof MemberMessage.Hello hello) {
      hello(sender, hello);
    } else if (message instanceof MemberMessage.Claim claim) {
      core.observeEpoch(claim.epoch());
      if (core.view()
          .contains(sender)) { // otherwise the candidate retries once they see each other
        role.claimed(sender, claim);
      }
    } else if (message instanceof MemberMessage.Grant grant) {
      granted(sender, grant);
    } else if (message instanceof MemberMessage.VotePending pending) {
      role.candidacy().take(sender, pending);
    } else if (message instanceof MemberMessage.Deny denial) {
      denied(sender, denial);
    } else if (message instanceof MemberMessage.Heartbeat beat) {
      heartbeat(sender, beat);
    } else if (message instanceof MemberMessage.Recovering announcement) {
      role.recovery().handleAnnouncement(sender, announcement);
    } else if (message instanceof MemberMessage.Readmit readmission) {
      role.recovery().handleReadmission(readmission);
    } else if (message instanceof MemberMessage.Resign resignation) {
      if (role.follower().following() != null
          && role.follower().isBoundTo(sender, resignation.epoch())) {
        role.handleLeaderLoss();
      }
    } else if (message instanceof MemberMessage.FencedInstance fenced) {
      if (fenced.instance().equals(core.settings.instance())) {
        role.leave(false, MemberOutput.Leave.FENCED);
      }
    } else if (message instanceof MemberMessage.Answered answer) {
      commands.answered(answer);
    } else if (leading != null) {
      new FollowerMessageHandler(core, commands, leading).take(sender, message);
    } else if (message instanceof MemberMessage.Attend) {
      core.broadcastHello(List.of(sender)); // the sender's member list is out of date
    } else if (role.follower().take(sender, message)) {
      role.leave(true, "its resources are gone");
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
            : message instanceof MemberMessage.Grant grant ? grant.instance() : null;
    boolean leads =
        message instanceof MemberMessage.Heartbeat || message instanceof MemberMessage.Claim;
    String instance = leads ? core.instances.get(sender) : named;
    if (instance == null
        || core.status.fencings().stream()
            .noneMatch(past -> past.target().equals(sender) && instance.equals(past.instance()))) {
      return false;
    }
    core.out.send(
        sender, new MemberMessage.FencedInstance(core.disk.wanted().promised(), sender, instance));
    return named != null; // otherwise the sender may be a newer instance
  }

  private void hello(String sender, MemberMessage.Hello hello) {
    core.instances.put(sender, hello.instance());
    core.observeEpoch(hello.promised());
    if (core.learn(hello)) {
      core.broadcastHello(List.of(sender));
    }
    if (role.shutDownIfRemoved()) {
      return;
    }
    if (role.candidacy().lasts()) {
      role.candidacy().sees(sender);
    } else {
      role.ifLeading(leader -> leader.partition().sees(sender, hello.instance()));
    }
  }

  private void granted(String sender, MemberMessage.Grant grant) {
    core.instances.put(sender, grant.instance());
    if (grant.epoch() == core.disk.promised()) {
      core.votes.setRecovering(sender, grant.recovering());
    }
    if (role.candidacy().lasts()) {
      role.candidacy().take(sender, grant);
    } else if (role.leading() != null && core.view().contains(sender)) {
      role.admit(sender, grant);
    }
  }

  private void denied(String sender, MemberMessage.Deny denial) {
    core.observeEpoch(denial.promised());
    Leadership leading = role.leading();
    if (role.candidacy().lasts()) {
      role.candidacy().take(sender, denial);
    } else if (leading != null
        && denial.epoch() == leading.epoch()
        && denial.promised() > leading.epoch()
        && denial.leader() == null) {
      // The sender has no leader and has promised a higher epoch that no member leads.
      role.campaignToAdmit();
    }
  }

  private void heartbeat(String sender, MemberMessage.Heartbeat beat) {
    core.observeEpoch(beat.epoch());
    role.observe(sender, beat);
    if (role.leading() != null) {
      if (role.leading().partition().shouldYieldTo(beat)) {
        // Otherwise both would keep winning in turn, each with an earlier vote request.
        role.candidacy().abandon();
        role.resign(sender + " leads more members");
      }
    } else if (role.follower().isBoundTo(sender, beat.epoch())) {
      if (beat.followers().contains(core.node())) {
        role.follow(sender, beat);
      } else {
        role.dropped();
      }
    }
  }
}

package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.control.QuorumCounter;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.election.FollowedLeader;
import io.rulemaker.engine.member.leader.Leadership;
import java.util.function.Consumer;

/**
 * Executes the operator's decision to continue from this member's configuration, even though it may
 * lack acknowledged changes. The CIB is persisted again in a much higher epoch, so that it
 * supersedes the lost history, which a witness or an absent member may still hold.
 */
record DisasterRecovery(Core core, Role role) {
  /** The number of epochs to skip: enough for a million elections since the backup. */
  private static final long SKIPPED_EPOCHS = 1L << 26;

  /**
   * Recovers the cluster unless that is unnecessary or cannot succeed, and replies to the client.
   */
  void run(Consumer<Reply> client) {
    Reply refusal = refusal();
    if (refusal != null) {
      client.accept(refusal);
      return;
    }
    role.resign("an operator requested disaster recovery");
    core.observeEpoch(core.highestEpoch() + SKIPPED_EPOCHS);
    long epoch = core.nextEpoch();
    core.observeEpoch(epoch);
    core.disk.promise(epoch, problem -> {});
    core.disk.keep(epoch, core.disk.durable().cib(), problem -> {});
    core.disk.endRecovery(problem -> client.accept(stored(epoch, problem)));
  }

  private Reply stored(long epoch, String problem) {
    if (problem != null) {
      return new Reply.Refused(
          Reply.Kind.INVALID,
          "Cannot persist the recovery: " + problem + ". Fix the data directory and try again.");
    }
    for (String member : core.others()) {
      MemberMessage.Recovering announcement = role.recovery().announcementOf(member);
      if (announcement != null) {
        core.out.send(
            member,
            new MemberMessage.Readmit(epoch, announcement.instance(), DocumentOrder.OLDEST));
      }
    }
    core.votes
        .recordAllMembersSeen(); // the operator has confirmed that the absent members are down
    role.seek();
    return new Reply.Done("Recovered from the configuration of " + core.node());
  }

  private Reply refusal() {
    Leadership leading = role.leading();
    FollowedLeader following = role.follower().following();
    if (leading != null ? leading.quorate() : following != null && following.quorate()) {
      return invalid("the cluster has quorum, and restored members catch up automatically.");
    }
    if (following != null) {
      return invalid("run the command on " + following.leader() + ", which leads this partition.");
    }
    if (role.follower().isBound() || role.candidacy().lasts() || core.disk.isBusy()) {
      return temporary("an election is in progress.");
    }
    if (!core.isMember() || core.cutOff() || !couldBeQuorate()) {
      return new Reply.Refused(
          Reply.Kind.NO_QUORUM,
          "Cannot recover: the connected members "
              + core.view()
              + " are too few for a quorum. Restore and start more members first.");
    }
    if (core.witness.isHeldByAnother()) {
      return temporary("another member holds the vote of the witness, so it may be running.");
    }
    return rejectIfNewerCibExists(leading);
  }

  /**
   * Returns a rejection unless this member is known to have the newest CIB of all connected
   * members.
   */
  private Reply rejectIfNewerCibExists(Leadership leading) {
    for (String member : core.others()) {
      if (leading != null && leading.term().followers().has(member)) {
        continue; // a leader's CIB is at least as new as those of its followers
      }
      MemberMessage.Recovering announcement = role.recovery().announcementOf(member);
      if (announcement == null) {
        return temporary("the configuration of " + member + " is not known yet.");
      }
      if (announcement.document().compareTo(DocumentOrder.of(core.disk.durable())) > 0) {
        return invalid("run the command on " + member + ", which has a newer configuration.");
      }
    }
    return null;
  }

  private boolean couldBeQuorate() {
    QuorumCounter afterwards = new QuorumCounter(core.policies, core.settings.quorum());
    afterwards.expect(core.votes.members(), core.votes.voters());
    afterwards.recordAllMembersSeen();
    return afterwards.enough(core.witness.withKnownWitness(core.view()));
  }

  private static Reply invalid(String why) {
    return new Reply.Refused(Reply.Kind.INVALID, "Cannot recover: " + why);
  }

  private static Reply temporary(String why) {
    return new Reply.Refused(Reply.Kind.NO_LEADER, "Cannot recover now: " + why + " Try again.");
  }
}

package io.rulemaker.membership.voter;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.leader.Leadership;
import io.rulemaker.membership.voter.MemberState.Follower;
import io.rulemaker.membership.voter.MemberState.Voted;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes the operator's decision to continue from this member's configuration, even though that
 * configuration may lack acknowledged changes. The CIB is persisted again in a much higher term, so
 * that it supersedes any newer version that the witness or an absent member may still hold.
 */
record DisasterRecovery(
    LocalNode self,
    Outbox out,
    Disk disk,
    MemberView view,
    Quorum quorum,
    WitnessVote witness,
    QuorumState state,
    Recovery recovery,
    Campaigner campaigner,
    StepDown stepDown) {
  /** The number of terms to skip: enough for a million elections since the backup. */
  private static final long SKIPPED_TERMS = 1L << 26;

  /** Recovers the cluster if that is necessary and possible, and replies to the client. */
  void run(Consumer<Reply> client) {
    Reply refusal = refusal();
    if (refusal != null) {
      client.accept(refusal);
      return;
    }
    Element cib = newestDocument().requireCib().copy();
    stepDown.resign("an operator requested disaster recovery");
    view.observeTerm(view.highestTerm() + SKIPPED_TERMS);
    long term = quorum.nextTerm();
    disk.promise(term, problem -> {});
    NodeRecords nodes = NodeRecords.of(cib);
    // A node that was down may have rejoined in a lost version.
    nodes.with(nodes.names(NodeRecord.State.DOWN), NodeRecord::forgotten).writeTo(cib);
    disk.store(term, cib, problem -> {});
    disk.endRecovery(problem -> client.accept(complete(term, problem)));
  }

  /** A leader may have failed to store the configuration that it has adopted from a follower. */
  private MemberDocument newestDocument() {
    Leadership leading = state.leadership();
    return leading != null
            && ConfigurationVersion.of(leading.document()).compareTo(disk.version()) > 0
        ? leading.document()
        : disk.durable();
  }

  private Reply complete(long term, @Nullable String problem) {
    if (problem != null) {
      String reason = "Cannot persist the recovery: %s. Fix the data directory and try again.";
      return Reply.invalid(reason.formatted(problem));
    }
    for (String member : view.others()) {
      MemberMessage.Recovering announcement = recovery.announcementOf(member);
      if (announcement != null) {
        out.send(
            member,
            new MemberMessage.Readmit(term, announcement.instance(), ConfigurationVersion.OLDEST));
      }
    }
    // Do not wait for the absent members: by requesting recovery, the operator has confirmed that
    // they are down.
    quorum.counter().recordAllMembersSeen();
    campaigner.seekLeader();
    return new Reply.Done("Recovered from the configuration of " + self.name());
  }

  private @Nullable Reply refusal() {
    Follower following = state.follower();
    if (state.isQuorate()) {
      return invalid("the cluster has quorum, and restored members catch up automatically.");
    }
    if (following != null) {
      return invalid("run the command on " + following.leader() + ", which leads this partition.");
    }
    if (state.current() instanceof Voted || state.election() != null || disk.isBusy()) {
      return temporary("an election is in progress.");
    }
    if (!quorum.includesSelf()
        || view.isIsolated()
        || !quorum.isQuorumWithoutWaitForAll(witness.withKnownWitness(view.members()))) {
      return new Reply.Refused(
          Reply.Kind.NO_QUORUM,
          "Cannot recover: the connected members "
              + view.members()
              + " are too few for a quorum. Restore and start more members first.");
    }
    if (witness.isHeldByAnother()) {
      return temporary("another member holds the vote of the witness, so it may be running.");
    }
    return rejectIfNewerCibExists(state.leadership());
  }

  /** Returns a rejection unless this member has the newest CIB of all connected members. */
  private @Nullable Reply rejectIfNewerCibExists(@Nullable Leadership leading) {
    for (String member : view.others()) {
      if (leading != null && leading.term().followers().has(member)) {
        continue; // A leader's CIB is at least as new as those of its followers.
      }
      MemberMessage.Recovering announcement = recovery.announcementOf(member);
      if (announcement == null) {
        return temporary("the configuration of " + member + " is not known yet.");
      }
      if (announcement.version().compareTo(disk.version()) > 0) {
        return invalid("run the command on " + member + ", which has a newer configuration.");
      }
    }
    return null;
  }

  private static Reply invalid(String reason) {
    return Reply.invalid("Cannot recover: " + reason);
  }

  private static Reply temporary(String reason) {
    return new Reply.Refused(Reply.Kind.NO_LEADER, "Cannot recover now: " + reason + " Try again.");
  }
}

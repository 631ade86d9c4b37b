package io.rulemaker.membership.voter;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ClusterMetadata;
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
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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

  /**
   * Recovers the cluster if that is necessary and possible, and replies to the client.
   *
   * @param lost the members that lose their votes at once, and are then removed as usual
   */
  void run(List<String> lost, Consumer<Reply> client) {
    Reply refusal = refusal(lost);
    if (refusal != null) {
      client.accept(refusal);
      return;
    }
    Element cib = newestDocument().requireCib().copy();
    stepDown.resign("an operator requested disaster recovery");
    view.observeTerm(view.highestTerm() + SKIPPED_TERMS);
    long term = quorum.nextTerm();
    disk.promise(term, problem -> {});
    ClusterMetadata metadata = quorum.metadataOf(cib);
    NodeRecords nodes = metadata.nodes();
    // A node that was down may have rejoined in a lost version.
    metadata =
        metadata.with(
            nodes
                .with(nodes.names(NodeRecord.State.DOWN), NodeRecord::forgotten)
                .with(lost, NodeRecord::confirmedDown));
    if (!lost.isEmpty()) {
      Members members = metadata.members();
      for (String member : lost) {
        members = members.withMemberRemoving(member);
      }
      metadata = metadata.with(members, votersWithout(lost, metadata));
    }
    metadata.writeTo(cib);
    disk.store(term, cib, problem -> {});
    disk.endRecovery(problem -> client.accept(complete(term, problem)));
  }

  /** The witness may be lost too. Otherwise it gets its vote again if that is needed. */
  private Voters votersWithout(List<String> lost, ClusterMetadata metadata) {
    Voters before = metadata.voters();
    Set<String> staying = new TreeSet<>(metadata.members().names());
    staying.removeAll(lost);
    Set<String> voters = before.memberNames();
    voters.addAll(view.members());
    voters.retainAll(staying);
    QuorumOptions options = before.options().limitedTo(staying);
    return Voters.of(
        voters,
        options.provisional() || options.votesOf(voters) == 0 ? QuorumOptions.DEFAULT : options);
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
    quorum.adopt(disk.durable());
    quorum.counter().recordAllMembersSeen();
    campaigner.seekLeader();
    return new Reply.Done("Recovered from the configuration of " + self.name());
  }

  private @Nullable Reply refusal(List<String> lost) {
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
    ClusterMetadata metadata = quorum.metadataOf(newestDocument().requireCib());
    Set<String> members = metadata.members().names();
    for (String member : lost) {
      if (!members.contains(member)) {
        return invalid("'" + member + "' is not one of the members " + members + ".");
      } else if (view.members().contains(member)) {
        return invalid("'" + member + "' is connected, so it is not lost.");
      }
    }
    Voters voters = lost.isEmpty() ? quorum.voters() : votersWithout(lost, metadata);
    if (!quorum.includesSelf()
        || view.isIsolated()
        || !quorum.isQuorumWithoutWaitForAll(witness.withKnownWitness(view.members()), voters)) {
      return new Reply.Refused(
          Reply.Kind.NO_QUORUM,
          "Cannot recover: the connected members "
              + view.members()
              + " are too few for a quorum. Restore and start more members first, or specify those that are permanently lost with --lost.");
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

package io.rulemaker.membership.leader;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.StatusScope;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.JoinElections;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.replication.MemberChanges;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.status.UndeliveredActions;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates the state reported by a joining node and determines how much of it the leader adopts.
 *
 * @param assumesNodesDown whether the leader assumes that a node is down only because of {@code
 *     startup-fencing=false}
 */
record JoinEvaluation(
    Disk disk,
    Quorum quorum,
    StatusReplica replica,
    JoinElections elections,
    Term term,
    CommittedCib committed,
    FencingCoordinator fencings,
    Replication replication,
    MemberChanges memberChanges,
    boolean assumesNodesDown) {
  /**
   * Returns whether a voter may become a follower. One whose removal is almost complete would be
   * lost and fenced. One that a watchdog or a device is about to reset votes again after each
   * heartbeat, and is admitted later.
   */
  boolean isAdmissible(String node, VoteResponse vote) {
    return vote.term() == term.number()
        && term.isActive()
        && !memberChanges.isRemovalFinal(node)
        && !term.followers().has(node, vote.instance())
        && (term.followers().has(node) || !fencings.isQuarantined(node))
        && !(term.quorate() && fencings.rebootedTargets().awaitsOtherFencing(node))
        && !fencings
            .rebootedTargets()
            .isDeviceActing(node, vote.instance(), term.followers().has(node), term.quorate());
  }

  /** Records a vote for this leader, whether or not the voter is admissible. */
  void recordVote(String node, VoteResponse vote) {
    if (vote.term() == term.number()) {
      fencings.rebootedTargets().recordJoinRequest(node, vote.instance());
    }
  }

  /**
   * Returns whether admitting the node requires a new election, because the node has newer state
   * than the leader. Newer state is a newer configuration, a ticket grant that was assumed to have
   * expired, or a more recently confirmed status of an absent node. A leader with quorum ignores
   * the status of the nodes that it is fencing, and holds only one election for each status.
   */
  boolean needsNewTerm(String node, FetchResponse state) {
    VoteResponse vote = state.vote();
    if (vote.version().compareTo(committed.version()) > 0
        && vote.version().writtenIn() != term.number()) {
      return true; // The leader's first commit ends this.
    }
    return hasNewerStatus(node, state) && (!term.quorate() || elections.request(node, vote));
  }

  private boolean hasNewerStatus(String node, FetchResponse state) {
    VoteResponse vote = state.vote();
    if (replication.holdsExpiredGrants(vote.instance())) {
      return true;
    }
    if (assumesNodesDown && vote.statusTerm() > 0) {
      return vote.statusTerm() != term.number();
    }
    if (state.status() == null || vote.statusTerm() == term.number()) {
      return false;
    }
    for (NodeSnapshot copy : state.status().nodes()) {
      boolean absent = !copy.name().equals(node) && !term.followers().has(copy.name());
      boolean irrelevant =
          term.quorate()
              && (fencings.targets().contains(copy.name())
                  || Takeover.isIrrelevant(quorum, disk.cib(), state.status(), copy.name()));
      // An executor's status is verified when it registers.
      if (absent && !irrelevant && !copy.membership().isExecutor() && isMoreReliable(copy)) {
        return true;
      }
    }
    return false;
  }

  private boolean isMoreReliable(NodeSnapshot copy) {
    StatusReplica.NodeEntry known = replica.node(copy.name());
    return known == null || NodeSnapshot.BY_CONFIRMATION.compare(copy, known.copy()) > 0;
  }

  /** Returns the part of a voter's status that a leader needs to admit it in the vote's term. */
  static StatusScope requiredStatus(VoteResponse vote) {
    boolean known = vote.statusTerm() == 0 || vote.statusTerm() == vote.term();
    return known ? StatusScope.NONE : StatusScope.OWN_HISTORIES;
  }

  /** Returns the node's {@code node_state} with its history, or null if it must be probed. */
  @Nullable Element history(String node, FetchResponse state) {
    long statusTerm = state.vote().statusTerm();
    // If the node is rejoining in the same term, this leader still has its history.
    Optional<NodeSnapshot> known =
        statusTerm == term.number()
            ? replica.unlessDown(node)
            : Optional.ofNullable(statusTerm == 0 ? null : state.status())
                .flatMap(it -> it.node(node));
    return known
        .map(copy -> UndeliveredActions.without(copy, state.pendingActions(), state.reports()))
        .orElse(null);
  }
}

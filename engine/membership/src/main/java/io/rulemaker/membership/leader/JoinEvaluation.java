package io.rulemaker.membership.leader;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.StatusScope;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.status.UndeliveredActions;
import java.util.List;

/**
 * Evaluates the state reported by a joining node and determines how much of it the leader adopts.
 *
 * @param version the version of the leader's configuration
 * @param assumesNodesDown whether the leader assumes that a node is down only because of {@code
 *     startup-fencing=false}
 */
record JoinEvaluation(
    Disk disk,
    Quorum quorum,
    StatusReplica replica,
    Term term,
    ConfigurationVersion version,
    boolean assumesNodesDown,
    String node,
    FetchResponse state) {
  /**
   * Returns whether admitting the node requires a new election, because the node has newer state
   * than the leader. Newer state is either a newer configuration, or a more recently confirmed
   * status of an absent node.
   *
   * @param beingFenced the nodes whose status a leader with quorum ignores, because they are being
   *     fenced
   */
  boolean needsNewTerm(List<String> beingFenced) {
    VoteResponse vote = state.vote();
    if (vote.version().compareTo(version) > 0 && vote.version().writtenIn() != term.number()) {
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
              && (beingFenced.contains(copy.name())
                  || Takeover.isIrrelevant(
                      quorum, disk.durable().cib(), state.status(), copy.name()));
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

  /** Returns whether the status is missing, because the request did not ask for it. */
  boolean lacksStatus() {
    return state.status() == null && requiredStatus(state.vote()) != StatusScope.NONE;
  }

  /** Returns the node's {@code node_state} with its history, or null if it must be probed. */
  Element history() {
    VoteResponse vote = state.vote();
    if (vote.statusTerm() == 0) {
      return null;
    }
    if (vote.statusTerm() == term.number()) {
      // The node is rejoining in the same term, so this leader still has its history.
      return replica.unlessDown(node).map(this::delivered).orElse(null);
    }
    List<NodeSnapshot> copies = state.status() == null ? List.of() : state.status().nodes();
    return copies.stream()
        .filter(copy -> node.equals(copy.name()))
        .findFirst()
        .map(this::delivered)
        .orElse(null);
  }

  private Element delivered(NodeSnapshot copy) {
    return UndeliveredActions.without(
        copy, UndeliveredActions.known(state.pendingActions(), state.reports()));
  }
}

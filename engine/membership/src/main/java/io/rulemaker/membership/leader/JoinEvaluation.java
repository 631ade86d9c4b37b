package io.rulemaker.membership.leader;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.election.Takeover;
import io.rulemaker.membership.lease.Term;
import io.rulemaker.membership.status.StatusReplica;
import io.rulemaker.membership.status.UndeliveredActions;
import io.rulemaker.scheduler.config.ExecutorNodes;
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
    VoteResponse vote) {
  /**
   * Returns whether admitting the node requires a new election, because the node has newer state
   * than the leader. Newer state is either a newer configuration, or a more recently confirmed
   * status of an absent node.
   *
   * @param beingFenced the nodes whose status a leader with quorum ignores, because they are being
   *     fenced
   */
  boolean needsNewTerm(List<String> beingFenced) {
    if (vote.version().compareTo(version) > 0 && vote.version().writtenIn() != term.number()) {
      return true;
    }
    if (assumesNodesDown && vote.statusTerm() > 0) {
      return vote.statusTerm() != term.number();
    }
    if (vote.status() == null || vote.statusTerm() == term.number()) {
      return false;
    }
    for (NodeSnapshot copy : vote.status().nodes()) {
      boolean absent = !copy.name().equals(node) && !term.followers().has(copy.name());
      boolean irrelevant =
          term.quorate()
              && (beingFenced.contains(copy.name())
                  || Takeover.isIrrelevant(
                      quorum, disk.durable().cib(), vote.status(), copy.name()));
      // An executor's status is verified when it registers.
      if (absent && !irrelevant && !ExecutorNodes.isExecutor(copy.head()) && isMoreReliable(copy)) {
        return true;
      }
    }
    return false;
  }

  private boolean isMoreReliable(NodeSnapshot copy) {
    StatusReplica.NodeEntry known = replica.node(copy.name());
    return known == null || NodeSnapshot.BY_CONFIRMATION.compare(copy, known.copy()) > 0;
  }

  /**
   * Returns whether the vote omits the node's status although the leader needs it. This happens if
   * the vote answers an earlier vote request.
   */
  boolean lacksStatus() {
    return vote.statusTerm() > 0 && vote.statusTerm() != term.number() && vote.status() == null;
  }

  /** Returns the node's {@code node_state} with its history, or null if it must be probed. */
  Element history() {
    if (vote.statusTerm() == 0) {
      return null;
    }
    if (vote.statusTerm() == term.number()) {
      // The node is rejoining in the same term, so this leader still has its history.
      return replica.unlessDown(node).map(this::delivered).orElse(null);
    }
    List<NodeSnapshot> copies = vote.status() == null ? List.of() : vote.status().nodes();
    return copies.stream()
        .filter(copy -> node.equals(copy.name()))
        .findFirst()
        .map(this::delivered)
        .orElse(null);
  }

  private Element delivered(NodeSnapshot copy) {
    return UndeliveredActions.without(
        copy, UndeliveredActions.known(vote.pendingActions(), vote.reports()));
  }
}

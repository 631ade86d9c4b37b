package io.rulemaker.membership.leader;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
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
 * @param assumesNodesDown whether the leader assumes that a node no member has seen is down
 */
record JoinEvaluation(
    LocalNode self,
    Disk disk,
    Quorum quorum,
    StatusReplica replica,
    Term term,
    ConfigurationVersion version,
    boolean assumesNodesDown,
    String node,
    VoteResponse vote) {
  /**
   * Whether the node knows what the leader should have begun with: a newer configuration, or a
   * surer status of a node that does not follow and is not being fenced anyway.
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
      if (absent && !irrelevant && moreReliableCopy(copy, replica.node(copy.name()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean moreReliableCopy(NodeSnapshot copy, StatusReplica.NodeEntry known) {
    if (known == null || copy.confirmedTerm() != known.confirmedTerm()) {
      return known == null || copy.confirmedTerm() > known.confirmedTerm();
    }
    return copy.confirmedNumber() > known.confirmedNumber();
  }

  /**
   * Returns whether the node's status is missing because its {@code VoteResponse} responded to an
   * earlier vote request.
   */
  boolean lacksStatus() {
    return vote.statusTerm() > 0 && vote.statusTerm() != term.number() && vote.status() == null;
  }

  /** Returns the event that reports the joined node and its status to the controller. */
  MembershipChanged membership(boolean quorate) {
    Element history = history();
    return new MembershipChanged(
        self.name(),
        List.of(node),
        List.of(),
        List.of(),
        quorate,
        history == null ? List.of() : List.of(history));
  }

  private Element history() {
    if (vote.statusTerm() == 0) {
      return null;
    }
    if (vote.statusTerm() == term.number()) {
      // It followed this leader before, so its status is known unless it has since been considered
      // down.
      StatusReplica.NodeEntry known = replica.node(node);
      boolean lost = known != null && "member".equals(known.head().get("expected"));
      return lost ? delivered(known.copy()) : null;
    }
    if (vote.status() != null) {
      for (NodeSnapshot copy : vote.status().nodes()) {
        if (node.equals(copy.name())) {
          return delivered(copy);
        }
      }
    }
    return null;
  }

  private Element delivered(NodeSnapshot copy) {
    return UndeliveredActions.without(
        copy, UndeliveredActions.known(vote.pendingActions(), vote.reports()));
  }
}

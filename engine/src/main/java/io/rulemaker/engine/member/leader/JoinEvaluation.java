package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event.MembershipChanged;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage.Grant;
import io.rulemaker.engine.member.MemberMessage.NodeCopy;
import io.rulemaker.engine.member.core.Disk;
import io.rulemaker.engine.member.core.LocalNode;
import io.rulemaker.engine.member.core.Quorum;
import io.rulemaker.engine.member.election.Takeover;
import io.rulemaker.engine.member.lease.Term;
import io.rulemaker.engine.member.status.StatusReplica;
import io.rulemaker.engine.member.status.UndeliveredActions;
import java.util.List;

/**
 * Evaluates the state reported by a joining node and determines how much of it the leader adopts.
 *
 * @param order the version of the leader's configuration
 * @param assumes whether the leader assumes that a node no member has seen is down
 */
record JoinEvaluation(
    LocalNode self,
    Disk disk,
    Quorum quorum,
    StatusReplica replica,
    Term term,
    DocumentOrder order,
    boolean assumes,
    String node,
    Grant grant) {
  /**
   * Whether the node knows what the leader should have begun with: a newer configuration, or a
   * surer status of a node that does not follow and is not being fenced anyway.
   */
  boolean needsNewEpoch(List<String> beingFenced) {
    if (grant.document().compareTo(order) > 0 && grant.document().writtenIn() != term.epoch()) {
      return true;
    }
    if (assumes && grant.statusEpoch() > 0) {
      return grant.statusEpoch() != term.epoch();
    }
    if (grant.status() == null || grant.statusEpoch() == term.epoch()) {
      return false;
    }
    for (NodeCopy copy : grant.status().nodes()) {
      boolean absent = !copy.name().equals(node) && !term.followers().has(copy.name());
      boolean irrelevant =
          term.quorate()
              && (beingFenced.contains(copy.name())
                  || Takeover.isIrrelevant(
                      quorum, disk.durable().cib(), grant.status(), copy.name()));
      if (absent && !irrelevant && moreReliableCopy(copy, replica.node(copy.name()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean moreReliableCopy(NodeCopy copy, StatusReplica.NodeEntry known) {
    if (known == null || copy.stampEpoch() != known.stampEpoch()) {
      return known == null || copy.stampEpoch() > known.stampEpoch();
    }
    return copy.stampNumber() > known.stampNumber();
  }

  /**
   * Returns whether the node's status is missing because its {@code Grant} responded to an earlier
   * vote request.
   */
  boolean lacksStatus() {
    return grant.statusEpoch() > 0 && grant.statusEpoch() != term.epoch() && grant.status() == null;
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
    if (grant.statusEpoch() == 0) {
      return null;
    }
    if (grant.statusEpoch() == term.epoch()) {
      // It followed this leader before, so its status is known unless it has since been considered
      // down.
      StatusReplica.NodeEntry known = replica.node(node);
      boolean lost = known != null && "member".equals(known.head().get("expected"));
      return lost ? delivered(known.copy()) : null;
    }
    if (grant.status() != null) {
      for (NodeCopy copy : grant.status().nodes()) {
        if (node.equals(copy.name())) {
          return delivered(copy);
        }
      }
    }
    return null;
  }

  private Element delivered(NodeCopy copy) {
    return UndeliveredActions.without(
        copy, UndeliveredActions.known(grant.underWay(), grant.reports()));
  }
}

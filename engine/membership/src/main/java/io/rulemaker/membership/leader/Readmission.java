package io.rulemaker.membership.leader;

import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.Term;

/**
 * Restores the votes of followers whose disks were empty or restored from a backup.
 *
 * <p>Such a follower may have lost a change that it helped to commit. The leader's CIB contains
 * every committed change once a quorum of the other members has persisted that CIB in this term. A
 * follower that has persisted this CIB may therefore vote again.
 */
record Readmission(
    Outbox out,
    Quorum quorum,
    Term term,
    CommittedCib committed,
    Replication replication,
    Partition partition) {
  /** Records whether a follower is recovering, and readmits it once that is safe. */
  void handleResponse(String node, MemberMessage.HeartbeatResponse response) {
    if (!response.instance().equals(term.followers().instance(node))) {
      return;
    }
    quorum.counter().setRecovering(node, response.recovering());
    if (!response.recovering()) {
      partition.handleVoteRestored();
    } else if (isDocumentComplete() && term.hasQuorumRespondedSinceJoin(node)) {
      out.send(
          node, new MemberMessage.Readmit(term.number(), response.instance(), committed.version()));
    }
  }

  private boolean isDocumentComplete() {
    return term.hasConfirmedQuorum() && replication.idle() && committed.isWrittenIn(term);
  }
}

package io.rulemaker.membership.leader;

import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.leader.control.PolicySelector;
import io.rulemaker.membership.leader.registry.WatchdogPromises;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.CommittedCib;
import io.rulemaker.membership.lease.LeaderWork;
import io.rulemaker.membership.lease.Term;

/** Handles what followers report in their heartbeat responses. */
record HeartbeatResponseHandler(
    Outbox out,
    Quorum quorum,
    Term term,
    CommittedCib committed,
    WatchdogPromises promises,
    PolicySelector policies,
    Replication replication,
    ControlLoop loop,
    Partition partition) {

  void handle(String sender, MemberMessage.HeartbeatResponse response) {
    boolean wasSoleWriter = replication.isSoleWriter();
    term.followers().recordResponse(sender, response);
    if (!wasSoleWriter && replication.isSoleWriter()) {
      term.whenLeaseValid(LeaderWork.Update.REPLICATION);
    }
    readmitIfSafe(sender, response);
    if (term.resumeIfConfirmed()) {
      loop.catchUp();
    }

    policies.usableBy(sender, response.policyProblem());
    if (promises.recordResponse(sender, response)) {
      term.whenLeaseValid(LeaderWork.Update.WATCHDOGS);
    }
  }

  /**
   * Restores the votes of followers whose disks were empty or restored from a backup.
   *
   * <p>Such a follower may have lost a change that it helped to commit. The leader's CIB contains
   * every committed change once a quorum of the other members has persisted that CIB in this term.
   * A follower that has persisted this CIB may therefore vote again.
   */
  private void readmitIfSafe(String node, MemberMessage.HeartbeatResponse response) {
    if (!term.followers().has(node, response.instance())) {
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

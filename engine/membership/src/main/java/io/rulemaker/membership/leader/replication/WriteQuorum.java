package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.Term;
import java.util.Collection;
import java.util.Set;

/** Determines whether the leader may write, and which members must persist a CIB to commit it. */
record WriteQuorum(
    Quorum quorum,
    WitnessVote witness,
    Term term,
    LeaderController control,
    NodeRegistry registry) {
  /**
   * Returns whether no other leader can currently write. Normally, another leader with quorum would
   * need one of this leader's followers. With {@code two_node}, the peer may have quorum alone
   * while it is unreachable, so the peer must be a follower or be down. Otherwise this leader's
   * changes could overwrite changes that the peer acknowledged.
   */
  boolean isSoleWriter() {
    return !quorum.counter().usesTwoNodeQuorum()
        || (registry.othersAreDown() && registry.votersSurvivedFencing());
  }

  /**
   * Returns whether a client's change may start. With {@code two_node} and no fencing, a member can
   * never confirm that its peer is down: during a partition each member changes its own copy, and
   * the copy of the later leader wins.
   */
  boolean mayWrite() {
    return isSoleWriter() || !control.fences();
  }

  /**
   * Returns whether enough members have persisted a CIB that every future quorum includes one of
   * them. With {@code two_node}, all followers must have persisted it.
   */
  boolean isStored(Element cib, Set<String> storedBy) {
    boolean byAll = storedBy.containsAll(term.followers().names());
    if (quorum.counter().usesTwoNodeQuorum()) {
      return byAll && mayWrite();
    }
    if (isQuorum(storedBy, quorum.votersOf(cib))) {
      return true;
    }
    // The witness stores only the version and refuses its vote to members with an older CIB, so all
    // followers must store the CIB first.
    return byAll
        && isQuorum(term.votesOf(storedBy), quorum.votersOf(cib))
        && witness.hasStoredVersion(cib, term.number());
  }

  private boolean isQuorum(Collection<String> votes, Voters after) {
    return quorum.isQuorum(votes) && quorum.counter().enough(votes, after);
  }

  /** Returns whether the followers form a quorum of the voters defined in a CIB. */
  boolean isPossible(Element cib) {
    return quorum.counter().enough(term.votesOf(term.followers().names()), quorum.votersOf(cib));
  }

  /** Returns whether a change can be committed although some followers cannot persist it. */
  boolean isPossibleWithout(Set<String> failing) {
    return !quorum.counter().usesTwoNodeQuorum()
        && quorum.isQuorum(
            term.followers().names().stream().filter(node -> !failing.contains(node)).toList());
  }
}

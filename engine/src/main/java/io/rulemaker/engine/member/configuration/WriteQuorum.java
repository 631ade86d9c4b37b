package io.rulemaker.engine.member.configuration;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Voters;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.lease.Followers;
import io.rulemaker.engine.port.MemberDocument;
import java.util.Collection;
import java.util.Set;

/**
 * Determines which members must persist a leader's CIB before it is committed, and whether the
 * leader may write now.
 */
record WriteQuorum(WritingLeader leader, Core core, long epoch, Followers followers) {
  /**
   * Returns whether no other leader can currently write. Normally, another leader with quorum would
   * need one of this leader's followers. With {@code two_node}, the peer may have quorum alone
   * while it is unreachable, so it must be a follower or be down; otherwise this leader's changes
   * could overwrite changes that the peer acknowledged.
   */
  boolean isSoleWriter() {
    return !core.votes.usesTwoNodeQuorum() || leader.othersAreDown();
  }

  /**
   * Returns whether a client's change may start. With {@code two_node} and no fencing, a member can
   * never confirm that its peer is down: during a partition each changes its own copy, and the copy
   * of the later leader wins.
   */
  boolean mayWrite() {
    return isSoleWriter() || !leader.fences();
  }

  /**
   * Returns whether a CIB persisted by these members cannot be lost, because every future quorum
   * includes one of them. With {@code two_node}, all followers must have persisted it.
   */
  boolean isStored(Element cib, Set<String> storedBy) {
    boolean byAll = storedBy.containsAll(followers.names());
    if (core.votes.usesTwoNodeQuorum()) {
      return byAll && mayWrite();
    }
    if (isQuorum(storedBy, core.voters(cib))) {
      return true;
    }
    // The witness stores only the version, and then refuses its vote to members that lack it, so
    // all followers must have the CIB first.
    return byAll
        && isQuorum(votesOf(storedBy), core.voters(cib))
        && core.witness.keeps(DocumentOrder.of(new MemberDocument(0, epoch, cib)), epoch);
  }

  private boolean isQuorum(Collection<String> votes, Voters after) {
    return core.enough(votes) && core.votes.enough(votes, after);
  }

  /** Returns whether the followers form a quorum of the voters defined in a CIB. */
  boolean isPossible(Element cib) {
    return core.votes.enough(votesOf(followers.names()), core.voters(cib));
  }

  /** Returns whether a change can be committed although some followers cannot persist it. */
  boolean isPossibleWithout(Set<String> failing) {
    return !core.votes.usesTwoNodeQuorum()
        && core.enough(followers.names().stream().filter(node -> !failing.contains(node)).toList());
  }

  /** Returns the given members, plus the witness if this leader holds its vote. */
  private Set<String> votesOf(Collection<String> members) {
    return core.witness.with(members, epoch);
  }
}

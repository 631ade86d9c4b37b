package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.lease.Term;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Determines whether the leader may write, and which members must persist a CIB to commit it. */
record WriteQuorum(
    Quorum quorum,
    WitnessVote witness,
    Term term,
    LeaderController control,
    NodeRegistry registry) {

  /**
   * Returns whether a client's change may start. With {@code two_node} and no fencing, a member can
   * never confirm that its peer is down: during a partition each member changes its own copy, and
   * the copy of the later leader wins.
   */
  boolean mayWrite() {
    return registry.isSoleWriter() || !control.fences();
  }

  /**
   * Returns whether enough members have persisted a CIB that every future quorum includes one of
   * them. With {@code two_node}, all followers must have it. One that cannot write keeps it in
   * memory: its next vote stores it, and after a restart it has no quorum without its peer.
   */
  boolean isStored(Element cib, Set<String> storedBy, Set<String> unwritable) {
    boolean byAll =
        term.followers().names().stream()
            .allMatch(node -> storedBy.contains(node) || unwritable.contains(node));
    if (quorum.counter().usesTwoNodeQuorum()) {
      return byAll && mayWrite() && storedBy.stream().anyMatch(quorum.counter()::canAttest);
    }
    Predicate<Set<String>> suffices =
        votes ->
            isQuorum(votes, quorum.votersOf(cib))
                || (byAll && !unwritable.isEmpty() && isInEveryQuorum(votes));
    // The witness stores only the version and refuses its vote to members with an older CIB, so all
    // followers that can write must store the CIB first.
    return suffices.test(storedBy)
        || (byAll
            && !storedBy.isEmpty()
            && suffices.test(term.votesOf(storedBy))
            && witness.hasStoredVersion(cib, term.number()));
  }

  private boolean isInEveryQuorum(Collection<String> members) {
    Set<String> others = new HashSet<>(quorum.voters().members());
    others.removeAll(members);
    QuorumOptions options = quorum.voters().options();
    return quorum.voters().before() == null
        && (!options.provisional() || options.countsMajority()) // Others may count differently.
        && !quorum.isQuorumWithoutWaitForAll(others);
  }

  private boolean isQuorum(Collection<String> votes, Voters after) {
    return quorum.isQuorum(votes) && quorum.counter().enough(votes, after);
  }

  /** Returns whether a change can be committed although some followers cannot persist it. */
  boolean isPossibleWithout(Set<String> failing, boolean mayOmitDisks) {
    List<String> writable =
        term.followers().names().stream().filter(node -> !failing.contains(node)).toList();
    return mayOmitDisks
        ? quorum.isQuorum(term.votesOf(writable)) || isInEveryQuorum(term.votesOf(writable))
        : !quorum.counter().usesTwoNodeQuorum() && quorum.isQuorum(writable);
  }
}

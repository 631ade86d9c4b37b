package io.rulemaker.membership.leader.replication;

import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Determines which members must persist a CIB to commit it.
 *
 * @param followers the members that follow the leader, including itself
 * @param witness the name of the witness if the leader holds its vote; otherwise empty
 * @param isolated whether the leader cannot reach the message brokers, and so counts no votes
 * @param mayWrite whether the leader may write at all; see {@link Replication#mayWrite}
 */
record WriteQuorum(
    QuorumCounter counter,
    Collection<String> followers,
    Set<String> witness,
    boolean isolated,
    boolean mayWrite) {

  /** Whether every future quorum will know a CIB. */
  enum Storage {
    SUFFICIENT,
    /** It suffices once the witness has stored the version. */
    NEEDS_WITNESS,
    INSUFFICIENT
  }

  /**
   * With {@code two_node}, all followers must have the CIB. One that cannot write keeps it in
   * memory: its next vote stores it, and after a restart it has no quorum without its peer.
   *
   * @param after the voters that the CIB names
   */
  Storage assess(Voters after, Set<String> storedBy, Set<String> unwritable) {
    boolean byAll =
        followers.stream().allMatch(node -> storedBy.contains(node) || unwritable.contains(node));
    if (counter.usesTwoNodeQuorum()) {
      return byAll && mayWrite && storedBy.stream().anyMatch(counter::canAttest)
          ? Storage.SUFFICIENT
          : Storage.INSUFFICIENT;
    }
    boolean omitsDisks = byAll && !unwritable.isEmpty();
    if (suffices(storedBy, after, omitsDisks)) {
      return Storage.SUFFICIENT;
    }
    // The witness stores only the version and refuses its vote to members with an older CIB, so all
    // followers that can write must store the CIB first.
    return byAll && !storedBy.isEmpty() && suffices(withWitness(storedBy), after, omitsDisks)
        ? Storage.NEEDS_WITNESS
        : Storage.INSUFFICIENT;
  }

  /** Returns whether a change can be committed although some followers cannot persist it. */
  boolean isPossibleWithout(Set<String> failing, boolean mayOmitDisks) {
    List<String> writable = followers.stream().filter(node -> !failing.contains(node)).toList();
    return mayOmitDisks
        ? isQuorum(withWitness(writable)) || isInEveryQuorum(withWitness(writable))
        : !counter.usesTwoNodeQuorum() && isQuorum(writable);
  }

  private boolean suffices(Set<String> votes, Voters after, boolean omitsDisks) {
    return (isQuorum(votes) && counter.enough(votes, after))
        || (omitsDisks && isInEveryQuorum(votes));
  }

  private boolean isQuorum(Collection<String> votes) {
    return !isolated && counter.enough(votes);
  }

  private boolean isInEveryQuorum(Collection<String> members) {
    Voters voters = counter.voters();
    Set<String> others = new HashSet<>(voters.members());
    others.removeAll(members);
    QuorumOptions options = voters.options();
    return voters.before() == null
        && (!options.provisional() || options.countsMajority()) // Others may count differently.
        && !counter.enoughWithoutWaitForAll(others, voters);
  }

  private Set<String> withWitness(Collection<String> members) {
    Set<String> votes = new HashSet<>(members);
    votes.addAll(witness);
    return votes;
  }
}

package io.rulemaker.membership.leader.registry;

import io.rulemaker.controller.QuorumCounter;
import java.util.Collection;
import java.util.function.Predicate;

/**
 * What a leader knows about the other members, which tells whether one of them can lead too.
 *
 * @param followers the members that follow the leader, including itself
 * @param responded the followers that have responded since a member was last confirmed down
 * @param isDown whether a member is known to be down
 */
public record Peers(
    QuorumCounter counter,
    String leader,
    Collection<String> followers,
    Collection<String> responded,
    Predicate<String> isDown) {

  /** Returns whether all members that are not followers are known to be down. */
  public boolean othersAreDown() {
    return counter.established().stream().filter(it -> !followers.contains(it)).allMatch(isDown);
  }

  /**
   * Returns whether no other leader can have quorum. With {@code two_node}, the peer must follow or
   * be down, and the voters may have fenced each other. A voter that leads has survived that race.
   * A leader without a vote needs a response from its voter.
   */
  public boolean isSoleWriter() {
    return !counter.usesTwoNodeQuorum()
        || (othersAreDown()
            && (counter.canAttest(leader)
                || followers.stream().filter(counter::canAttest).allMatch(responded::contains)));
  }
}

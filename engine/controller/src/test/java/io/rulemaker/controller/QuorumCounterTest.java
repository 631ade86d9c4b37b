package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.QuorumCounter.Settings;
import io.rulemaker.rules.PolicySet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests quorum calculation (L-33). */
class QuorumCounterTest {
  private static final Set<String> FOUR = Set.of("a", "b", "c", "d");

  private static QuorumCounter counter(Settings settings) {
    return new QuorumCounter(PolicySet.builtIn(), settings);
  }

  @Test
  void requiresMajority() {
    QuorumCounter votes =
        counter(
            new Settings(
                FOUR,
                /* twoNode= */ false,
                /* waitForAll= */ false,
                /* autoTieBreaker= */ false,
                null));
    assertTrue(count(votes, List.of("a", "b", "c")));
    assertFalse(count(votes, List.of("a", "b")));
    assertFalse(count(votes, List.of("a", "b", "stranger")));
  }

  @Test
  void grantsQuorumToSingleMemberOfTwoNodeClusterOnceBothWereSeen() {
    QuorumCounter votes =
        counter(
            new Settings(
                Set.of("a", "b"),
                /* twoNode= */ true,
                /* waitForAll= */ false,
                /* autoTieBreaker= */ false,
                null));
    assertFalse(count(votes, List.of("a")), "one member has no quorum after a cold start");
    assertTrue(count(votes, List.of("a", "b")));
    assertTrue(count(votes, List.of("b")));
  }

  @Test
  void waitForAllIgnoresMembersThatHaveLostTheirVote() {
    QuorumCounter votes =
        counter(
            new Settings(
                FOUR,
                /* twoNode= */ false,
                /* waitForAll= */ true,
                /* autoTieBreaker= */ false,
                null));
    votes.expect(votes.members(), Voters.of(Set.of("a", "b", "c"), votes.voters().options()));

    assertFalse(count(votes, List.of("a", "b")));
    assertTrue(count(votes, List.of("a", "b", "c")));
    assertTrue(count(votes, List.of("a", "b")), "all voters have been seen together");
  }

  @Test
  void newMemberBecomesVoterOnlyAfterItHasCaughtUp() {
    QuorumCounter votes = counter(Settings.majorityOf(FOUR));
    votes.expect(votes.members(), Voters.of(Set.of("a", "b", "c"), votes.voters().options()));
    votes.setRecovering("c", true);
    votes.setRecovering("d", true);
    assertEquals(Set.of("a", "b", "c"), votes.wanted(FOUR, List.of(), 0));

    votes.setRecovering("d", false);
    assertEquals(FOUR, votes.wanted(FOUR, List.of(), 0));
  }

  @Test
  void grantsQuorumToHalfThatIncludesTieBreaker() {
    QuorumCounter votes =
        counter(
            new Settings(
                FOUR,
                /* twoNode= */ false,
                /* waitForAll= */ false,
                /* autoTieBreaker= */ true,
                null));
    assertTrue(count(votes, List.of("a", "d")));
    assertFalse(count(votes, List.of("c", "d")));
    QuorumCounter named =
        counter(
            new Settings(
                FOUR,
                /* twoNode= */ false,
                /* waitForAll= */ false,
                /* autoTieBreaker= */ true,
                "c"));
    assertTrue(count(named, List.of("c", "d")));
  }

  private static boolean count(QuorumCounter counter, List<String> present) {
    counter.recordPresence(present);
    return counter.enough(present);
  }
}

package io.rulemaker.rules.control;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.control.LowerExpectedVotes.Whose;
import io.rulemaker.rules.control.VotesNeeded.Rule;
import org.junit.jupiter.api.Test;

/** Tests quorum thresholds and the lowering of expected votes (specification L-33). */
class VotesPolicyTest extends PolicyTest {
  VotesPolicyTest() {
    super(Phase.CONTROL);
  }

  @Test
  void requiresMajorityByDefault() {
    given(new Partition(false, false, false, false)).derives(new VotesNeeded(Rule.MAJORITY));
  }

  @Test
  void acceptsOneOfTwoVotesInTwoNodeMode() {
    given(new Partition(true, false, true, false)).derives(new VotesNeeded(Rule.ONE_OF_TWO));
  }

  @Test
  void requiresBothNodesForFirstQuorumInTwoNodeMode() {
    given(new Partition(true, false, false, false)).derives(new VotesNeeded(Rule.ALL_FIRST));
  }

  @Test
  void requiresAllMembersForFirstQuorumWithWaitForAll() {
    given(new Partition(false, true, false, true)).derives(new VotesNeeded(Rule.ALL_FIRST));
    given(new Partition(false, true, true, false)).derives(new VotesNeeded(Rule.MAJORITY));
  }

  @Test
  void acceptsHalfOfVotesWithTieBreaker() {
    given(new Partition(false, false, false, true))
        .derives(new VotesNeeded(Rule.HALF_WITH_TIE_BREAKER));
  }

  @Test
  void lowersExpectedVotesWithLastManStandingOnceStable() {
    given(new ExpectedVotes(true, false, false, true, 4, 3, 3))
        .derives(new LowerExpectedVotes(Whose.ABSENT));
    given(new ExpectedVotes(true, false, false, false, 4, 3, 3))
        .derivesNo(LowerExpectedVotes.class);
    given(new ExpectedVotes(true, false, false, true, 3, 3, 3)).derivesNo(LowerExpectedVotes.class);
    given(new ExpectedVotes(false, false, false, true, 4, 3, 3))
        .derivesNo(LowerExpectedVotes.class);
  }

  @Test
  void requiresTieBreakerToLowerExpectedVotesToOne() {
    given(new ExpectedVotes(true, false, false, true, 2, 1, 1)).derivesNo(LowerExpectedVotes.class);
    given(new ExpectedVotes(true, false, true, true, 2, 1, 1))
        .derives(new LowerExpectedVotes(Whose.ABSENT));
  }

  @Test
  void lowersExpectedVotesOnGracefulLeaveWithAllowDownscale() {
    given(new ExpectedVotes(false, true, false, false, 3, 3, 2))
        .derives(new LowerExpectedVotes(Whose.LEAVING));
    given(new ExpectedVotes(false, false, false, false, 3, 3, 2))
        .derivesNo(LowerExpectedVotes.class);
    given(new ExpectedVotes(false, true, false, false, 3, 3, 3))
        .derivesNo(LowerExpectedVotes.class);
  }

  @Test
  void keepsExpectedVotesWhenLastMemberLeaves() {
    given(new ExpectedVotes(false, true, false, false, 1, 1, 0))
        .derivesNo(LowerExpectedVotes.class);
  }
}

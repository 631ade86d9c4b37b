package io.rulemaker.rules.control;

import static io.rulemaker.rules.FactBuilder.fact;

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
    given(fact(Partition.class).build()).derives(new VotesNeeded(Rule.MAJORITY));
  }

  @Test
  void acceptsOneOfTwoVotesInTwoNodeMode() {
    given(fact(Partition.class).with(Partition::twoNode, Partition::sawAll))
        .derives(new VotesNeeded(Rule.ONE_OF_TWO));
  }

  @Test
  void requiresBothNodesForFirstQuorumInTwoNodeMode() {
    given(fact(Partition.class).with(Partition::twoNode)).derives(new VotesNeeded(Rule.ALL_FIRST));
  }

  @Test
  void requiresAllMembersForFirstQuorumWithWaitForAll() {
    given(fact(Partition.class).with(Partition::waitForAll, Partition::tieBreaker))
        .derives(new VotesNeeded(Rule.ALL_FIRST));
    given(fact(Partition.class).with(Partition::waitForAll, Partition::sawAll))
        .derives(new VotesNeeded(Rule.MAJORITY));
  }

  @Test
  void acceptsHalfOfVotesWithTieBreaker() {
    given(fact(Partition.class).with(Partition::tieBreaker))
        .derives(new VotesNeeded(Rule.HALF_WITH_TIE_BREAKER));
  }

  @Test
  void lowersExpectedVotesWithLastManStandingOnceStable() {
    given(
            fact(ExpectedVotes.class, 4, 3, 3)
                .with(ExpectedVotes::lastManStanding, ExpectedVotes::stable))
        .derives(new LowerExpectedVotes(Whose.ABSENT));
    given(fact(ExpectedVotes.class, 4, 3, 3).with(ExpectedVotes::lastManStanding))
        .derivesNo(LowerExpectedVotes.class);
    given(
            fact(ExpectedVotes.class, 3, 3, 3)
                .with(ExpectedVotes::lastManStanding, ExpectedVotes::stable))
        .derivesNo(LowerExpectedVotes.class);
    given(fact(ExpectedVotes.class, 4, 3, 3).with(ExpectedVotes::stable))
        .derivesNo(LowerExpectedVotes.class);
  }

  @Test
  void requiresTieBreakerToLowerExpectedVotesToOne() {
    given(
            fact(ExpectedVotes.class, 2, 1, 1)
                .with(ExpectedVotes::lastManStanding, ExpectedVotes::stable))
        .derivesNo(LowerExpectedVotes.class);
    given(
            fact(ExpectedVotes.class, 2, 1, 1)
                .with(
                    ExpectedVotes::lastManStanding,
                    ExpectedVotes::autoTieBreaker,
                    ExpectedVotes::stable))
        .derives(new LowerExpectedVotes(Whose.ABSENT));
  }

  @Test
  void lowersExpectedVotesOnGracefulLeaveWithAllowDownscale() {
    given(fact(ExpectedVotes.class, 3, 3, 2).with(ExpectedVotes::allowDownscale))
        .derives(new LowerExpectedVotes(Whose.LEAVING));
    given(fact(ExpectedVotes.class, 3, 3, 2).build()).derivesNo(LowerExpectedVotes.class);
    given(fact(ExpectedVotes.class, 3, 3, 3).with(ExpectedVotes::allowDownscale))
        .derivesNo(LowerExpectedVotes.class);
  }

  @Test
  void keepsExpectedVotesWhenLastMemberLeaves() {
    given(fact(ExpectedVotes.class, 1, 1, 0).with(ExpectedVotes::allowDownscale))
        .derivesNo(LowerExpectedVotes.class);
  }
}

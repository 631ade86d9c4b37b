package io.rulemaker.rules.act;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests the no-quorum policy (specification AC-5 item 5, Q-3). */
class NoQuorumPolicyTest extends PolicyTest {
  private static final QuorumVerdict RUNNABLE = QuorumVerdict.run();
  private static final QuorumVerdict NO_QUORUM = QuorumVerdict.block("no quorum");

  NoQuorumPolicyTest() {
    super(Phase.ACT);
  }

  @Test
  void allowsStartAndPromotionWithQuorum() {
    given(fact(QuorumNeed.class, "stop").with(QuorumNeed::quorate, QuorumNeed::roleRises))
        .derives(RUNNABLE);
    given(
            fact(QuorumNeed.class, "demote")
                .with(
                    QuorumNeed::quorate,
                    QuorumNeed::fullyActive,
                    QuorumNeed::roleRises,
                    QuorumNeed::promotable))
        .derives(RUNNABLE);
  }

  @Test
  void allowsStartWithoutQuorumUnderIgnoreAndFencePolicies() {
    given(fact(QuorumNeed.class, "ignore").with(QuorumNeed::roleRises)).derives(RUNNABLE);
    given(fact(QuorumNeed.class, "fence").with(QuorumNeed::roleRises)).derives(RUNNABLE);
  }

  @Test
  void blocksStartWithoutQuorumUnderStopPolicy() {
    given(fact(QuorumNeed.class, "stop").with(QuorumNeed::fullyActive, QuorumNeed::promotable))
        .derives(NO_QUORUM);
  }

  @Test
  void freezePolicyKeepsActiveResourcesButBlocksStartAndPromotion() {
    QuorumVerdict frozen = QuorumVerdict.block("quorum freeze");
    given(fact(QuorumNeed.class, "freeze").with(QuorumNeed::fullyActive))
        .derives(QuorumVerdict.keep());
    given(
            fact(QuorumNeed.class, "freeze")
                .with(QuorumNeed::fullyActive, QuorumNeed::roleRises, QuorumNeed::promotable))
        .derives(frozen);
    given(fact(QuorumNeed.class, "freeze").build()).derives(frozen);
  }

  @Test
  void keepsPromotableInstancesUnpromotedUnderDemotePolicy() {
    given(fact(QuorumNeed.class, "demote").with(QuorumNeed::fullyActive, QuorumNeed::promotable))
        .derives(QuorumVerdict.runUnpromoted());
    given(fact(QuorumNeed.class, "demote").with(QuorumNeed::fullyActive)).derives(NO_QUORUM);
  }
}

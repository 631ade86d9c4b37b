package io.rulemaker.rules.act;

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
    given(new QuorumNeed(true, "stop", false, true, false)).derives(RUNNABLE);
    given(new QuorumNeed(true, "demote", true, true, true)).derives(RUNNABLE);
  }

  @Test
  void allowsStartWithoutQuorumUnderIgnoreAndFencePolicies() {
    given(new QuorumNeed(false, "ignore", false, true, false)).derives(RUNNABLE);
    given(new QuorumNeed(false, "fence", false, true, false)).derives(RUNNABLE);
  }

  @Test
  void blocksStartWithoutQuorumUnderStopPolicy() {
    given(new QuorumNeed(false, "stop", true, false, true)).derives(NO_QUORUM);
  }

  @Test
  void freezePolicyKeepsActiveResourcesButBlocksStartAndPromotion() {
    QuorumVerdict frozen = QuorumVerdict.block("quorum freeze");
    given(new QuorumNeed(false, "freeze", true, false, false)).derives(QuorumVerdict.keep());
    given(new QuorumNeed(false, "freeze", true, true, true)).derives(frozen);
    given(new QuorumNeed(false, "freeze", false, false, false)).derives(frozen);
  }

  @Test
  void keepsPromotableInstancesUnpromotedUnderDemotePolicy() {
    given(new QuorumNeed(false, "demote", true, false, true))
        .derives(QuorumVerdict.runUnpromoted());
    given(new QuorumNeed(false, "demote", true, false, false)).derives(NO_QUORUM);
  }
}

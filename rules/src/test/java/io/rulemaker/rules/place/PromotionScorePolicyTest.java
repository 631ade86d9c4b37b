package io.rulemaker.rules.place;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests when a promotion score attribute is used (specification CL-28). */
class PromotionScorePolicyTest extends PolicyTest {
  PromotionScorePolicyTest() {
    super(Phase.PLACE);
  }

  @Test
  void usesScoreOnNodeWhereInstanceIsActiveOrProbed() {
    PromotionScoreCounts counts = new PromotionScoreCounts("known");
    given(new PromotionShape(false, true, false, true, true, false, true)).derives(counts);
    given(new PromotionShape(true, false, true, true, true, true, true)).derives(counts);
    given(new PromotionShape(false, true, true, true, true, true, false))
        .derivesNo(PromotionScoreCounts.class);
  }

  @Test
  void usesScoreOnNodeWhereProbeFoundCloneInactive() {
    given(new PromotionShape(false, false, false, true, false, true, true))
        .derives(new PromotionScoreCounts("probed"));
    given(
            // The score is ignored if another instance is active on the node.
            new PromotionShape(false, false, false, true, true, true, true),
            // The score is ignored if the node has not been probed.
            new PromotionShape(false, false, false, true, false, false, true),
            // The score is ignored if the instance is unique and only other instances were probed.
            new PromotionShape(true, false, false, true, false, true, true),
            // The score is ignored if the instance is not allowed on the node.
            new PromotionShape(false, false, false, true, false, true, false))
        .derivesNo(PromotionScoreCounts.class);
  }

  @Test
  void usesPromotionScoreIfNoNodeHasBeenProbed() {
    given(new PromotionShape(true, false, false, false, false, false, true))
        .derives(new PromotionScoreCounts("none probed"));
    given(
            new PromotionShape(true, false, false, true, false, false, true),
            new PromotionShape(true, false, false, false, false, false, false))
        .derivesNo(PromotionScoreCounts.class);
  }
}

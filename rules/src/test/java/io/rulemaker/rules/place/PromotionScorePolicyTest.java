package io.rulemaker.rules.place;

import static io.rulemaker.rules.FactBuilder.fact;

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
    given(
            fact(PromotionShape.class)
                .with(
                    PromotionShape::activeHere,
                    PromotionShape::known,
                    PromotionShape::cloneActiveHere,
                    PromotionShape::usable))
        .derives(counts);
    given(
            fact(PromotionShape.class)
                .with(
                    PromotionShape::unique,
                    PromotionShape::knownHere,
                    PromotionShape::known,
                    PromotionShape::cloneActiveHere,
                    PromotionShape::cloneKnownHere,
                    PromotionShape::usable))
        .derives(counts);
    given(
            fact(PromotionShape.class)
                .with(
                    PromotionShape::activeHere,
                    PromotionShape::knownHere,
                    PromotionShape::known,
                    PromotionShape::cloneActiveHere,
                    PromotionShape::cloneKnownHere))
        .derivesNo(PromotionScoreCounts.class);
  }

  @Test
  void usesScoreOnNodeWhereProbeFoundCloneInactive() {
    given(
            fact(PromotionShape.class)
                .with(
                    PromotionShape::known, PromotionShape::cloneKnownHere, PromotionShape::usable))
        .derives(new PromotionScoreCounts("probed"));
    given(
            // The score is ignored if another instance is active on the node.
            fact(PromotionShape.class)
                .with(
                    PromotionShape::known,
                    PromotionShape::cloneActiveHere,
                    PromotionShape::cloneKnownHere,
                    PromotionShape::usable),
            // The score is ignored if the node has not been probed.
            fact(PromotionShape.class).with(PromotionShape::known, PromotionShape::usable),
            // The score is ignored if the instance is unique and only other instances were probed.
            fact(PromotionShape.class)
                .with(
                    PromotionShape::unique,
                    PromotionShape::known,
                    PromotionShape::cloneKnownHere,
                    PromotionShape::usable),
            // The score is ignored if the instance is not allowed on the node.
            fact(PromotionShape.class).with(PromotionShape::known, PromotionShape::cloneKnownHere))
        .derivesNo(PromotionScoreCounts.class);
  }

  @Test
  void usesPromotionScoreIfNoNodeHasBeenProbed() {
    given(fact(PromotionShape.class).with(PromotionShape::unique, PromotionShape::usable))
        .derives(new PromotionScoreCounts("none probed"));
    given(
            fact(PromotionShape.class)
                .with(PromotionShape::unique, PromotionShape::known, PromotionShape::usable),
            fact(PromotionShape.class).with(PromotionShape::unique))
        .derivesNo(PromotionScoreCounts.class);
  }
}

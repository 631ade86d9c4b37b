package io.rulemaker.rules.place;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests node health scores (specification PL-9, H-1). */
class HealthPolicyTest extends PolicyTest {
  HealthPolicyTest() {
    super(Phase.PLACE);
  }

  @Test
  void convertsNodeHealthToScore() {
    given(new NodeHealth("n1", "custom", -10)).derives(new HealthScore("n1", -10, "custom"));
  }

  @Test
  void allowUnhealthyNodesIgnoresOnlyNegativeHealthScores() {
    given(new NodeHealth("bad", "custom", -1), new NodeHealth("good", "custom", 1))
        .derives(new HealthTolerated("bad"));
  }
}

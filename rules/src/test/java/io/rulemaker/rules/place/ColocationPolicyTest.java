package io.rulemaker.rules.place;

import static io.rulemaker.rules.place.RoleFilter.ANY;
import static io.rulemaker.rules.place.RoleFilter.PROMOTED;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests colocation influence (specification PL-22 to PL-25). */
class ColocationPolicyTest extends PolicyTest {
  ColocationPolicyTest() {
    super(Phase.PLACE);
  }

  private static ColocationConstraint constraint(int score, Boolean stated, boolean critical) {
    return new ColocationConstraint(
        7, "col", "ip", "web", score, "#uname", ANY, PROMOTED, stated, critical);
  }

  private static ColocationPreference preference(int score, boolean influence) {
    return new ColocationPreference(
        "ip", "web", score, "#uname", ANY, PROMOTED, influence, "col", 7);
  }

  @Test
  void usesConfiguredInfluence() {
    given(constraint(5, /* stated= */ true, /* critical= */ false)).derives(preference(5, true));
    given(constraint(5, /* stated= */ false, /* critical= */ true)).derives(preference(5, false));
  }

  @Test
  void influenceDefaultsToCriticalMetaAttribute() {
    given(constraint(-5, null, true)).derives(preference(-5, true));
    given(constraint(-5, null, false)).derives(preference(-5, false));
  }
}

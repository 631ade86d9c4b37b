package io.rulemaker.rules.relate;

import static io.rulemaker.rules.place.RoleFilter.ANY;
import static io.rulemaker.rules.place.RoleFilter.PROMOTED;
import static io.rulemaker.rules.place.RoleFilter.STARTED;
import static io.rulemaker.rules.place.RoleFilter.UNPROMOTED;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.place.RoleFilter;
import org.junit.jupiter.api.Test;

/** Tests what a colocation enforces (specification PL-22, OG-19, CL-27). */
class ColocationEffectsPolicyTest extends PolicyTest {
  ColocationEffectsPolicyTest() {
    super(Phase.RELATE);
  }

  private static ColocationSetting colocation(
      boolean together, boolean infinite, RoleFilter dependent, RoleFilter primary) {
    return new ColocationSetting(
        together, infinite, dependent, primary, ResourceKind.CLONE, ResourceKind.CLONE, false);
  }

  @Test
  void makesOnlyInfiniteScoresMandatory() {
    given(colocation(/* together= */ true, /* infinite= */ true, ANY, ANY))
        .derives(new MandatoryColocation());
    given(colocation(/* together= */ false, /* infinite= */ true, ANY, ANY))
        .derives(new MandatoryColocation());
    given(colocation(/* together= */ true, /* infinite= */ false, ANY, ANY))
        .derivesNo(MandatoryColocation.class);
  }

  @Test
  void limitsColocationToRolesOtherThanStarted() {
    given(colocation(/* together= */ true, /* infinite= */ true, UNPROMOTED, PROMOTED))
        .derives(new DependentRole(UNPROMOTED), new PrimaryRole(PROMOTED));
    given(colocation(/* together= */ true, /* infinite= */ true, STARTED, ANY))
        .derivesNo(DependentRole.class, PrimaryRole.class);
    given(colocation(/* together= */ true, /* infinite= */ true, ANY, STARTED))
        .derivesNo(DependentRole.class, PrimaryRole.class);
  }

  @Test
  void blocksActionThatEntersColocatedRole() {
    given(new BlockedPrimary("start", true, ANY, ANY)).derives(new BlockDependent("start"));
    given(new BlockedPrimary("start", true, PROMOTED, ANY)).derives(new BlockDependent("promote"));
    given(new BlockedPrimary("start", false, ANY, ANY)).derivesNo(BlockDependent.class);
  }

  @Test
  void ignoresBlockedPromotionUnlessColocatedWithPromotedRole() {
    given(new BlockedPrimary("promote", true, ANY, PROMOTED)).derives(new BlockDependent("start"));
    given(new BlockedPrimary("promote", true, PROMOTED, ANY)).derivesNo(BlockDependent.class);
  }
}

package io.rulemaker.rules.relate;

import static io.rulemaker.rules.FactBuilder.fact;
import static io.rulemaker.rules.fact.ResourceKind.BUNDLE;
import static io.rulemaker.rules.fact.ResourceKind.CLONE;
import static io.rulemaker.rules.fact.ResourceKind.PRIMITIVE;
import static io.rulemaker.rules.order.OrderEffect.SEQUENCE;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.order.ActionOrder;
import io.rulemaker.rules.place.RoleFilter;
import org.junit.jupiter.api.Test;

/** Tests how the instances of clones relate (specification CL-24, CL-38, OG-29, BR-16). */
class ClonePolicyTest extends PolicyTest {
  ClonePolicyTest() {
    super(Phase.RELATE);
  }

  private static ColocationSetting colocation(
      ResourceKind dependent, ResourceKind primary, boolean interleave) {
    return fact(ColocationSetting.class, RoleFilter.ANY, RoleFilter.ANY, dependent, primary)
        .set(ColocationSetting::interleave, interleave)
        .with(ColocationSetting::together, ColocationSetting::infinite);
  }

  @Test
  void ordersInstancesOnlyOfOrderedClone() {
    given(fact(CloneSetting.class).with(CloneSetting::ordered))
        .derives(
            new ActionOrder("start", "start", SEQUENCE),
            new ActionOrder("promote", "promote", SEQUENCE),
            new ActionOrder("demote", "demote", SEQUENCE, true),
            new ActionOrder("stop", "stop", SEQUENCE, true));
    given(fact(CloneSetting.class).build()).derivesNo(ActionOrder.class, Interleave.class);
  }

  @Test
  void interleavesOrderingsIfConfigured() {
    given(fact(CloneSetting.class).with(CloneSetting::interleave)).derives(new Interleave());
  }

  @Test
  void interleavesColocationWithCloneIfConfigured() {
    given(colocation(CLONE, CLONE, true)).derives(new Interleave());
    given(colocation(CLONE, CLONE, false)).derivesNo(Interleave.class);
    given(colocation(PRIMITIVE, CLONE, true)).derivesNo(Interleave.class);
  }

  @Test
  void alwaysInterleavesColocationOfInstancesWithBundle() {
    given(colocation(CLONE, BUNDLE, false)).derives(new Interleave());
    given(colocation(PRIMITIVE, BUNDLE, false)).derivesNo(Interleave.class);
  }
}

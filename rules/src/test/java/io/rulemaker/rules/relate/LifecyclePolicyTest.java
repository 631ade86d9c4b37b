package io.rulemaker.rules.relate;

import static io.rulemaker.rules.fact.ResourceKind.BUNDLE;
import static io.rulemaker.rules.fact.ResourceKind.CLONE;
import static io.rulemaker.rules.fact.ResourceKind.GROUP;
import static io.rulemaker.rules.fact.ResourceKind.PRIMITIVE;
import static io.rulemaker.rules.order.OrderEffect.BLOCK;
import static io.rulemaker.rules.order.OrderEffect.REQUIRE;
import static io.rulemaker.rules.order.OrderEffect.SEQUENCE;
import static io.rulemaker.rules.order.OrderEffect.TRIGGER;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.order.ActionOrder;
import org.junit.jupiter.api.Test;

/** Tests the order of a resource's own actions (specification OG-13 to OG-16). */
class LifecyclePolicyTest extends PolicyTest {
  LifecyclePolicyTest() {
    super(Phase.RELATE);
  }

  private static final ActionOrder STOP_START = new ActionOrder("stop", "start", SEQUENCE);
  private static final ActionOrder STOPS = new ActionOrder("stop", "start", REQUIRE);
  private static final ActionOrder STARTS = new ActionOrder("stop", "start", TRIGGER);
  private static final ActionOrder NEEDS_START = new ActionOrder("start", "promote", BLOCK);

  @Test
  void couplesStopAndStartOfPrimitive() {
    given(new ResourceLifecycle(PRIMITIVE, false)).derives(STOP_START, STOPS, STARTS);
  }

  @Test
  void demotesPrimitiveBeforeStopAndPromotesItAfterStart() {
    given(new ResourceLifecycle(PRIMITIVE, true))
        .derives(
            STOP_START, STOPS, STARTS, NEEDS_START, new ActionOrder("demote", "stop", REQUIRE));
  }

  @Test
  void onlyOrdersStopBeforeStartOfGroupOrPlainClone() {
    given(new ResourceLifecycle(GROUP, true)).derives(STOP_START);
    given(new ResourceLifecycle(CLONE, false)).derives(STOP_START);
    given(new ResourceLifecycle(BUNDLE, false)).derivesNo(ActionOrder.class);
  }

  @Test
  void demotesFirstAndPromotesLastInPromotableClone() {
    given(new ResourceLifecycle(CLONE, true))
        .derives(
            STOP_START,
            NEEDS_START,
            new ActionOrder("demote", "stop", SEQUENCE),
            new ActionOrder("demote", "start", SEQUENCE),
            new ActionOrder("demote", "promote", SEQUENCE),
            new ActionOrder("stop", "promote", SEQUENCE),
            new ActionOrder("start", "promote", SEQUENCE));
  }
}

package io.rulemaker.rules.order;

import static io.rulemaker.rules.FactBuilder.fact;
import static io.rulemaker.rules.order.OrderEffect.BLOCK;
import static io.rulemaker.rules.order.OrderEffect.BLOCK_CHANGE;
import static io.rulemaker.rules.order.OrderEffect.LIMIT_MIGRATION;
import static io.rulemaker.rules.order.OrderEffect.SEQUENCE;
import static io.rulemaker.rules.order.OrderEffect.SERIALIZE;
import static io.rulemaker.rules.order.OrderEffect.TRIGGER;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests the orderings that a constraint implies (specification OG-6 to OG-9). */
class OrderingEffectsPolicyTest extends PolicyTest {
  OrderingEffectsPolicyTest() {
    super(Phase.ORDER);
  }

  private static final ActionOrder FORWARD = new ActionOrder("promote", "start", SEQUENCE);
  private static final ActionOrder REVERSE = new ActionOrder("stop", "demote", SEQUENCE, true);

  private static OrderedActions promoteThenStart(Strictness strictness, boolean symmetrical) {
    return new OrderedActions("promote", "start", "demote", "stop", strictness, symmetrical, false);
  }

  @Test
  void couplesResourcesOfMandatorySymmetricalOrdering() {
    given(promoteThenStart(Strictness.MANDATORY, true))
        .derives(
            FORWARD,
            REVERSE,
            new ActionOrder("promote", "start", TRIGGER),
            new ActionOrder("promote", "start", BLOCK),
            new ActionOrder("stop", "demote", LIMIT_MIGRATION, true));
  }

  @Test
  void onlySortsActionsOfOptionalOrdering() {
    given(promoteThenStart(Strictness.OPTIONAL, true)).derives(FORWARD, REVERSE);
  }

  @Test
  void impliesNoReverseOrderingUnlessSymmetrical() {
    given(promoteThenStart(Strictness.MANDATORY, false))
        .derives(FORWARD, new ActionOrder("promote", "start", BLOCK_CHANGE));
    given(promoteThenStart(Strictness.SERIALIZE, false))
        .derives(new ActionOrder("promote", "start", SERIALIZE));
  }

  @Test
  void impliesNoReverseOrderingForActionWithoutInverse() {
    given(
            fact(OrderedActions.class, "monitor", "start", "", "stop", Strictness.OPTIONAL)
                .with(OrderedActions::symmetrical))
        .derives(new ActionOrder("monitor", "start", SEQUENCE));
  }

  @Test
  void doesNotBlockStopOfNextSet() {
    given(
            fact(OrderedActions.class, "start", "stop", "stop", "start", Strictness.MANDATORY)
                .with(OrderedActions::symmetrical, OrderedActions::betweenSets))
        .derives(
            new ActionOrder("start", "stop", SEQUENCE),
            new ActionOrder("start", "stop", TRIGGER),
            new ActionOrder("start", "stop", SEQUENCE, true),
            new ActionOrder("start", "stop", LIMIT_MIGRATION, true));
  }
}

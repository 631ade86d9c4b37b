package io.rulemaker.rules.order;

import static io.rulemaker.rules.order.Strictness.MANDATORY;
import static io.rulemaker.rules.order.Strictness.OPTIONAL;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import org.junit.jupiter.api.Test;

/** Tests the strictness and symmetry of ordering constraints (specification OG-4, OG-5). */
class OrderingPolicyTest extends PolicyTest {
  OrderingPolicyTest() {
    super(Phase.ORDER);
  }

  @Test
  void defaultsToMandatoryAndSymmetric() {
    given(new OrderSetting(null, false, "unset"))
        .derives(new OrderStrictness(MANDATORY), new SymmetricOrder());
  }

  @Test
  void treatsZeroScoreAsOptionalUnlessKindIsSet() {
    given(new OrderSetting(null, true, "unset")).derives(new OrderStrictness(OPTIONAL));
    given(new OrderSetting("Mandatory", true, "unset")).derives(new OrderStrictness(MANDATORY));
    given(new OrderSetting("Optional", false, "true"))
        .derives(new OrderStrictness(OPTIONAL), new SymmetricOrder());
  }

  @Test
  void matchesKindCaseSensitively() {
    given(new OrderSetting("optional", false, "unset")).derives(new OrderStrictness(MANDATORY));
    given(new OrderSetting("serialize", true, "unset")).derives(new OrderStrictness(MANDATORY));
  }

  @Test
  void neverMakesSerializeOrderingSymmetric() {
    given(new OrderSetting("Serialize", false, "true"))
        .derives(new OrderStrictness(Strictness.SERIALIZE));
    given(new OrderSetting("Serialize", false, "true")).derivesNo(SymmetricOrder.class);
  }

  @Test
  void disablesSymmetryWhenSymmetricalIsFalse() {
    given(new OrderSetting("Mandatory", false, "false")).derivesNo(SymmetricOrder.class);
  }
}

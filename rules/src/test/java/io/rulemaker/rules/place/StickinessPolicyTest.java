package io.rulemaker.rules.place;

import static io.rulemaker.rules.FactBuilder.fact;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicyTest;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests resource stickiness (specification PL-14). */
class StickinessPolicyTest extends PolicyTest {
  StickinessPolicyTest() {
    super(Phase.PLACE);
  }

  private static ConfiguredResource db(boolean managed, int stickiness) {
    return new ConfiguredResource(
        "db", ResourceKind.PRIMITIVE, "", "", 0, managed, stickiness, 0, "");
  }

  private static Running on(String node, boolean lost) {
    return new Running("db", node, ResourceRole.STARTED, false, lost);
  }

  @Test
  void appliesStickinessToResourceActiveOnOneNode() {
    given(db(true, 5), on("n1", false)).derives(new Stickiness("db", "n1", 5, "stickiness"));
  }

  @Test
  void derivesNoStickinessIfAnyPreconditionFails() {
    given(db(false, 5), on("n1", false)).derivesNo(Stickiness.class);
    given(db(true, 5), on("n1", false), on("n2", false)).derivesNo(Stickiness.class);
    given(db(true, 5), on("n1", true)).derivesNo(Stickiness.class);
    given(db(true, -5), on("n1", false)).derivesNo(Stickiness.class);
    given(db(true, 0), on("n1", false)).derivesNo(Stickiness.class);
  }

  @Test
  void derivesNoStickinessForGroupOrCloneItself() {
    Running summary =
        fact(Running.class, "db", "n1", ResourceRole.STARTED, List.of()).with(Running::implied);
    given(db(true, 5), summary).derivesNo(Stickiness.class);
  }
}

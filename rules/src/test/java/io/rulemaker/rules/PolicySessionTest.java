package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rulemaker.rules.fact.Quorum;
import java.lang.ref.WeakReference;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicySessionTest {
  private static final String POLICY =
      """
      package my.site;
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.demand.*;
      rule "freeze" when Quorum() then insertLogical( new QuorumDemand( "freeze" ) ); end
      """;

  /**
   * The maximum number of garbage collections to wait for. Releasing a session normally takes two.
   */
  private static final int MAX_COLLECTIONS = 300;

  @Test
  void releasesTheFactsOfASessionThatIsNoLongerReferenced() throws Exception {
    PolicySet policies =
        PolicySet.builtIn()
            .with(UserPolicies.compile(List.of(new PolicySource("site.drl", POLICY))));

    WeakReference<Quorum> fact = evaluateAndAbandon(policies);
    for (int i = 0; i < MAX_COLLECTIONS && fact.get() != null; i++) {
      System.gc();
      Thread.sleep(20);
    }

    assertNull(fact.get(), "The rule engine still holds the session");
  }

  private static WeakReference<Quorum> evaluateAndAbandon(PolicySet policies) {
    Quorum fact = new Quorum(false);
    assertEquals(1, policies.newUserEvaluator().derive(List.of(fact)).size());
    return new WeakReference<>(fact);
  }
}

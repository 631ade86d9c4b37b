package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that the results of shadow-mode policies are replicated to all members and survive a
 * failover.
 */
class ShadowModeTest {
  private final ScriptedCluster cluster = ScriptedCluster.three(false);

  private Reply.Shadow after(String leader, String policies, long decision, List<String> lines) {
    cluster.machine(leader).step(new MemberInput.ShadowDecided(policies, decision, lines));
    cluster.settle();
    Reply.Shadow known = cluster.machine("c").state().findings().shadow();
    assertEquals(known, cluster.machine("b").state().findings().shadow());
    return known;
  }

  @Test
  void keepsShadowStatisticsAcrossFailoverUntilPoliciesChange() {
    after("a", "first", 3, List.of());
    Reply.Shadow known = after("a", "first", 4, List.of("+ Stop db"));
    assertEquals(List.of(2, 1, 0), List.of(known.decisions(), known.different(), known.missed()));
    cluster.machine("a").kill();
    cluster.settle();
    known = after("b", "first", 1, null);
    assertEquals(List.of(2, 1, 1), List.of(known.decisions(), known.different(), known.missed()));
    assertEquals(4, known.last().get(0).decision());
    assertEquals(1, after("b", "second", 2, List.of()).decisions());
  }
}

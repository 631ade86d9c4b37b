package io.rulemaker.scheduler.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.Steps;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the limit on the number of nodes that policies may fence at once. */
class FencingLimitTest {
  @Test
  void countsNodesWhoseNamesAreWrittenInAnotherCase() throws Exception {
    Decision decision = requestFencing("A", "B");
    assertEquals(List.of(), fenced(decision));
    String problems = decision.cluster().problems.toString();
    assertTrue(problems.contains("[a, b], but policies may fence at most 1 of 3"), problems);
  }

  @Test
  void countsTwoSpellingsOfOneNodeOnce() throws Exception {
    assertEquals(List.of("b"), fenced(requestFencing("b", "B")));
  }

  private static List<String> fenced(Decision decision) {
    return decision.graph().actions().stream()
        .filter(GraphAction::isFencing)
        .map(GraphAction::node)
        .toList();
  }

  private static Decision requestFencing(String first, String second) throws Exception {
    String policy =
        """
        import io.rulemaker.rules.fact.*;
        import io.rulemaker.rules.demand.*;
        rule "r" when ClusterNode( name == "c" ) then
          insertLogical( new FencingDemand( "%s", "test" ) );
          insertLogical( new FencingDemand( "%s", "test" ) );
        end
        """
            .formatted(first, second);
    UserPolicies user = UserPolicies.compile(List.of(new PolicySource("x.drl", policy)));
    Element cib = ClusterReader.parse(Steps.FENCED, "test", ClusterReader.Status.NODES_UP);
    return new Scheduler(PolicySet.builtIn().with(user))
        .schedule(new ClusterSnapshot(cib, 1_735_689_600));
  }
}

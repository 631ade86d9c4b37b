package io.rulemaker.node.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.TransitionPlan;
import io.rulemaker.node.decision.DecisionTask.Outcome;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A rehearsal that stopped early would go unnoticed, except as a slow first failover. */
class WarmUpTest {
  @Test
  void secondLeaderDecidesToFenceTheFirst() {
    Scheduler scheduler = new Scheduler(PolicySet.builtIn());
    List<String> decisions = new ArrayList<>();

    String failure =
        WarmUp.run(
            snapshot -> {
              TransitionPlan plan = TransitionPlan.of(scheduler.schedule(snapshot));
              decisions.add(snapshot.cib().get("dc-uuid") + ": " + plan.summary());
              return new Outcome(plan, null, null, false);
            });

    assertNull(failure);
    assertTrue(
        decisions.stream().anyMatch(text -> text.matches("2: .*Fence \\(reboot\\) one.*")),
        decisions::toString);
  }

  @Test
  void reportsTheFirstFailedDecision() {
    assertEquals(
        "out of memory", WarmUp.run(snapshot -> new Outcome(null, "out of memory", null, false)));
  }
}

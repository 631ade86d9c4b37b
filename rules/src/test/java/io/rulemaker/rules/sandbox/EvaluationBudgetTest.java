package io.rulemaker.rules.sandbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class EvaluationBudgetTest {
  private final EvaluationBudget budget = new EvaluationBudget(() -> false);

  private void conclude(String file, String rule, double share) {
    EvaluationBudget.enter(new RuleSite(file, 1, rule));
    Meter.conclusions((long) (EvaluationBudget.MAX_CONCLUSIONS * share));
  }

  @Test
  void blamesFileThatUsedMostOfTheBudget() {
    Runnable rules =
        () -> {
          conclude("greedy.drl", "second", 0.25);
          conclude("greedy.drl", "first", 0.35);
          conclude("modest.drl", "largest", 0.45);
        };
    RuleFailure failure = assertThrows(RuleFailure.class, () -> budget.run(rules));
    assertEquals("greedy.drl first", failure.site().file() + " " + failure.site().rule());
  }

  @Test
  void failsEvenIfPolicyCatchesTheFailure() {
    Runnable rules = () -> assertThrows(RuleFailure.class, () -> conclude("a.drl", "rule", 2));
    assertThrows(RuleFailure.class, () -> budget.run(rules));
  }
}

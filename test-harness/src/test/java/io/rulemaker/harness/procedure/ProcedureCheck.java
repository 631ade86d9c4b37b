package io.rulemaker.harness.procedure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import java.util.List;

/** Runs a procedure on Rulemaker, and compares the result of each step with Pacemaker's. */
record ProcedureCheck(
    Procedure procedure, Transcript pacemaker, List<AcceptedDifference> accepted) {

  /** Fails at the first step that differs in another way than is accepted. */
  void assertPassesOn(Testbed rulemaker) throws LabException {
    for (int step = 0; step < pacemaker.results().size(); step++) {
      if (step > 0) {
        rulemaker.perform(procedure.steps().get(step - 1));
      }
      StepResult expected = pacemaker.results().get(step);
      StepResult actual = rulemaker.observe(expected.heading());
      AcceptedDifference difference = acceptedAt(step);
      assertEquals(
          difference.differences(), actual.differencesFrom(expected), describe(step, actual));
      if (difference.blockingNode() != null) {
        StepResult remedied = applyRemedy(rulemaker, step, difference.blockingNode());
        if (!remedied.running().equals(expected.running())) {
          return; // With Pacemaker, the node still runs services, so later steps are not
          // comparable.
        }
      }
    }
  }

  private AcceptedDifference acceptedAt(int step) {
    return accepted.stream()
        .filter(each -> each.step() == step)
        .findFirst()
        .orElse(new AcceptedDifference(procedure.name(), step, List.of(), null));
  }

  /** Follows the advice of the status, which must give Pacemaker's result on all other nodes. */
  private StepResult applyRemedy(Testbed rulemaker, int step, String node) throws LabException {
    String remedy = Testbed.CONFIRM_DOWN.formatted(node);
    String status = rulemaker.status();
    assertTrue(status.contains(remedy), "The status does not advise '" + remedy + "':\n" + status);

    rulemaker.confirmDown(node);
    StepResult result = rulemaker.observe(remedy);
    List<String> remaining =
        result.differencesFrom(pacemaker.results().get(step)).stream()
            .filter(each -> !each.contains("@" + node))
            .toList();
    assertEquals(List.of(), remaining, describe(step, result));
    return result;
  }

  private String describe(int step, StepResult actual) {
    return "%s step %d\nPacemaker: %sRulemaker: %s"
        .formatted(procedure.name(), step, pacemaker.results().get(step).text(), actual.text());
  }
}

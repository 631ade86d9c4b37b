package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.fail;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.scenarios.StepAction;
import java.util.List;

/** Applies the actions of a scenario to real hosts. */
final class LabScenario {
  private LabScenario() {}

  static void perform(StepAction action, Lab lab) throws LabException {
    if (action instanceof StepAction.LoseNodes lost) {
      for (String node : lost.nodes()) {
        lab.powerOff(node);
      }
    } else if (action instanceof StepAction.JoinNodes joined) {
      for (String node : joined.nodes()) {
        lab.powerOn(node);
      }
    } else if (action instanceof StepAction.Cut cut && cut.to().isEmpty()) {
      lab.network().partition(cut.from());
    } else if (action instanceof StepAction.Heal heal && heal.nodes().equals(List.of())) {
      lab.network().heal();
    } else {
      fail("the lab does not support this action: " + action);
    }
  }
}

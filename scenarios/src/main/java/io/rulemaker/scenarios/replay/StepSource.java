package io.rulemaker.scenarios.replay;

import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.invariant.ConvergedState;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Supplies the steps of a replay one at a time, so that they can depend on the cluster's state. */
public interface StepSource {

  /** Returns the next step, or empty to end the replay. */
  Optional<Step> next(ConvergedState state);

  /** Returns a source of the given steps. */
  static StepSource of(List<Step> steps) {
    Iterator<Step> remaining = steps.iterator();
    return state -> remaining.hasNext() ? Optional.of(remaining.next()) : Optional.empty();
  }
}

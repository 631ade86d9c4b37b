package io.rulemaker.harness.sim;

import io.rulemaker.scenarios.virtual.RandomChoices;
import io.rulemaker.scheduler.config.FailureTimeout;

/** Chooses failure timeouts as operators do: mostly the default, otherwise up to ten seconds. */
final class RandomTimeouts {
  private RandomTimeouts() {}

  /** Returns a failure timeout for a cluster that has just been set up. */
  static FailureTimeout initial(RandomChoices random) {
    return random.percent(55) ? FailureTimeout.DEFAULT : any(random);
  }

  /** Returns a failure timeout to which an operator changes a running cluster. */
  static FailureTimeout any(RandomChoices random) {
    return new FailureTimeout(
        random.percent(15) ? random.between(5, 9) * 100L : random.between(1, 10) * 1_000L);
  }
}

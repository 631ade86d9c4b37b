package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SoakRunTest {
  /** In a shorter run, the varying size of the event history hides a leak or looks like one. */
  @Test
  @Tag("long")
  void usageOfStableLeaderLevelsOffWithinOneYear() {
    SimulationVerdict verdict =
        new SoakRun(new SoakRun.Options(1, 365, /* kafka= */ false, /* stableLeader= */ true), null)
            .run();

    assertTrue(verdict.clean(), verdict.line());
    assertTrue(verdict.summary().startsWith("365 days, 365 rounds"), verdict.summary());
  }
}

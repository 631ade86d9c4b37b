package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SoakRunTest {
  @Test
  @Tag("long")
  void usageOfStableLeaderLevelsOffWithinTwoMonths() {
    SimulationVerdict verdict = new SoakRun(new SoakRun.Options(1, 60, false, true), null).run();

    assertTrue(verdict.clean(), verdict.line());
    assertTrue(verdict.summary().startsWith("60 days, 60 rounds"), verdict.summary());
  }
}

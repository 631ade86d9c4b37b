package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that fuzzed inputs do not crash a service, stall the cluster or cause split brain. */
class InputFuzzerTest {

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void survivesFuzzedInputs(long seed) {
    SimulationVerdict verdict = InputFuzzer.run(seed, 100, null);
    assertNull(verdict.problem(), verdict::line);
  }

  @Test
  void producesSameVerdictForSameSeed() {
    assertEquals(InputFuzzer.run(9, 30, null), InputFuzzer.run(9, 30, null));
  }
}

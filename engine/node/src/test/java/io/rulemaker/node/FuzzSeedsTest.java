package io.rulemaker.node;

import io.rulemaker.fixtures.FuzzSeed;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FuzzSeedsTest {
  @ParameterizedTest
  @MethodSource("io.rulemaker.fixtures.FuzzSeed#all")
  void fuzzTargetHandlesStoredInput(FuzzSeed seed) throws Exception {
    seed.replay();
  }
}

package io.rulemaker.harness.lab.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.rulemaker.harness.lab.LabException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToleranceSearchTest {
  @ParameterizedTest
  @CsvSource({"7000, 6800, 6500", "7000, 1900, 1500", "1000, 750, 700", "300, 20, 0"})
  void roundsToleranceDownToItsResolution(long expectedMs, long actualMs, long resultMs)
      throws LabException {
    assertEquals(
        resultMs, new ToleranceSearch(expectedMs).longestMs(Long.MAX_VALUE, ms -> ms <= actualMs));
  }

  @Test
  void failsIfDisturbancesNeverHaveAnEffect() {
    assertThrows(
        LabException.class, () -> new ToleranceSearch(1_000).longestMs(Long.MAX_VALUE, ms -> true));
  }
}

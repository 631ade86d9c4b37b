package io.rulemaker.rules.runtime;

import static io.rulemaker.rules.runtime.Versions.compareVersions;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionsTest {
  @ParameterizedTest
  @CsvSource({
    "2.8.0, 2.10.0, -1",
    "1.9, 1.10, -1",
    "2.10, v2.10.0, 0",
    "2.10.0-rc1, 2.10, -1",
    "2.10.0-RC2, 2.10.0-rc10, -1",
    "2.10.0-beta, 2.10.0-rc1, -1",
    "2.10.0, 2.10.0-1, -1",
    "1.20240101120000, 1.100000000000000000000000, -1",
    "unknown, 1, NaN",
    "'', 1, NaN",
    ", 1, NaN"
  })
  void comparesPartsFromLeftToRight(String first, String second, double order) {
    assertEquals(order, compareVersions(first, second), 0);
    assertEquals(-order, compareVersions(second, first), 0);
  }
}

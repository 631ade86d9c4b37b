package io.rulemaker.harness.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a small cluster of executors converges and recovers, with and without location
 * constraints.
 */
class ExecutorBenchTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 3}) // 0 allows a resource on all executors; 3 on only three.
  void recoversAllResourcesAfterExecutorsFail(int places) throws Exception {
    List<String> reported = new ArrayList<>();
    ExecutorBench.Size size = new ExecutorBench.Size(12, 4, places);
    assertTrue(
        new ExecutorBench(size, 60_000, 0, reported::add).runInProcess(), reported::toString);
    assertEquals(
        List.of(
            "leader started",
            "connecting",
            "admission",
            "starting",
            "total for 12 executors",
            "0 s idle",
            "recovery from 4 lost executors"),
        reported.stream().map(line -> line.substring(0, line.indexOf(':'))).toList());
  }
}

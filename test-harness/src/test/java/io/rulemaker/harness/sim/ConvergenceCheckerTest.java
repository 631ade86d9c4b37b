package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConvergenceCheckerTest {
  private static final String CONFIGURATION =
      """
      primitive db Dummy op monitor interval=5s on-fail=block op monitor interval=9s
      primitive web Dummy op monitor interval=5s op start interval=0 on-fail=block
      """;

  @ParameterizedTest
  @CsvSource({
    "db, monitor, 5000, true",
    "db, monitor, 9000, false",
    "db, start, 0, false",
    "web, start, 0, true",
    "web, monitor, 0, false",
    "web, monitor, 5000, false"
  })
  void waitsForCleanupOnlyIfFailedOperationBlocks(
      String resource, String operation, String intervalMs, boolean waits) throws CibException {
    Element cib = ClusterReader.parse(CONFIGURATION, "the test", ClusterReader.Status.NONE);
    cib.getOrCreateChild("status")
        .add("node_state", "1")
        .add("lrm", "1")
        .getOrCreateChild("lrm_resources")
        .add("lrm_resource", resource)
        .add("lrm_rsc_op", resource + "_last_failure_0")
        .set("operation", operation)
        .set("interval", intervalMs);

    assertEquals(waits, ConvergenceChecker.findBlockingFailure(cib) != null);
  }
}

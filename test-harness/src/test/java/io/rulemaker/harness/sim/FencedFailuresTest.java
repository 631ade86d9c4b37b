package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which failures the simulated operator leaves to the cluster. */
class FencedFailuresTest {
  private static final String RESOURCES =
      """
      primitive db Dummy op monitor interval=5s on-fail=fence op monitor interval=9s
      primitive web Dummy op stop interval=0 on-fail=block
      """;
  private static final int FAILED_CALL = 5;

  @ParameterizedTest
  @CsvSource({
    "db, stop, 0, true",
    "db, monitor, 5000, true",
    "db, monitor, 9000, false",
    "db, start, 0, false",
    "web, stop, 0, false"
  })
  void onlyFailuresThatFenceAwaitRecovery(
      String resource, String operation, String intervalMs, boolean awaits) throws CibException {
    Element cib = withFailure(RESOURCES, resource, operation, intervalMs);

    assertEquals(awaits, FencedFailures.awaitRecovery(cib));
  }

  @ParameterizedTest
  @CsvSource({"stop, 0, 6, false", "monitor, 7, 6, false", "stop, 0, 4, true", "stop, 1, 6, true"})
  void failureEndsOnceResourceHasStopped(
      String operation, String exitCode, String callId, boolean awaits) throws CibException {
    Element cib = withFailure(RESOURCES, "db", "stop", "0");
    cib.descendants("lrm_resource")
        .get(0)
        .add("lrm_rsc_op", "db_last_0")
        .set("operation", operation)
        .set("rc-code", exitCode)
        .set("call-id", callId);

    assertEquals(awaits, FencedFailures.awaitRecovery(cib));
  }

  @Test
  void failedStopNeedsOperatorWithoutFencing() throws CibException {
    Element cib = withFailure(RESOURCES + "property stonith-enabled=false", "db", "stop", "0");

    assertFalse(FencedFailures.awaitRecovery(cib));
  }

  private static Element withFailure(
      String configuration, String resource, String operation, String intervalMs)
      throws CibException {
    Element cib = ClusterReader.parse(configuration, "the test", ClusterReader.Status.NONE);
    cib.getOrCreateChild("status")
        .add("node_state", "1")
        .add("lrm", "1")
        .getOrCreateChild("lrm_resources")
        .add("lrm_resource", resource)
        .add("lrm_rsc_op", resource + "_last_failure_0")
        .set("operation", operation)
        .set("interval", intervalMs)
        .set("rc-code", "1")
        .set("call-id", Integer.toString(FAILED_CALL));
    return cib;
  }
}

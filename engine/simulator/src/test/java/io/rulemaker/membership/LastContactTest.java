package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a watchdog wait counts from the last contact, with the default timeouts. */
class LastContactTest {
  private static final long DEVICE_MS = 5_000;
  private static final long RESET_MS = LossDetection.DEFAULT.watchdogResetMs(DEVICE_MS);

  private ScriptedCluster cluster;

  private void start(boolean witness, String home) {
    cluster =
        witness
            ? WatchdogClusters.twoWithWitness(home, "loss-detection=7s")
            : WatchdogClusters.three(home, "no-quorum-policy=freeze", "loss-detection=7s");
    cluster.virtual.machines().forEach(machine -> machine.watchdog().forceTimeout(DEVICE_MS));
    cluster.startAll();
    cluster.settle();

    cluster.run(20_000);
    cluster.detectionMs = LossDetection.DEFAULT.ms();
  }

  private long failoverMs(String from) {
    long beginMs = cluster.nowMs();
    cluster.until(() -> cluster.nodesOf("db").stream().anyMatch(node -> !node.equals(from)));
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    return cluster.nowMs() - beginMs;
  }

  @ParameterizedTest
  @CsvSource({"false, a", "false, b", "true, a", "true, b"})
  void lossDetectionOverlapsTheWait(boolean witness, String node) {
    start(witness, node);
    cluster.machine(node).powerOff();

    long ms = failoverMs(node);

    long heartbeatMs = LossDetection.DEFAULT.heartbeatMs();
    assertTrue(ms >= RESET_MS - heartbeatMs && ms <= RESET_MS + 200, ms + " ms");
  }

  @ParameterizedTest
  @CsvSource({"a, b, c", "b, a, c"})
  void isolatedNodeIsResetBeforeItsResourceStartsElsewhere(String node, String one, String other) {
    start(/* witness= */ false, node);
    cluster.partition(List.of(node), List.of(one, other));

    assertTrue(failoverMs(node) <= RESET_MS + 200);
  }

  /** The old leader keeps its standing through one voter, or the witness, and then hangs. */
  @ParameterizedTest
  @CsvSource({"false", "true"})
  void waitCountsFromTheLastContactOfAnyVoter(boolean witness) {
    start(witness, "a");
    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(5_000);
    cluster.machine("a").powerOff();

    long ms = failoverMs("a");

    assertTrue(ms >= RESET_MS - LossDetection.DEFAULT.heartbeatMs(), ms + " ms");
  }

  @Test
  void failingDeviceDoesNotDelayTheWait() {
    String cib =
        ScriptedCluster.cib(true, "c")
            .replace(
                "</cluster_property_set>",
                "<nvpair id='w' name='stonith-watchdog-timeout' value='-1'/><nvpair id='d' name='loss-detection' value='7s'/></cluster_property_set>");
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.startAll();
    cluster.run(20_000);
    cluster.fencingWorks(false);
    cluster.fencingMs = 4_000;
    cluster.machine("c").powerOff();

    long ms = failoverMs("c");

    assertTrue(ms <= RESET_MS + 200, ms + " ms");
  }

  @Test
  void configuredMinimumCountsFromTheStartOfTheFencing() {
    cluster = WatchdogClusters.three("c");
    cluster.startAll();
    cluster.settle();
    Element configuration = cluster.machine("a").state().cib().child("configuration").copy();
    configuration
        .findAll(each -> "stonith-watchdog-timeout".equals(each.get("name")))
        .forEach(pair -> pair.set("value", "40s"));
    cluster.machine("a").answer(new Command.ChangeConfiguration(null, configuration, "", "test"));
    cluster.settle();
    cluster.detectionMs = 1_000;
    cluster.machine("c").powerOff();

    assertTrue(failoverMs("c") >= 41_000);
  }
}

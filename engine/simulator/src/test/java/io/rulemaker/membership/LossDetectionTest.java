package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.simulator.CibQueries;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that all nodes use the same loss detection time and that changing it online is safe. */
class LossDetectionTest {
  /** Three members with watchdogs; a is the leader, and db runs on c. */
  private final ScriptedCluster cluster = WatchdogClusters.three("c");

  @Test
  void usesLeaderTimeoutWhenLocalSettingsDiffer() {
    cluster.virtual.machine("a").setLocalLossDetection(5_000);
    start();
    cluster.run(60_000);

    assertEquals(List.of(), cluster.fenced);
    assertEquals(List.of(5_000L, 5_000L, 5_000L), timeouts());
    assertEquals("5s", CibQueries.property(cluster.machine("b").disk().cib(), "loss-detection"));
  }

  @Test
  void prefersClusterPropertyOverNodeFileOnMembersAndExecutors() throws EditException {
    cluster.virtual.machine("a").setLocalLossDetection(5_000);
    cluster.addExecutor("x");
    start();

    assertInstanceOf(Reply.Done.class, set("loss-detection", "2s"));
    cluster.run(100);

    assertEquals(List.of(2_000L, 2_000L, 2_000L, 2_000L), timeouts());
  }

  @Test
  void usesOldTimeoutForWatchdogWaitIfNodeMissedTimeoutReduction() throws EditException {
    start();
    set("loss-detection", "10s");
    cluster.run(30_000);

    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.machine("c").freezeView(true);
    assertInstanceOf(Reply.Done.class, set("loss-detection", "1s"));
    cluster.run(120_000);

    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertEquals(Set.of("db"), Set.copyOf(cluster.machine("a").running()));
  }

  @ParameterizedTest
  @CsvSource({
    "loss-detection, 100ms, invalid loss-detection '100ms'; specify a duration from 300ms to 10min",
    "loss-detection, soon, invalid loss-detection 'soon'",
    "no-quorum-policy, ignore, cannot be combined with watchdog fencing"
  })
  void rejectsUnsafeChange(String name, String value, String error) throws Exception {
    start();
    String before = CibQueries.property(cluster.machine("a").disk().cib(), name);

    Reply.Refused refusal = assertInstanceOf(Reply.Refused.class, set(name, value));

    assertTrue(refusal.text().contains(error), refusal.text());
    assertEquals(before, CibQueries.property(cluster.machine("a").disk().cib(), name));
  }

  @Test
  void minorityPartitionDoesNotUseWatchdogFencingWhenQuorumIsIgnored() {
    ScriptedCluster old = WatchdogClusters.three("a", "no-quorum-policy=ignore");
    old.startAll();
    old.settle();

    old.partition(List.of("c"), List.of("a", "b"));
    old.run(60_000);

    assertEquals(List.of(), old.virtual.actualState().drainViolations());
    assertEquals(Set.of(), Set.copyOf(old.machine("c").running()));
  }

  private void start() {
    cluster.startAll();
    cluster.settle();
  }

  private Reply set(String name, String value) throws EditException {
    Element cib = cluster.machine("a").state().cib();
    ConfigurationEdit edit = new ConfigurationEdit(cib);
    edit.property(name, value);
    return cluster
        .machine("a")
        .answer(Command.ChangeConfiguration.of(cib, edit.result(), name, "operator", 0));
  }

  private List<Long> timeouts() {
    return cluster.virtual.all().stream().map(each -> each.service().lossDetection().ms()).toList();
  }
}

package io.rulemaker.scheduler.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ScoreListener;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the interpretation of live migration histories (chapter 02 §8.2). */
class MigrationHistoryTest {
  private final Observed observed = Observed.cluster("n1", "n2");

  MigrationHistoryTest() {
    Observed.meta(observed.primitive("a"), "allow-migrate", "true");
  }

  private Element departure(int exitCode) {
    return observed
        .record("n1", "a", "migrate_to", 0, exitCode)
        .set("migrate_source", "n1")
        .set("migrate_target", "n2");
  }

  private Element arrival(int exitCode) {
    return observed
        .record("n2", "a", "migrate_from", 0, exitCode)
        .set("migrate_source", "n1")
        .set("migrate_target", "n2");
  }

  private static List<String> names(List<Node> nodes) {
    return nodes.stream().map(node -> node.name).toList();
  }

  private Primitive read() {
    return Observed.primitive(observed.read(), "a");
  }

  /** Adds the remote node x1, on which a probe found the resource stopped. */
  private void addProbedRemoteNode() {
    observed.primitive("x1").set("provider", "pacemaker").set("type", "remote");
    observed.record("n2", "x1", "start", 0, 0);
    observed.history("n2", "x1").set("provider", "pacemaker").set("type", "remote");
    observed.state("x1").set("remote_node", "true");
    observed.record("x1", "a", "monitor", 0, 7);
  }

  @Test
  void interruptedMigrationToRemoteNodeMayBeActiveThere() {
    addProbedRemoteNode();
    departure(0).set("migrate_target", "x1");
    assertEquals(List.of("n1", "x1"), names(read().seen.activeOn));

    observed.record("n1", "a", "stop", 0, 0);
    assertEquals(List.of("x1"), names(read().seen.activeOn));

    observed.record("x1", "a", "stop", 0, 0);
    assertEquals(List.of(), read().seen.activeOn);
  }

  @Test
  void failedMigrationToRemoteNodeMayBeActiveThere() {
    addProbedRemoteNode();
    departure(1).set("migrate_target", "x1");
    assertEquals(List.of("n1", "x1"), names(read().seen.activeOn));
  }

  @Test
  void laterProbeOnRemoteNodeSupersedesMigration() {
    addProbedRemoteNode();
    departure(0).set("migrate_target", "x1");
    observed.record("n1", "a", "stop", 0, 0);
    observed.history("x1", "a").children().get(0).detach();
    observed.record("x1", "a", "monitor", 0, 5);
    assertEquals(List.of(), read().seen.activeOn);
  }

  @Test
  void withoutFencingDisconnectedRemoteTargetDoesNotBlockRecovery() {
    observed.option("stonith-enabled", "false");
    addProbedRemoteNode();
    departure(0).set("migrate_target", "x1");
    observed.record("n2", "x1", "stop", 0, 0);
    assertEquals(List.of("n1"), names(read().seen.activeOn));
  }

  @Test
  void remoteNodeThatIsLostDuringMigrateFromIsFenced() {
    addProbedRemoteNode();
    observed.record("x1", "a", "migrate_from", 0, 193).set("op-status", "-1").set("call-id", "-1");
    observed.record("n2", "x1", "monitor", 1000, 1);
    Primitive a = read();
    assertEquals(List.of("x1"), names(a.seen.activeOn));
    assertTrue(a.seen.activeOn.get(0).unclean());
  }

  @Test
  void frozenPartitionDoesNotRestartResourceThatMayHaveMigratedToLostMember() {
    observed.option("no-quorum-policy", "freeze").lost("n2");
    observed.record("n2", "a", "monitor", 0, 7);
    departure(0);
    assertEquals(List.of("n1"), names(read().seen.activeOn), "a quorum fences n2 first");

    observed.state("n1").parent().parent().set("have-quorum", "0");
    Decision decision =
        new Scheduler(PolicySet.builtIn())
            .decide(observed.read(), ScoreListener.NONE, synapse -> {});

    assertEquals(List.of("n1", "n2"), names(read().seen.activeOn));
    String summary = String.join("\n", decision.summary().lines()).replaceAll(" +", " ");
    assertTrue(summary.contains("Stop a ( n1 )"), summary);
  }

  /** The probe has replaced the stop on the source, and a reboot has erased the arrival. */
  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2", "n3"})
  void oldMigrationDoesNotFailResourceAfterItsSourceWasProbed(String node) {
    Observed later = Observed.cluster("n1", "n2", "n3");
    later.option("cluster-infrastructure", "rulemaker");
    later.primitive("a");
    later
        .record("n1", "a", "migrate_to", 0, 0)
        .set("migrate_source", "n1")
        .set("migrate_target", "n2");
    List.of("n1", "n2", "n3").forEach(each -> later.record(each, "a", "monitor", 0, 7));
    later.record(node, "a", "start", 0, 0);

    Decision decision =
        new Scheduler(PolicySet.builtIn()).decide(later.read(), ScoreListener.NONE, synapse -> {});

    assertEquals(List.of(node), names(Observed.primitive(later.read(), "a").seen.activeOn));
    String summary = String.join("\n", decision.summary().lines());
    assertFalse(summary.contains("Recover"), summary);
  }

  /** Both nodes have newer results, so neither the departure nor its failure says anything. */
  @ParameterizedTest
  @CsvSource({
    "0, stop, 0, 0, n2",
    "0, monitor, 7, 0, n2",
    "0, monitor, 0, 7, n1",
    "1, stop, 0, 0, n2",
    "1, monitor, 0, 7, n1"
  })
  void migrationIsOverWhenBothNodesHaveNewerResults(
      int departed, String task, int onSource, int onTarget, String activeOn) {
    observed.option("cluster-infrastructure", "rulemaker");
    departure(departed);
    observed.record("n1", "a", task, 0, onSource);
    observed.record("n2", "a", "monitor", 0, onTarget);

    Primitive a = read();

    assertEquals(List.of(activeOn), names(a.seen.activeOn));
    assertEquals(List.of(), a.seen.danglingSources);
    assertNull(a.migrationTarget());
    assertTrue(departed != 0 || !a.hasFailed());
  }

  @Test
  void migrationSourceStillNeedsStopAfterSuccessfulMigrateFrom() {
    departure(0);
    arrival(0);
    Primitive a = read();
    assertEquals(List.of("n1"), names(a.seen.danglingSources));
    assertEquals(List.of("n2"), names(a.seen.activeOn));
    assertEquals(Role.STARTED, a.role());
  }

  @Test
  void migrationIsCompleteAfterStopOnSourceNode() {
    departure(0);
    arrival(0);
    observed.record("n1", "a", "stop", 0, 0);
    Primitive a = read();
    assertEquals(List.of(), a.seen.danglingSources);
    assertEquals(List.of("n2"), names(a.seen.activeOn));
  }

  @Test
  void treatsMigrationWithoutMigrateFromAsInProgress() {
    departure(0);
    observed.record("n2", "a", "start", 0, 193).set("op-status", "-1").set("last-rc-change", "1");
    observed.history("n2", "a").children().get(0).set("operation", "notify").set("rc-code", "0");
    Primitive a = read();
    assertEquals("n1", a.migrationSource().name);
    assertEquals("n2", a.migrationTarget().name);
    assertEquals(List.of("n2", "n1"), names(a.seen.activeOn));
  }

  @Test
  void doesNotAssumeResourceIsActiveOnUnprobedMigrationTarget() {
    departure(0);
    Primitive a = read();
    assertNull(a.migrationSource());
    assertEquals(List.of("n1"), names(a.seen.activeOn));
    assertFalse(a.hasFailed());
  }

  @Test
  void failedMigrateFromLeavesResourceActiveOnBothNodes() {
    departure(0);
    arrival(1);
    Primitive a = read();
    assertEquals(List.of("n2", "n1"), names(a.seen.activeOn));
    assertTrue(a.hasFailed());
  }

  @Test
  void failedMigrateToLeavesResourceActiveOnBothNodes() {
    observed.record("n2", "a", "monitor", 0, 7).set("last-rc-change", "1");
    departure(1);
    Cluster cluster = observed.read();
    Primitive a = Observed.primitive(cluster, "a");
    assertEquals(List.of("n2", "n1"), names(a.seen.activeOn));
    assertTrue(a.hasFailed());
  }

  @Test
  void ignoresMigrationEntryRecordedOnWrongNode() {
    observed
        .record("n2", "a", "migrate_to", 0, 0)
        .set("migrate_source", "n1")
        .set("migrate_target", "n2");
    assertFalse(read().seen.active());
  }
}

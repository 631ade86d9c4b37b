package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.Watcher;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests mutual exclusion when a fault interrupts a live migration. */
class InterruptedMigrationTest extends MutualExclusionSteps {
  private static final String NO_PROBES = "property enable-startup-probes=false\n";

  private static String migratableOn(String node) {
    return "primitive db Dummy meta allow-migrate=true\nlocation home db 100: " + node + "\n";
  }

  /** Migrates db from the leader a, and injects a fault when the given task reaches its node. */
  private void interruptMigration(String configuration, Task task, Runnable fault) {
    assertEquals("a", cluster.machine("b").state().leader());
    cluster.virtual.watch(
        new Watcher() {
          private boolean injected;

          @Override
          public void ordered(String instance, PerformOperation action) {
            if (action.request().is(task) && !injected) {
              injected = true;
              fault.run();
            }
          }
        });
    Element change = parse(configuration).child("configuration");
    cluster.machine("a").ask(new Command.ChangeConfiguration(null, change, "t", "test"));
    cluster.run(5_000);
  }

  @Test
  void resourceThatMigratedToLostExecutorIsNotRestarted() {
    start(migratableOn("a"));
    cluster.fencingWorks(false);
    interruptMigration(
        migratableOn("x"),
        Task.MIGRATE_FROM,
        () -> cluster.partition(List.of("x"), List.of("a", "b", "c")));
    configure(migratableOn("b"));
    submit(new Event.HistoryCleared(null, null, true));

    assertRunsOn("x");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void frozenPartitionDoesNotRestartResourceThatMigratedAway(boolean fencing) {
    String freeze =
        "property no-quorum-policy=freeze stonith-enabled=%s\nlocation members db -inf: x\n"
            .formatted(fencing);
    start(migratableOn("a") + freeze);
    cluster.fencingWorks(false);
    interruptMigration(
        migratableOn("c") + freeze,
        Task.MIGRATE_FROM,
        () -> cluster.partition(List.of("a"), List.of("b", "c", "x")));

    assertRunsOn("c");
  }

  private static Command.ChangeConfiguration changeTo(String configuration) {
    return new Command.ChangeConfiguration(
        null, parse(configuration).child("configuration"), "t", "test");
  }

  private Runnable changing(String configuration) {
    return () -> cluster.after(0, () -> cluster.machine("a").ask(changeTo(configuration)));
  }

  /** A change alone lets the migration complete. */
  private Runnable changingWithTheLeader(String configuration) {
    cluster.migrationMs = 3_000;
    return () -> {
      changing(configuration).run();
      cluster.after(100, () -> cluster.machine("a").step(new MemberInput.Outranked("the test")));
    };
  }

  /** Returns the tasks that a node has run for db. */
  private List<String> tasksOn(String node) {
    return cluster.performed.stream()
        .map(PerformOperation::request)
        .filter(request -> request.resource().equals("db") && request.node().equals(node))
        .filter(request -> !request.reserves())
        .map(OperationRequest::task)
        .toList();
  }

  @Test
  void migrationCompletesDespiteAChange() {
    start(migratableOn("a"));
    String changed = migratableOn("c").replace("meta", "meta target-role=Stopped");

    interruptMigration(migratableOn("c"), Task.MIGRATE_TO, changing(changed));

    assertRunsOn();
    assertEquals(List.of("monitor", "migrate_from", "stop"), tasksOn("c"));
  }

  @Test
  void targetOfInterruptedMigrationIsProbedAfterInstanceWasRemoved() {
    start(migratableOn("a") + NO_PROBES);
    String unique = DB + "clone dbs db meta globally-unique=true target-role=Stopped\n";

    interruptMigration(
        migratableOn("c") + NO_PROBES, Task.MIGRATE_TO, changingWithTheLeader(unique + NO_PROBES));

    assertTrue(cluster.performed.stream().noneMatch(each -> each.request().is(Task.MIGRATE_FROM)));
    assertRunsOn();
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void resourceIsRecoveredOnceProbeShowsThatItHasNotArrived() {
    start(migratableOn("a") + NO_PROBES);

    interruptMigration(
        migratableOn("c") + NO_PROBES, Task.MIGRATE_TO, changingWithTheLeader(migratableOn("a")));

    assertEquals(List.of("start", "migrate_to", "stop", "start"), tasksOn("a"));
    assertRunsOn("a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"migrate_to", "migrate_from"})
  void sourceIsRestartedIfResourceIsClonedDuringMigration(String task) {
    start(migratableOn("a"));
    String clone = "primitive db Dummy meta allow-migrate=true\nclone dbs db\n";

    interruptMigration(migratableOn("c"), Task.of(task), changing(clone));

    assertRunsOn("a", "b", "c", "x");
    assertEquals(List.of("monitor", "start", "migrate_to", "stop", "start"), tasksOn("a"));
    assertEquals(Set.of(), reportedHolders());
  }

  @ParameterizedTest
  @CsvSource({"a, migrate_to", "c, migrate_from"})
  void cleanupClearsAFatalFailureOfAMigration(String node, String task) {
    start(migratableOn("a"));
    cluster
        .virtual
        .actualState()
        .arm(new AgentFault("db", node, task, ExitCode.NOT_CONFIGURED, false, "", 1));
    configure(migratableOn("c"));

    submit(new Event.HistoryCleared(null, null, true));

    assertRunsOn("c");
  }

  @Test
  void cloneInstanceReturnsToItsSourceOnceAfterTheTargetIsLost() {
    String clone =
        """
        primitive db Dummy meta allow-migrate=true
        clone dbs db meta clone-max=1
        location second dbs 50: b
        """;
    start(clone);
    configure(clone + "location home dbs 100: c\n");
    cluster.performed.clear();

    cluster.machine("c").powerOff();
    cluster.run(30_000);
    submit(new Event.AttributeChanged("a", "master-unrelated", "1"));

    assertRunsOn("b");
    assertEquals(
        List.of("start"), tasksOn("b").stream().filter(it -> !it.equals("monitor")).toList());
  }

  @Test
  void cloneInstanceIsPromotedOnceOnItsSourceAfterTheTargetIsLost() {
    String clone =
        """
        primitive db Dummy meta allow-migrate=true
        clone dbs db meta clone-max=1
        location second dbs 50: b
        """;
    start(clone);
    configure(clone + "location home dbs 100: c\n");
    cluster.machine("c").powerOff();
    cluster.run(30_000);
    cluster.performed.clear();

    configure(
        clone.replace("clone-max=1", "clone-max=1 promotable=true")
            + "location primary dbs rule $role=Promoted 100: defined #uname\n");
    submit(new Event.AttributeChanged("a", "master-unrelated", "1"));

    assertEquals(Set.of("b"), cluster.virtual.actualState().promotedNodesOf("db"));
    assertFalse(tasksOn("b").contains("stop"));
  }

  /** The source keeps its {@code migrate_to} entry, but the target loses its half. */
  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void completedMigrationIsNotResumedAfterItsTargetIsRefreshed(String target) {
    start(migratableOn("a"));
    configure(migratableOn(target));
    cluster.performed.clear();

    submit(new Event.HistoryCleared("db", target, false));
    submit(new Event.AttributeChanged("b", "master-unrelated", "1"));

    assertRunsOn(target);
    assertEquals(List.of("monitor"), tasksOn(target));
    assertEquals(List.of(), tasksOn("a"));
  }

  /** The promotion replaces the history entry of the start that followed the migration. */
  @Test
  void completedMigrationDoesNotRestartLaterCloneInstance() {
    start(migratableOn("c"));
    configure(migratableOn("a"));
    cluster.performed.clear();

    configure(PROMOTED_ON_C.replace("ocf:pacemaker:Stateful", "Dummy"));
    submit(new Event.AttributeChanged("b", "master-unrelated", "1"));

    assertEquals(Set.of("c"), cluster.virtual.actualState().promotedNodesOf("db"));
    assertFalse(tasksOn("c").contains("stop"));
  }
}

package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
  void nextLeaderKnowsTargetOfMigrationWithoutItsSource() {
    start(migratableOn("a"));
    List<Holder> committed = new ArrayList<>();
    interruptMigration(
        migratableOn("c"),
        Task.MIGRATE_TO,
        () -> committed.addAll(Holder.read(cluster.machine("b").disk().cib(), Holder.COMMITTED)));
    ExclusionGuard next = new ExclusionGuard(committed);
    next.admit("b", "b-1", 0, List.of());
    next.admit("c", "c-1", 0, List.of());
    OperationRequest start =
        cluster.performed.stream()
            .map(PerformOperation::request)
            .filter(request -> request.is(Task.START) && request.resource().equals("db"))
            .findFirst()
            .orElseThrow();

    assertEquals(
        Set.of(Holder.connected("c", "db")), next.obstacles("b", start, true, node -> false));
    assertRunsOn("c");
    assertEquals(Set.of(), Holder.read(cluster.machine("b").disk().cib(), Holder.COMMITTED));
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

  @Test
  void frozenPartitionDoesNotRestartResourceThatMigratedAway() {
    String freeze = "property no-quorum-policy=freeze\nlocation members db -inf: x\n";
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
  private Runnable changingWhileExecutorRestarts(String configuration) {
    cluster.migrationMs = 3_000;
    return () -> {
      changing(configuration).run();
      cluster.after(
          0,
          () -> {
            cluster.machine("x").kill();
            cluster.machine("x").start();
          });
    };
  }

  /** Returns the tasks that a node has run for db. */
  private List<String> tasksOn(String node) {
    return cluster.performed.stream()
        .map(PerformOperation::request)
        .filter(request -> request.resource().equals("db") && request.node().equals(node))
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
        migratableOn("c") + NO_PROBES,
        Task.MIGRATE_TO,
        changingWhileExecutorRestarts(unique + NO_PROBES));

    assertTrue(cluster.performed.stream().noneMatch(each -> each.request().is(Task.MIGRATE_FROM)));
    assertRunsOn();
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void resourceIsRecoveredOnceProbeShowsThatItHasNotArrived() {
    start(migratableOn("a") + NO_PROBES);

    interruptMigration(
        migratableOn("c") + NO_PROBES,
        Task.MIGRATE_TO,
        changingWhileExecutorRestarts(migratableOn("a")));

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

  /** The promotion replaces the history entry of the start that followed the migration. */
  @Test
  void completedMigrationDoesNotRestartLaterCloneInstance() {
    start(migratableOn("c"));
    configure(migratableOn("a"));
    cluster.performed.clear();

    configure(PROMOTED_ON_C.replace("ocf:pacemaker:Stateful", "Dummy"));
    submit(new Event.AttributeChanged("b", "unrelated", "1"));

    assertEquals(Set.of("c"), cluster.virtual.actualState().promotedNodesOf("db"));
    assertFalse(tasksOn("c").contains("stop"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void resourceIsDeletedOnlyAfterItsMigrationIsResolved(boolean fencing) {
    String options = "property stonith-enabled=" + fencing + "\n";
    start(migratableOn("a") + options);
    cluster.virtual.actualState().arm(new AgentFault("db", "a", "migrate_to", 1, true, "", 1));
    configure(migratableOn("c") + options);

    Reply reply = cluster.machine("b").answer(changeTo(options));
    cluster.machine("a").powerOff();
    cluster.run(60_000);

    assertEquals(Set.of(), reportedHolders());
    String reason = assertInstanceOf(Reply.Refused.class, reply).text();
    assertTrue(reason.contains("live migration to c"), reason);
    assertRunsOn("c");
    configure(options);
    assertRunsOn();
    assertEquals(Set.of(), reportedHolders());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void resourceIsNotMigratedWhileItsDeletionIsReplicated(boolean fencing) {
    String options = "property stonith-enabled=" + fencing + "\n";
    start(migratableOn("a") + options);
    cluster.setDiskLatency(200);

    cluster.machine("a").ask(changeTo(options));
    cluster
        .machine("a")
        .ask(new Command.SubmitEvent(new Event.AttributeChanged("a", "standby", "true")));
    for (int i = 0; i < 40; i++) {
      cluster.run(50);
      assertEquals(Set.of(), Holder.read(cluster.machine("b").disk().cib(), Holder.COMMITTED));
    }

    assertFalse(tasksOn("a").contains("migrate_to"));
    assertRunsOn();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Delay", "Dummy params state=other"})
  void resourceIsRedefinedOnlyAfterItsMigrationIsResolved(String definition) {
    start(migratableOn("a"));
    cluster.virtual.actualState().arm(new AgentFault("db", "a", "migrate_to", 1, true, "", 1));
    configure(migratableOn("c"));
    String changed = migratableOn("c").replace("Dummy", definition);

    Reply reply = cluster.machine("b").answer(changeTo(changed).withOverrides(true, 0));
    cluster.machine("a").powerOff();
    cluster.run(60_000);

    String reason = assertInstanceOf(Reply.Refused.class, reply).text();
    assertTrue(reason.contains("live migration to c"), reason);
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(changeTo(changed)));
    cluster.run(60_000);
    assertRunsOn("c");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rsc_template t Dummy params state=old\nprimitive db @t meta allow-migrate=true",
        "primitive db Dummy meta allow-migrate=true\ngroup g db params state=old"
      })
  void inheritedParametersCannotChangeDuringMigration(String resources) {
    start(resources + "\nlocation home db 100: a\n");
    cluster.virtual.actualState().arm(new AgentFault("db", "a", "migrate_to", 1, true, "", 1));
    String moved = resources + "\nlocation home db 100: c\n";
    configure(moved);

    Reply reply = cluster.machine("b").answer(changeTo(moved.replace("=old", "=new")));

    assertTrue(assertInstanceOf(Reply.Refused.class, reply).text().contains("live migration to c"));
  }

  @Test
  void resourceIsNotMigratedWithParametersThatAreBeingReplaced() {
    start(migratableOn("a"));
    cluster.setDiskLatency(200);
    configure(migratableOn("a") + "property stonith-enabled=false\n");
    String changed = migratableOn("a").replace("Dummy", "Dummy params state=other");

    cluster.machine("a").ask(changeTo(changed + "property stonith-enabled=false\n"));
    submit(new Event.AttributeChanged("a", "standby", "true"));

    assertRunsOn("c");
    assertTrue(
        cluster.performed.stream()
            .map(PerformOperation::request)
            .filter(each -> each.is(Task.MIGRATE_TO))
            .allMatch(each -> each.parameters().containsKey("state")));
  }

  @Test
  void confirmingLostTargetPermitsDeletion() {
    start(migratableOn("a"));
    cluster.fencingWorks(false);
    interruptMigration(migratableOn("c"), Task.MIGRATE_TO, cluster.machine("c")::powerOff);
    Reply reply = cluster.machine("b").answer(changeTo(""));
    assertTrue(assertInstanceOf(Reply.Refused.class, reply).text().contains("fence confirm c"));

    cluster.machine("b").answer(new Command.ConfirmDown("c"));
    configure("");

    assertRunsOn();
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void targetOfResourceWhoseDeletionWasForcedCanBeReleased() {
    start(migratableOn("a") + NO_PROBES);
    cluster.virtual.actualState().arm(new AgentFault("db", "a", "migrate_to", 1, true, "", 1));
    configure(migratableOn("c") + NO_PROBES);
    assertInstanceOf(
        Reply.Done.class, cluster.machine("b").answer(changeTo("").withOverrides(true, 0)));
    cluster.machine("a").powerOff();
    cluster.run(60_000);
    assertEquals(Set.of(Holder.connected("c", "db")), reportedHolders());

    ask(new Command.ReleaseResource("db", "c"));

    assertEquals(Set.of(), reportedHolders());
  }
}

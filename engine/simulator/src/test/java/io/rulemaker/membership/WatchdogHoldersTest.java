package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.FenceNode;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a watchdog wait never releases a resource on a member that is not reset. The members
 * are the leader a, and b and c.
 */
class WatchdogHoldersTest {
  private static final String UNMANAGED = "is-managed=false";
  private static final String MANAGED = "is-managed=true";
  private static final String MIGRATABLE = "allow-migrate=true";

  private ScriptedCluster cluster;

  @AfterEach
  void assertNeverActiveTwice() {
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "c"})
  void memberThatLeftResourceRunningIsNotFencedByWaiting(String node) {
    leaveRunning(node);

    cluster.machine("b").ask(new Command.FenceNow(node, "reboot"));
    cluster.run(60_000);
    assertEquals(Set.of(node), cluster.nodesOf("db"));

    cluster.machine(node).powerOff();
    cluster.machine("b").answer(new Command.ConfirmDown(node));
    cluster.run(10_000);
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void waitOfEarlierTermDoesNotCompleteManualFencing() {
    start("c", MANAGED);
    List<FenceNode> waits = new ArrayList<>();
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void fencing(SimulatedService service, FenceNode action) {
            waits.add(action);
          }
        });
    cluster.machine("a").ask(new Command.FenceNow("c", "reboot"));
    cluster.until(() -> !waits.isEmpty());

    FencingResult done = new FencingResult(FencingResult.Outcome.DONE, "", FencingResult.WATCHDOG);
    cluster
        .virtual
        .machine("a")
        .service()
        .happened(new Event.FencingFinished(null, waits.get(0).request(), done));
    cluster.run(60_000);

    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void startupFencingDoesNotWaitForMemberThatLeftResourceRunning() {
    leaveRunning("c");

    List.of("a", "b").forEach(node -> cluster.machine(node).powerOff());
    List.of("a", "b").forEach(node -> cluster.machine(node).start());
    cluster.run(120_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @Test
  void memberThatReturnsIsFencedByItsWatchdogAgain() {
    leaveRunning("c");
    cluster.machine("c").start();
    cluster.run(10_000);

    cluster.machine("c").pause(true);
    cluster.run(60_000);

    assertFailedOverFrom("c");
  }

  @Test
  void memberThatLeavesResourceRunningWithoutQuorumIsReset() {
    start("c", MANAGED);
    configure("c", UNMANAGED);

    isolate("c");
    cluster.until(() -> "c".equals(cluster.machine("c").state().leader()));
    shutDown("c");
    configure("c", MANAGED);
    cluster.run(60_000);

    assertFailedOverFrom("c");
  }

  @Test
  void memberThatLeavesDuringItsWatchdogWaitIsReset() {
    start("c", MANAGED);
    configure("c", UNMANAGED);

    cluster.machine("a").ask(new Command.FenceNow("c", "reboot"));
    shutDown("c");
    configure("c", MANAGED);
    cluster.run(60_000);

    assertFailedOverFrom("c");
  }

  @Test
  void shutdownOfAllMembersInMaintenanceModeResetsNone() {
    start("c", MANAGED);
    cluster.setProperty("maintenance-mode", "true");
    cluster.run(5_000);

    List.of("a", "b", "c").forEach(this::shutDown);
    cluster.run(60_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @ParameterizedTest
  @CsvSource({"a, false", "c, false", "c, true"})
  void isolatedTargetOfLiveMigrationIsReset(String target, boolean restarts) {
    start("b", MIGRATABLE);
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void ordered(String instance, PerformOperation action) {
            if (action.request().is(Task.MIGRATE_TO)) {
              isolate(target);
              if (restarts) {
                cluster.after(500, cluster.machine(target)::kill);
                cluster.after(1_000, cluster.machine(target)::start);
              }
            }
          }
        });

    configure(target, MIGRATABLE);
    cluster.run(60_000);

    assertFailedOverFrom(target);
  }

  @Test
  void idleMemberIsNotResetAfterItsMigrationsHaveEnded() {
    start("b", MIGRATABLE);
    configure("c", MIGRATABLE);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    configure("b", MIGRATABLE);

    isolate("c");
    cluster.run(60_000);

    assertTrue(cluster.virtual.machine("c").isOn());
  }

  @Test
  void formerMigrationTargetThatStopsItsResourcesInTimeIsNotReset() {
    start("b", MIGRATABLE);
    configure("c", MIGRATABLE);

    isolate("c");
    cluster.run(60_000);

    assertTrue(cluster.virtual.machine("c").isOn());
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
  }

  private void assertFailedOverFrom(String node) {
    assertFalse(cluster.virtual.machine(node).isOn(), node + " was not reset");
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
  }

  private void leaveRunning(String node) {
    start(node, MANAGED);
    configure(node, UNMANAGED);
    shutDown(node);
    configure(node, MANAGED);
  }

  private void shutDown(String node) {
    cluster.machine(node).ask(new Command.SubmitEvent(new Event.ShutdownRequested(node)));
    cluster.until(() -> cluster.machine(node).left != null);
    cluster.run(5_000);
  }

  private void isolate(String node) {
    cluster.partition(
        List.of(node),
        cluster.machines.keySet().stream().filter(each -> !each.equals(node)).toList());
  }

  private void start(String home, String meta) {
    Element cib = cib(home, meta);
    cib.getOrCreateChild("status");
    cluster = new ScriptedCluster(CibWriter.write(cib), "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    cluster.run(2_000);
  }

  private void configure(String home, String meta) {
    Command change =
        new Command.ChangeConfiguration(null, cib(home, meta).child("configuration"), "t", "test");
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(change));
    cluster.run(3_000);
  }

  private static Element cib(String home, String meta) {
    String text =
        """
        node 1: a
        node 2: b
        node 3: c
        property stonith-watchdog-timeout=-1 have-watchdog=true
        primitive db Dummy meta %s
        location home db 100: %s
        """
            .formatted(meta, home);
    try {
      return ClusterReader.parse(text, "the test", ClusterReader.Status.NONE);
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }
}

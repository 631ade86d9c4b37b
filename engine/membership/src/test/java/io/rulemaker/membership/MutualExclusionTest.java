package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Holder;
import io.rulemaker.controller.Holder.Contact;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.membership.leader.registry.ExclusionGuard;
import io.rulemaker.scenarios.virtual.ActualState;
import io.rulemaker.scenarios.virtual.AgentFault;
import io.rulemaker.scenarios.virtual.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the operator commands after which the status no longer shows where a resource runs. The
 * nodes are the members a, b and c, and the executor x.
 */
class MutualExclusionTest {
  private static final String BASE =
      """
      node 1: a
      node 2: b
      node 3: c
      node x:remote
      primitive x ocf:pacemaker:remote op monitor interval=1s
      primitive power stonith:fence_test
      property stonith-max-attempts=1
      """;
  private static final String DB = "primitive db Dummy op monitor interval=10s\n";
  private static final String MAINTENANCE = "property maintenance-mode=true\n";
  private static final String PROMOTED_ON_C =
      """
      primitive db ocf:pacemaker:Stateful op monitor interval=11s role=Promoted
      clone dbs db meta promotable=true
      location primary dbs rule $role=Promoted 1000: #uname eq c
      """;

  private ScriptedCluster cluster;

  private static Element parse(String text) {
    try {
      return ClusterReader.parse(BASE + text, "the test", ClusterReader.Status.NONE);
    } catch (CibException e) {
      throw new AssertionError(e);
    }
  }

  private static String preferring(String node) {
    return DB + "location home db 100: " + node + "\n";
  }

  /** Returns a configuration that allows and probes db on one node only. */
  private static String onlyOn(String node) {
    return DB + "location home db resource-discovery=exclusive 100: " + node + "\n";
  }

  private void start(String text) {
    Element cib = parse(text);
    cib.getOrCreateChild("status");
    cluster = new ScriptedCluster(false, false, CibWriter.write(cib), "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
  }

  private void ask(Command command) {
    assertInstanceOf(Reply.Done.class, cluster.machine("b").answer(command));
    cluster.run(10_000);
  }

  private void configure(String text) {
    ask(new Command.ChangeConfiguration(null, parse(text).child("configuration"), "t", "test"));
  }

  private void submit(Event event) {
    ask(new Command.SubmitEvent(event));
  }

  private Set<Holder> reportedHolders() {
    return Holder.read(cluster.machine("b").state().cib(), Holder.REPORTED);
  }

  private void assertRunsOn(String... nodes) {
    assertEquals(Set.of(nodes), cluster.nodesOf("db"), cluster::describe);
  }

  @AfterEach
  void assertNeverActiveTwice() {
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void refreshAndCleanupDoNotReplaceFencing(String node) {
    start(onlyOn(node));
    cluster.fencingWorks(false);
    cluster.machine(node).kill();
    cluster.run(5_000);

    configure(onlyOn("b"));
    submit(new Event.HistoryCleared(null, node, false));
    submit(new Event.HistoryCleared(null, null, true));
    assertRunsOn(node);

    cluster.machine(node).powerOff();
    ask(new Command.ConfirmDown(node));
    assertRunsOn("b");
  }

  @Test
  void shutdownAttributeDoesNotReplaceFencing() {
    start(preferring("c"));
    cluster.fencingWorks(false);
    cluster.machine("c").kill();
    cluster.run(5_000);

    submit(new Event.HistoryCleared("db", "c", false));
    submit(new Event.AttributeChanged("c", "shutdown", "1"));
    assertRunsOn("c");
  }

  @Test
  void leaderFencesLostNodeThatSchedulerConsidersDown() {
    String elsewhere = "location not-c power -inf: c\nlocation not-x x -inf: c\n";
    start(elsewhere);
    cluster.fencingWorks(false);
    cluster.machine("c").kill();
    cluster.run(5_000);
    submit(new Event.AttributeChanged("c", "shutdown", "1"));

    configure(elsewhere + DB);
    assertRunsOn();
    assertEquals(Set.of(Holder.ofAnything("c", Contact.LOST)), reportedHolders());

    cluster.fencingWorks(true);
    cluster.run(40_000);
    assertEquals(1, cluster.nodesOf("db").size());
    assertEquals(Set.of(), reportedHolders());
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void cleanupDoesNotForgetFailedStopOnNodeThatIsNotProbed(String node) {
    start(onlyOn(node));
    cluster.fencingWorks(false);
    cluster
        .virtual
        .actualState()
        .arm(new AgentFault("db", node, "stop", ExitCode.ERROR, false, "busy", -1));
    configure(onlyOn("b"));

    submit(new Event.HistoryCleared("db", null, true));
    assertRunsOn(node);

    cluster.virtual.actualState().repair("db", node);
    submit(new Event.HistoryCleared(null, null, true));
    cluster.run(40_000);
    assertRunsOn("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void bannedResourceIsStoppedAfterRefreshWithoutProbes(String node) {
    String noProbes = "property enable-startup-probes=false\n";
    start(preferring(node) + noProbes);
    configure(preferring(node) + noProbes + MAINTENANCE);

    submit(new Event.HistoryCleared("db", null, false));
    configure(preferring(node) + noProbes + "location nowhere db rule -inf: defined #uname\n");

    assertRunsOn();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "c"})
  void memberStopsResourceWhoseHistoryIsClearedDuringItsShutdown(String node) {
    start(onlyOn(node));
    cluster.fencingWorks(false);
    cluster
        .virtual
        .actualState()
        .arm(new AgentFault("db", node, "stop", ExitCode.ERROR, false, "busy", 1));
    configure(onlyOn("b"));
    submit(new Event.ShutdownRequested(node));

    submit(new Event.HistoryCleared("db", node, false));

    assertRunsOn("b");
    assertNotNull(cluster.machine(node).left);
  }

  @Test
  void restartedServiceHoldsWhatItsPredecessorStarted() {
    String noProbes = "property enable-startup-probes=false\n";
    start(preferring("c") + noProbes);
    configure(preferring("c") + noProbes + MAINTENANCE);
    submit(new Event.ShutdownRequested("c"));
    configure(preferring("a") + noProbes);
    // The node is admitted long before its own probe finds the resource.
    cluster
        .virtual
        .actualState()
        .arm(new AgentFault("db", "c", "probe", ExitCode.ERROR, true, "", 1));

    cluster.machine("c").start();
    cluster.run(10_000);
    assertRunsOn("c");

    cluster.run(60_000);
    assertRunsOn("a");
  }

  private void leaveResourceRunningOn(String node) {
    start(preferring(node));
    configure(preferring(node) + MAINTENANCE);
    submit(new Event.ShutdownRequested(node));
    configure(preferring(node));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "c"})
  void resourceThatNodeLeftRunningIsBlockedUntilNodeRejoins(String node) {
    leaveResourceRunningOn(node);

    assertRunsOn(node);
    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of(new Holder(node, Contact.LEFT, "db", false)), reportedHolders());
    assertTrue(cluster.machine(node).left.endsWith("running here: db"), cluster.machine(node).left);

    cluster.machine(node).start();
    cluster.settle();
    assertEquals(Set.of(), reportedHolders());
    configure(preferring("b"));
    assertRunsOn("b");
  }

  @Test
  void resourceThatNodeLeftRunningStaysBlockedAfterRestartOfAllMembers() {
    leaveResourceRunningOn("c");
    for (String node : List.of("a", "b")) {
      cluster.machine(node).powerOff();
    }
    // Startup fencing would release the holder.
    cluster.fencingWorks(false);
    cluster.machine("a").start();
    cluster.machine("b").start();
    cluster.run(30_000);
    configure(preferring("c") + "property stonith-enabled=false\n");

    assertRunsOn("c");

    cluster.machine("c").powerOff();
    ask(new Command.ConfirmDown("c"));
    assertEquals(1, cluster.nodesOf("db").size());
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void memberThatLeftResourceRunningIsRemovedOnlyOnceItIsDown() {
    start(preferring("c"));
    configure(preferring("c") + MAINTENANCE);

    ask(new Command.RemoveMember("c"));

    assertRunsOn("c");
    assertEquals(Set.of("a", "b", "c"), memberNames());
    cluster.machine("c").powerOff();
    ask(new Command.ConfirmDown("c"));
    assertEquals(Set.of("a", "b"), memberNames());
  }

  private Set<String> memberNames() {
    return Members.of(cluster.machine("b").state().cib()).orElseThrow().names();
  }

  @Test
  void blockedResourceDoesNotBlockOtherResources() {
    leaveResourceRunningOn("c");

    configure(preferring("c") + "primitive web Dummy\nprimitive app Dummy\norder o web app\n");

    assertRunsOn("c");
    assertEquals(1, cluster.nodesOf("app").size());
  }

  @Test
  void resourceThatIsOrderedAfterBlockedPromotionDoesNotStart() {
    String promotable =
        """
        primitive db ocf:pacemaker:Stateful
        clone dbs db meta promotable=true clone-max=3 notify=true
        location members dbs -inf: x
        location first dbs rule $role=Promoted 1000: #uname eq c
        location second dbs rule $role=Promoted 500: #uname eq b
        """;
    start(promotable);
    configure(promotable + MAINTENANCE);
    submit(new Event.ShutdownRequested("c"));

    configure(promotable + "primitive app Dummy\norder o Mandatory: dbs:promote app:start\n");

    assertEquals(Set.of("c"), cluster.virtual.actualState().promotedNodesOf("db"));
    assertEquals(Set.of(), cluster.nodesOf("app"));
  }

  @Test
  void unclonedResourceStartsOnlyAfterItsFormerInstanceHasStopped() {
    start(DB + "clone dbs db meta clone-max=1 globally-unique=true\nlocation home dbs 100: a\n");
    cluster.stopMs = 5_000;

    configure(preferring("c"));

    assertRunsOn("c");
  }

  @Test
  void resourceThatDoesNotRequireFencingFailsOverWhileFencingFails() {
    start(preferring("c").replace("Dummy", "Dummy meta requires=quorum"));
    cluster.fencingWorks(false);

    cluster.machine("c").powerOff();
    cluster.run(10_000);

    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void resourceThatStatusShowsAsStoppedIsFoundAgain() {
    String unmanaged =
        "primitive db Dummy params state=%s meta is-managed=%s op monitor interval=10s\n";
    start(unmanaged.formatted("/run/old", true) + "location home db 100: c\n");
    // The monitor with the new parameter does not find the running instance.
    configure(unmanaged.formatted("/run/new", false));
    configure(
        unmanaged.formatted("/run/new", true) + "location nowhere db rule -inf: defined #uname\n");

    assertRunsOn();
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void deletedResourceIsStoppedAfterItsHistoryWasCleared(String node) {
    start(preferring(node));
    configure(MAINTENANCE);
    submit(new Event.HistoryCleared(null, null, false));
    assertRunsOn(node);

    configure("");
    assertRunsOn();
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void cleanupRetriesFailedStopOfDeletedResource() {
    start(preferring("c"));
    cluster.fencingWorks(false);
    cluster
        .virtual
        .actualState()
        .arm(new AgentFault("db", "c", "stop", ExitCode.ERROR, false, "busy", 1));
    configure("");
    assertRunsOn("c");

    submit(new Event.HistoryCleared(null, null, true));
    assertRunsOn();
  }

  @Test
  void uniqueInstancesAreStoppedWhenTheirCloneBecomesAnonymous() {
    String clone =
        DB
            + "primitive app Dummy\ngroup g db app\nclone gs g meta clone-max=2 globally-unique=%s\n";
    start(clone.formatted(true));
    configure(clone.formatted(false));

    assertEquals(2, cluster.nodesOf("db").size());
    for (String node : cluster.nodesOf("db")) {
      Set<String> running = cluster.virtual.actualState().servicesOn(node);
      assertTrue(running.containsAll(Set.of("db", "app")), running::toString);
      assertTrue(running.stream().noneMatch(id -> id.contains(":")), running::toString);
    }
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void resourceThatIsDeletedDuringRefreshIsStopped() {
    start(preferring("c"));
    cluster.machine("b").ask(new Command.SubmitEvent(new Event.HistoryCleared(null, null, false)));
    configure("");

    assertRunsOn();
  }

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

    assertEquals(Set.of(Holder.connected("c", "db")), next.obstacles("b", start, true));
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

  @Test
  void refreshOfPromotedInstanceCausesNoSecondPromotion() {
    start(
        """
        primitive db ocf:pacemaker:Stateful
        clone dbs db meta promotable=true clone-max=3
        location members dbs -inf: x
        location first dbs rule $role=Promoted 1000: #uname eq c
        location second dbs rule $role=Promoted 500: #uname eq b
        """);
    // The first event starts a probe, so that one decision follows the other two.
    for (Event event :
        List.of(
            new Event.HistoryCleared("power", "a", false),
            new Event.HistoryCleared("db", "c", false),
            new Event.ShutdownRequested("c"))) {
      cluster.machine("a").ask(new Command.SubmitEvent(event));
    }
    cluster.run(10_000);

    assertEquals(Set.of("b"), cluster.virtual.actualState().promotedNodesOf("db"));
  }

  @Test
  void deletingLostExecutorDoesNotReplaceFencing() {
    start(preferring("x"));
    cluster.fencingWorks(false);
    cluster.machine("x").kill();
    cluster.run(5_000);
    Element configuration = parse(DB).child("configuration");
    configuration.findAll(each -> "x".equals(each.id())).forEach(Element::detach);
    cluster.machine("b").answer(new Command.ChangeConfiguration(null, configuration, "t", "test"));
    cluster.run(10_000);

    assertRunsOn("x");
  }

  @Test
  void instanceInMaintenanceKeepsItsHistoryWhenItsAgentIsReplaced() {
    String clone = DB + "clone dbs db\nlocation members dbs -inf: x\n";
    start(clone);
    submit(new Event.AttributeChanged("c", "maintenance", "true"));
    configure(clone.replace("Dummy", "Delay"));

    assertRunsOn("a", "b", "c");
    Element state = StatusDocument.stateOf(cluster.machine("b").state().cib(), "c").orElseThrow();
    assertTrue(state.descendants("lrm_rsc_op").stream().anyMatch(op -> op.id().startsWith("db_")));
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void resourceIsProbedIfCancelingItsMonitorErasesItsHistory() {
    start(preferring("c"));
    cluster.virtual.watch(
        new Watcher() {
          private int refreshes;

          @Override
          public void called(String node, OperationRequest request) {
            if (request.intervalMs() == 7_000 && refreshes++ == 0) {
              Event refresh = new Event.HistoryCleared("db", "c", false);
              cluster.after(0, () -> cluster.machine("a").ask(new Command.SubmitEvent(refresh)));
            }
          }
        });
    String changed = preferring("c").replace("10s", "7s");
    configure(changed);
    configure(changed + MAINTENANCE);

    Element state = StatusDocument.stateOf(cluster.machine("b").state().cib(), "c").orElseThrow();
    assertTrue(state.descendants("lrm_rsc_op").stream().anyMatch(op -> op.id().startsWith("db_")));
  }

  @ParameterizedTest
  @CsvSource({"Optional, 1", "Serialize, 1", "Mandatory, 0"})
  void blockedGroupBlocksOnlyResourcesThatRequireIt(String kind, int instances) {
    leaveResourceRunningOn("c");
    configure(
        DB
            + "primitive app Dummy\ngroup g db app\nprimitive web Dummy\norder o "
            + kind
            + ": g web\n");

    assertRunsOn("c");
    assertEquals(Set.of(), cluster.nodesOf("app"));
    assertEquals(instances, cluster.nodesOf("web").size());
  }

  @Test
  void promotableCloneConvergesAfterBecomingAnonymous() {
    String clone =
        """
        primitive db ocf:pacemaker:Stateful
        clone dbs db meta promotable=true globally-unique=%s clone-max=3 clone-node-max=1
        location members dbs -inf: x
        location primary dbs rule $role=Promoted 100: defined #uname
        """;
    start(clone.formatted(true));
    configure(clone.formatted(false));

    assertTrue(cluster.machine("b").state().settled());
    assertRunsOn("a", "b", "c");
    assertEquals(1, cluster.virtual.actualState().promotedNodesOf("db").size());
  }

  @Test
  void memberStopsResourceWhoseFailedProbeIsClearedDuringItsShutdown() {
    start("");
    cluster.fencingWorks(false);
    ActualState actual = cluster.virtual.actualState();
    actual.place("c", "db", ActualState.Service.RUNNING);
    actual.arm(new AgentFault("db", "c", "probe", ExitCode.ERROR, false, "", 1));
    actual.arm(new AgentFault("db", "c", "stop", ExitCode.ERROR, false, "busy", 1));
    configure(onlyOn("c"));
    configure(onlyOn("c") + "property enable-startup-probes=false\n");
    submit(new Event.ShutdownRequested("c"));
    assertRunsOn("c");

    submit(new Event.HistoryCleared("db", "c", false));

    assertRunsOn();
    assertNotNull(cluster.machine("c").left);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", DB + "clone dbs db meta globally-unique=true target-role=Stopped\n"})
  void maintenanceOfOneNodeDoesNotKeepRemovedInstancesRunningOnOthers(String configuration) {
    start(DB + "clone dbs db\n");
    submit(new Event.AttributeChanged("b", "maintenance", "true"));

    configure(configuration);
    assertRunsOn("b");

    submit(new Event.AttributeChanged("b", "maintenance", null));
    assertRunsOn();
  }

  @Test
  void targetOfInterruptedMigrationIsProbedAfterResourceWasDeleted() {
    String noProbes = "property enable-startup-probes=false\n";
    start(migratableOn("a") + noProbes);
    Element deleted = parse(noProbes).child("configuration");

    interruptMigration(
        migratableOn("c") + noProbes,
        Task.MIGRATE_TO,
        () ->
            cluster.after(
                0,
                () ->
                    cluster
                        .machine("a")
                        .ask(new Command.ChangeConfiguration(null, deleted, "t", "test"))));

    assertTrue(cluster.performed.stream().noneMatch(each -> each.request().is(Task.MIGRATE_FROM)));
    assertRunsOn();
    assertEquals(Set.of(), reportedHolders());
  }

  @Test
  void deletedCloneIsStoppedAlthoughItsHistoryHasOnlyNotifications() {
    String clone = DB + "clone dbs db meta notify=true\n";
    start(clone);
    cluster.stopMs = 15_000;
    configure(clone + "location away dbs -inf: c\n");
    cluster.stopMs = 10;

    cluster.machine("a").ask(new Command.SubmitEvent(new Event.HistoryCleared("db", null, false)));
    configure("");

    assertRunsOn();
  }

  @Test
  void newLeaderWaitsForStopInProgressInsteadOfDemotingAgain() {
    start(PROMOTED_ON_C);
    cluster.stopMs = 15_000;
    configure(PROMOTED_ON_C + "location away dbs -inf: c\n");

    cluster.machine("a").powerOff();
    cluster.settle();

    assertRunsOn("b", "x");
    String status = CibWriter.write(cluster.machine("b").state().cib().child("status"));
    assertFalse(status.contains("fail-count-db"), status);
  }

  @Test
  void promotableCloneConvergesAfterBecomingPrimitive() {
    start(PROMOTED_ON_C.replace("eq c", "eq a"));

    configure("primitive db ocf:pacemaker:Stateful\nproperty batch-limit=1\n");

    assertTrue(cluster.machine("b").state().settled());
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void overlookedResourceIsProbedIfItsStartOnSameNodeIsRefused() {
    start(
        preferring("b")
            + "location not-c power -inf: c\nlocation not-x x -inf: c\n"
            + "property enable-startup-probes=false\n");
    cluster.fencingWorks(false);
    cluster.machine("c").kill();
    cluster.run(5_000);
    submit(new Event.AttributeChanged("c", "shutdown", "1"));

    submit(new Event.HistoryCleared("db", "b", false));

    Element state = StatusDocument.stateOf(cluster.machine("b").state().cib(), "b").orElseThrow();
    assertTrue(state.descendants("lrm_rsc_op").stream().anyMatch(op -> op.id().startsWith("db_")));
  }
}

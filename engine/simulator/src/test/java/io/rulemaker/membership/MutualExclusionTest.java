package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Holder.Contact;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.Watcher;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the operator commands after which the status no longer shows where a resource runs. */
class MutualExclusionTest extends MutualExclusionSteps {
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

    Element state = NodeState.of(cluster.machine("b").state().cib(), "c").xml();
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

    Element state = NodeState.of(cluster.machine("b").state().cib(), "b").xml();
    assertTrue(state.descendants("lrm_rsc_op").stream().anyMatch(op -> op.id().startsWith("db_")));
  }
}

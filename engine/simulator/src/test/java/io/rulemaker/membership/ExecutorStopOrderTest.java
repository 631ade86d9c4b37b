package io.rulemaker.membership;

import static io.rulemaker.membership.CrmshClusters.changes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.simulator.ActualState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order in which an executor without a leader stops the resources that it has found. */
class ExecutorStopOrderTest {
  /** Neither this order nor that of the names is the order of the stops, or its reverse. */
  private static final String RESOURCES =
      """
      primitive power stonith:fence_test
      primitive db ocf:heartbeat:Dummy
      primitive web ocf:heartbeat:Dummy
      primitive fs ocf:heartbeat:Dummy
      node x:remote
      location on-x /^(db|web|fs|all|disks)$/ rule -inf: #uname ne x
      """;

  private static final String CHAIN = "order chain fs db web\n";
  private static final List<String> STOPS = List.of("stop web x", "stop db x", "stop fs x");

  private static ScriptedCluster findRunning(String constraints) throws CibException {
    ScriptedCluster cluster = CrmshClusters.of(RESOURCES + constraints);
    for (String resource : List.of("db", "web", "fs")) {
      cluster.virtual.actualState().place("x", resource, new ActualState.Service(false, 0));
    }
    cluster.startAll();
    cluster.settle();
    assertEquals(List.of(), changes(cluster));
    return cluster;
  }

  private static void isolate(ScriptedCluster cluster) {
    cluster.fencingWorks(false);
    cluster.partition(List.of("x"), List.of("a", "b", "c"));
    cluster.run(2 * ScriptedCluster.ISOLATION_TIMEOUT_MS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        CHAIN,
        "group all fs db web\n",
        CHAIN + "colocation reversed inf: fs web\n",
        "order one web:stop db:stop symmetrical=false\norder two db:stop fs:stop symmetrical=false\n"
      })
  void stopsInTheConfiguredOrder(String constraints) throws CibException {
    ScriptedCluster cluster = findRunning(constraints);

    isolate(cluster);

    assertEquals(STOPS, changes(cluster));
  }

  @Test
  void remembersTheOrderAcrossACrashOfItsService() throws CibException {
    ScriptedCluster cluster = findRunning(CHAIN);
    cluster.machine("x").kill();
    cluster.machine("x").start();
    isolate(cluster);

    cluster.machine("x").answer(new Command.SubmitEvent(new Event.ShutdownRequested("x")));
    cluster.run(1_000);

    assertEquals(STOPS, changes(cluster));
  }

  @Test
  void demotesBetweenTheStops() throws CibException {
    ScriptedCluster cluster =
        CrmshClusters.of(
            RESOURCES
                + CHAIN
                + """
                primitive disk ocf:pacemaker:Stateful
                clone disks disk meta promotable=true clone-max=1
                location primary disks role=Promoted 100: x
                order mount disks:promote fs:start
                """);
    cluster.startAll();
    cluster.settle();
    cluster.performed.clear();

    isolate(cluster);

    assertEquals(
        List.of("stop web x", "stop db x", "stop fs x", "demote disk x", "stop disk x"),
        changes(cluster));
  }

  @Test
  void appliesThePolicyAfterARestartWithoutALeader() throws CibException {
    ScriptedCluster cluster = findRunning(CHAIN);
    cluster.fencingWorks(false);
    cluster.partition(List.of("x"), List.of("a", "b", "c"));
    cluster.machine("x").kill();
    cluster.machine("x").start();

    isolate(cluster);

    assertEquals(STOPS, changes(cluster));
  }

  @Test
  void remembersAFreezeAcrossARestart() throws CibException {
    ScriptedCluster cluster = findRunning(CHAIN + "property no-quorum-policy=freeze\n");
    cluster.fencingWorks(false);
    cluster.partition(List.of("x"), List.of("a", "b", "c"));
    cluster.machine("x").kill();
    cluster.machine("x").start();

    isolate(cluster);

    assertEquals(List.of(), changes(cluster));
  }

  @Test
  void successfulStopOfAProbedResourceIsNoFailure() throws CibException {
    ScriptedCluster cluster = findRunning(CHAIN);
    cluster.performed.clear();

    isolate(cluster);

    assertEquals(
        List.of(false, false, false),
        cluster.performed.stream()
            .map(PerformOperation::request)
            .filter(request -> request.node().equals("x") && request.task().equals("stop"))
            .map(request -> request.isUnexpectedExitCode(0))
            .toList());
  }
}

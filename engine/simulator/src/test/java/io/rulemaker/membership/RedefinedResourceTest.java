package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.simulator.AgentFault;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests mutual exclusion when an active resource is deleted or changes its kind or agent. */
class RedefinedResourceTest extends MutualExclusionSteps {
  @Test
  void unclonedResourceStartsOnlyAfterItsFormerInstanceHasStopped() {
    start(DB + "clone dbs db meta clone-max=1 globally-unique=true\nlocation home dbs 100: a\n");
    cluster.stopMs = 5_000;

    configure(preferring("c"));

    assertRunsOn("c");
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void deletedResourceIsStoppedAfterItsHistoryWasCleared(String node) {
    start(preferring(node));
    configure("property stop-orphan-resources=false\n");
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

  @Test
  void instanceInMaintenanceKeepsItsHistoryWhenItsAgentIsReplaced() {
    String clone = DB + "clone dbs db\nlocation members dbs -inf: x\n";
    start(clone);
    submit(new Event.AttributeChanged("c", "maintenance", "true"));
    configure(clone.replace("Dummy", "Delay"));

    assertRunsOn("a", "b", "c");
    Element state = NodeState.of(cluster.machine("b").state().cib(), "c").xml();
    assertTrue(state.descendants("lrm_rsc_op").stream().anyMatch(op -> op.id().startsWith("db_")));
    assertEquals(Set.of(), reportedHolders());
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
  void promotableCloneConvergesAfterBecomingPrimitive() {
    start(PROMOTED_ON_C.replace("eq c", "eq a"));

    configure("primitive db ocf:pacemaker:Stateful\nproperty batch-limit=1\n");

    assertTrue(cluster.machine("b").state().settled());
    assertEquals(1, cluster.nodesOf("db").size());
  }
}

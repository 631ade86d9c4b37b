package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what happens to a shutdown lock while its node is down; see also the scenarios. */
class ShutdownLockTest {
  private final ScriptedCluster cluster =
      new ScriptedCluster(ScriptedCluster.cib(true, "c"), "a", "b", "c");

  @BeforeEach
  void lockResourceToNodeThatItNoLongerPrefers() {
    cluster.startAll();
    cluster.settle();
    cluster.setProperty("shutdown-lock", "true");
    cluster.machine("a").answer(new Command.SubmitEvent(new Event.ShutdownRequested("c")));
    cluster.until(() -> !cluster.machine("c").up());
    removeAll("rsc_location");
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  private void removeAll(String tag) {
    edit(
        configuration ->
            configuration.descendants(tag).stream()
                .filter(each -> !"power".equals(each.id()))
                .forEach(Element::detach));
  }

  private void edit(Consumer<Element> change) {
    Element configuration = cluster.machine("a").state().cib().child("configuration").copy();
    change.accept(configuration);
    cluster.machine("a").answer(new Command.ChangeConfiguration(null, configuration, "", "test"));
    cluster.settle();
  }

  @Test
  void startsResourceOnItsNodeWhenThatJoinsTheLeader() {
    cluster.machine("c").start();
    cluster.settle();

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @Test
  void startsResourceOnItsNodeWhenThatTakesPartInAnElection() {
    cluster.machine("a").kill();
    cluster.machine("a").start();
    cluster.machine("c").start();
    cluster.settle();

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @Test
  void startsResourceOnItsNodeAfterThatHasBootedInIsolation() {
    cluster.partition(List.of("a", "b"), List.of("c"));
    cluster.machine("c").start();
    cluster.until(() -> "c".equals(cluster.machine("c").state().leader()));
    cluster.settle();
    cluster.heal();
    cluster.until(() -> !cluster.nodesOf("db").isEmpty());

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @Test
  void doesNotRestartResourceWhoseAgentChangedWhileItWasLocked() {
    edit(configuration -> configuration.descendants("primitive").get(0).set("type", "Delay"));
    cluster.performed.clear();
    cluster.machine("c").start();
    cluster.settle();
    edit(configuration -> configuration.descendants("op").get(0).set("description", "new"));

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertEquals(
        List.of(),
        cluster.performed.stream()
            .map(PerformOperation::request)
            .filter(request -> request.key().equals("db_stop_0"))
            .toList());
  }

  @Test
  void releasesLockWhenNodeIsFenced() {
    cluster.machine("a").answer(new Command.ConfirmDown("c"));
    cluster.settle();

    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void releasesLockWhenMemberIsRemoved() {
    cluster.machine("a").answer(new Command.RemoveMember("c"));

    cluster.until(() -> cluster.nodesOf("db").size() == 1);
  }

  @Test
  void doesNotFenceNodeIfLockedResourceIsDeleted() {
    removeAll("primitive");

    assertEquals(List.of(), cluster.fenced);
  }
}

package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;
import static io.rulemaker.membership.ScriptedCluster.QuorumOption.WAIT_FOR_ALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that the set of nodes that may run resources is persisted by the members, not only held in
 * memory (L-5, L-6).
 */
class NodeRegistryTest {

  /** Returns a three-member cluster with fencing, whose resource prefers c. */
  private static ScriptedCluster three() {
    String cib = ScriptedCluster.cib(true, "c");
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    return cluster;
  }

  private static Set<String> registeredNodes(ScriptedCluster cluster, String on) {
    return Set.of(cluster.machine(on).nodesUp().split(" "));
  }

  /**
   * Node c joins while b is isolated. Then a, the only member that knows about c, is powered off
   * and restarted, and c is isolated. Neither a nor b has an in-memory record that c is up.
   */
  @Test
  void fencesNodeKnownOnlyFromCibBeforeRecoveringItsResources() {
    ScriptedCluster cluster = three();
    ScriptedCluster.Machine c = cluster.machine("c");
    c.powerOff();
    cluster.settle();
    assertEquals(Set.of("a", "b"), registeredNodes(cluster, "b"));
    assertEquals("a", cluster.machine("b").state().leader());
    cluster.fenced.clear();
    cluster.fencingWorks(false);
    cluster.cut("a", "b"); // Node a detects the cut only after one lease period.
    cluster.cut("c", "b");
    c.start();
    cluster.until(() -> cluster.nodesOf("db").contains("c"));
    cluster.machine("a").powerOff();
    c.pause(true);
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.machine("a").start();
    cluster.heal();
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(5_000);
    assertTrue(cluster.machine("b").state().quorate(), cluster.describe());
    assertEquals(Set.of("c"), cluster.nodesOf("db"), "db is still running on c");
    assertTrue(
        cluster.fenced.stream().anyMatch(action -> action.request().target().equals("c")),
        cluster.fenced.toString());
    cluster.fencingWorks(true);
    cluster.machine("b").answer(new Command.FenceNow("c", "off"));
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
    assertEquals(Set.of("a", "b"), registeredNodes(cluster, "a"));
  }

  @Test
  void sendsNoActionsToJoiningNodeUntilQuorumHasRegisteredIt() {
    ScriptedCluster cluster = three();
    cluster.machine("c").powerOff();
    cluster.settle();
    cluster.performed.clear();
    cluster.machine("a").diskWorks(false);
    cluster.machine("c").start();
    cluster.machine("c").diskWorks(false);
    cluster.run(5_000);
    assertTrue(
        cluster.performed.stream().noneMatch(action -> action.node().equals("c")),
        "c receives no action before it is registered");
    cluster.machine("c").diskWorks(true);
    cluster.until(() -> "a".equals(cluster.machine("c").state().leader()));
    cluster.machine("b").diskWorks(false);
    cluster.machine("a").diskWorks(true);
    cluster.settle();
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertEquals(Set.of("a", "b", "c"), registeredNodes(cluster, "c"));
  }

  @Test
  void doesNotChangeConfigurationVersionWhenNodesJoinOrFail() {
    ScriptedCluster cluster = three();
    Element before = cluster.machine("a").state().cib();
    cluster.machine("c").powerOff();
    cluster.settle();
    cluster.machine("c").start();
    cluster.settle();
    Element after = cluster.machine("a").state().cib();
    assertEquals(before.get("epoch"), after.get("epoch"));
    assertEquals(before.get("admin_epoch"), after.get("admin_epoch"));
  }

  @Test
  void doesNotFenceNodesThatReturnAfterFullPowerFailure() {
    ScriptedCluster cluster = three();
    cluster.machines.values().forEach(ScriptedCluster.Machine::powerOff);
    cluster.run(1_000);
    assertEquals(Set.of("a", "b", "c"), registeredNodes(cluster, "a"));
    cluster.startAll();
    cluster.settle();
    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of("c"), cluster.nodesOf("db"), cluster.describe());
  }

  @Test
  void fencesNodeMissingAfterPowerFailureOnlyWithStartupFencing() {
    for (boolean fence : List.of(true, false)) {
      ScriptedCluster cluster = three();
      ScriptedCluster.Machine a = cluster.machine("a");
      Element configuration = a.state().cib().child("configuration").copy();
      Element options = configuration.child("crm_config");
      set(options.child("cluster_property_set"), "startup-fencing", !fence);
      Element stronger = new Element("cluster_property_set").set("id", "p").set("score", "5");
      set(options.add(stronger), "startup-fencing", fence);
      a.answer(new Command.ChangeConfiguration(null, configuration, "an option", "the test"));
      cluster.machines.values().forEach(ScriptedCluster.Machine::powerOff);
      cluster.run(1_000);
      a.start();
      cluster.machine("b").start();
      cluster.settle();
      assertEquals(fence ? 1 : 0, cluster.fenced.size(), "startup-fencing " + fence);
      assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
      assertEquals(Set.of("a", "b"), registeredNodes(cluster, "b"));
      a.powerOff();
      a.start();
      cluster.settle();
      assertTrue(
          cluster.fenced.stream().skip(fence ? 1 : 0).noneMatch(NodeRegistryTest::isOfC),
          cluster.fenced.toString());
    }
  }

  private static void set(Element options, String name, boolean value) {
    options
        .add(new Element("nvpair").set("id", options.id() + "-9").set("name", name))
        .set("value", Boolean.toString(value));
  }

  private static boolean isOfC(Effect.FenceNode action) {
    return action.request().target().equals("c");
  }

  @Test
  void unregistersGracefullyLeavingNodeWithoutFencing() {
    ScriptedCluster cluster = three();
    for (String leaver : List.of("c", "a")) {
      ScriptedCluster.Machine machine = cluster.machine(leaver);
      machine.answer(new Command.SubmitEvent(new Event.ShutdownRequested(leaver)));
      cluster.until(() -> machine.left != null);
      assertTrue(machine.left.startsWith("clean"), machine.left);
      assertFalse(
          registeredNodes(cluster, "b").contains(leaver), "it is unregistered before it exits");
      cluster.settle();
    }
    assertEquals(List.of(), cluster.fenced);
  }

  /** Permission to leave does not prove that a node has left, because the message may be lost. */
  @Test
  void fencesNodeThatNeverConfirmsShutdown() {
    ScriptedCluster cluster =
        new ScriptedCluster(Set.of(TWO_NODE, WAIT_FOR_ALL), ScriptedCluster.cib(true), "a", "b");
    cluster.startAll();
    cluster.settle();
    cluster.fencingWorks(false);
    cluster.machine("b").answer(new Command.SubmitEvent(new Event.ShutdownRequested("b")));
    for (int i = 0; i < 5_000 && !expectedDown(cluster.machine("a"), "b"); i++) {
      cluster.run(1);
    }
    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(3_000);
    assertTrue(
        cluster.fenced.stream().anyMatch(action -> action.request().target().equals("b")),
        "b is fenced, because it may become leader without knowing that it was released");
    assertEquals(Set.of("a", "b"), registeredNodes(cluster, "a"));
  }

  private static boolean expectedDown(ScriptedCluster.Machine asked, String node) {
    return asked.state().cib().child("status").children("node_state").stream()
        .anyMatch(state -> node.equals(state.get("uname")) && "down".equals(state.get("expected")));
  }

  @Test
  void exitsWhenLeaveRequestIsNotAcknowledged() {
    ScriptedCluster cluster =
        new ScriptedCluster(Set.of(TWO_NODE, WAIT_FOR_ALL), ScriptedCluster.cib(true), "a", "b");
    cluster.startAll();
    cluster.settle();
    // While its disk fails, the leader cannot remove b from the registry.
    cluster.machine("a").diskWorks(false);
    ScriptedCluster.Machine b = cluster.machine("b");
    b.answer(new Command.SubmitEvent(new Event.ShutdownRequested("b")));
    cluster.until(() -> b.left != null);
    assertTrue(b.left.startsWith("clean"), b.left);
    cluster.machine("a").diskWorks(true);
    cluster.settle();
    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of("a"), cluster.nodesOf("db"), cluster.describe());
  }

  @Test
  void shutsDownLeaderEvenIfFollowersCannotPersist() {
    ScriptedCluster cluster = three();
    ScriptedCluster.Machine a = cluster.machine("a");
    cluster.machine("b").diskWorks(false);
    cluster.machine("c").diskWorks(false);
    a.answer(new Command.SubmitEvent(new Event.ShutdownRequested("a")));
    cluster.until(() -> a.left != null);
    assertTrue(a.left.startsWith("clean"), a.left);
  }
}

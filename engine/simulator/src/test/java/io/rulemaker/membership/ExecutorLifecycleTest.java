package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Controller;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.ScriptedCluster.Machine;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.config.ExecutorNodes;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an executor goes through the same lifecycle as a member. */
class ExecutorLifecycleTest {

  private static final String CONNECTION =
      "<primitive id='x' class='ocf' provider='pacemaker' type='remote'/></resources>";

  private ScriptedCluster cluster;

  /** Starts members a, b and c, and executor x, with db on the given node. */
  private Machine start(String node, String resources) {
    String location = "<rsc_location id='l' rsc='db' score='100' node='" + node + "'/>";
    String cib =
        ScriptedCluster.cib(true)
            .replace("</resources>", resources)
            .replace("<constraints/>", "<constraints>" + location + "</constraints>");
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of(node), cluster.nodesOf("db"));
    return cluster.machine(node);
  }

  private void change(Consumer<Element> edit) {
    Element configuration = cluster.machine("a").state().cib().child("configuration").copy();
    edit.accept(configuration);
    Command command = new Command.ChangeConfiguration(null, configuration, "a change", "the test");
    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(command));
    cluster.settle();
  }

  private void setMeta(String resource, String name, String value) {
    change(
        configuration ->
            configuration
                .child("resources")
                .child("primitive", "id", resource)
                .add("meta_attributes", "meta")
                .add("nvpair", "pair")
                .set("name", name)
                .set("value", value));
  }

  private Cluster observe() {
    ClusterSnapshot snapshot = new ClusterSnapshot(cluster.machine("a").state().cib(), 0);
    return new Scheduler(PolicySet.builtIn()).observe(snapshot);
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void lostNodeIsFencedOnceAndRejoinsWithoutFailures(String node) {
    Machine machine = start(node, "</resources>");

    machine.kill();
    cluster.settle();
    assertFalse(cluster.nodesOf("db").contains(node));
    assertFalse(ScriptedCluster.text(cluster.machine("a").state().cib()).contains("fail-count"));
    machine.start();
    cluster.settle();

    assertEquals(Set.of(node), cluster.nodesOf("db"));
    assertEquals(
        List.of(node), cluster.fenced.stream().map(each -> each.request().target()).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"c", "x"})
  void shutdownLeavesUnmanagedResourceRunningAndRecordsIt(String node) {
    Machine machine = start(node, "</resources>");
    setMeta("db", "is-managed", "false");

    machine.answer(new Command.SubmitEvent(new Event.ShutdownRequested(node)));
    cluster.until(() -> machine.left != null);
    cluster.settle();

    assertEquals(Set.of(node), cluster.nodesOf("db"));
    assertEquals(
        Set.of(new Holder(node, Holder.Contact.LEFT, "db", false)),
        cluster.machine("b").records().leftRunning());
    assertEquals(List.of(), cluster.fenced);
  }

  /** Executors follow only a leader with quorum, so they cannot have registered earlier. */
  @Test
  void executorIsNotFencedWhenLeaderGainsQuorumLate() {
    start("x", "</resources>");
    List.of("a", "b", "c").forEach(name -> cluster.machine(name).powerOff());
    cluster.machine("a").start();
    cluster.run(ScriptedCluster.ISOLATION_TIMEOUT_MS - 4_000);
    assertFalse(cluster.machine("a").state().quorate());
    cluster.performed.clear();

    cluster.machine("b").start();
    cluster.settle();

    assertEquals(
        List.of("c"), cluster.fenced.stream().map(each -> each.request().target()).toList());
    assertEquals(Set.of("x"), cluster.nodesOf("db"));
    assertTrue(
        cluster.performed.stream().noneMatch(each -> each.request().key().equals("db_stop_0")));
  }

  @Test
  void registrationWithNewLeaderIsLoggedAsJoin() {
    start("x", "</resources>");
    List<String> causes = new ArrayList<>();
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void onEffect(SimulatedService service, Effect effect) {
            if (effect instanceof Effect.Decided decided) {
              causes.addAll(decided.causes());
            }
          }
        });

    cluster.machine("a").powerOff();
    cluster.settle();

    assertTrue(causes.contains("x joined"), causes::toString);
    assertEquals(1, Collections.frequency(causes, "b became the leader"), causes::toString);
  }

  @Test
  void connectionResourceIsShownButNeverRun() {
    start("x", CONNECTION);
    change(
        configuration ->
            configuration
                .child("constraints")
                .add("rsc_location", "on-b")
                .set("rsc", "x")
                .set("node", "b")
                .set("score", "100"));

    change(
        configuration ->
            configuration
                .child("constraints")
                .add("rsc_order", "x-first")
                .set("first", "x")
                .set("then", "db"));

    Cluster observed = ExecutorNodes.showConnections(observe());
    assertEquals("remote", observed.nodes.named("x").attribute("#kind"));
    assertEquals(List.of(observed.dc()), observed.resource("x").seen.activeOn);
    Decision decision = new Scheduler(PolicySet.builtIn()).decide(observed, ScoreListener.NONE);
    assertEquals(List.of(), decision.summary().lines());
    assertEquals(List.of(), List.copyOf(observed.problems));
    assertTrue(cluster.performed.stream().noneMatch(each -> each.request().resource().equals("x")));
  }

  @Test
  void disabledConnectionPutsExecutorInStandby() {
    start("x", CONNECTION);

    setMeta("x", "target-role", "Stopped");

    assertTrue(observe().nodes.named("x").standby());
    assertEquals(1, cluster.nodesOf("db").size());
    assertFalse(cluster.nodesOf("db").contains("x"));
  }

  @Test
  void configuredExecutorThatNeverJoinedIsOfflineAndNotFenced() {
    start("x", CONNECTION.replace("'x'", "'y'"));

    assertFalse(observe().nodes.named("y").online() || observe().nodes.named("y").unclean());
    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void controllerKeepsRemoteNodesOfClusterThatItDoesNotLead() {
    Element cib =
        TestDocuments.parse(ScriptedCluster.cib(true).replace("</resources>", CONNECTION));
    Event change =
        new Event.ConfigurationChanged(cib.child("configuration").copy(), "a change", "the test");

    new Controller(
            snapshot -> null, PolicySet.builtIn(), new Controller.Identity("id", "-", 1), cib)
        .step(change, 0);

    Cluster observed = new Scheduler(PolicySet.builtIn()).observe(new ClusterSnapshot(cib, 0));
    assertTrue(observed.nodes.named("x").isRemoteNode());
  }
}

package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.Command;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the backoff with a clone that is banned by the attribute that its own start sets. */
class DecisionLoopTest implements Watcher {
  private static final String NODES =
      """
      node 1: n1
      node 2: n2
      node 3: n3
      primitive power stonith:fence_sim
      primitive web ocf:sim:Dummy op monitor interval=5s
      """;
  private static final String PING =
      "primitive ping ocf:pacemaker:ping params host_list=192.0.2.1 dampen=5s op monitor interval=2s\n";
  private static final String CONFIGURATION =
      """
      location home web 100: n3
      location second web 50: n1
      primitive db ocf:sim:Stateful
      clone dbs db meta promotable=true
      location loop dbs rule -inf: defined master-db and defined loop
      """;

  private final List<String> calls = new ArrayList<>();
  private VirtualCluster cluster;

  @BeforeEach
  void start() throws CibException {
    start(CONFIGURATION);
  }

  private void start(String configuration) throws CibException {
    cluster =
        new VirtualCluster(
            QuorumCounter.Settings.majorityOf(Set.of("n1", "n2", "n3")),
            PolicySet.builtIn(),
            ClusterReader.parse(NODES + configuration, "the test", ClusterReader.Status.NONE),
            1_767_225_600_000L,
            new RandomChoices.None(new Timing(100, 20, 500, 1_000, 2_000)),
            null);
    cluster.watch(this);
    cluster.all().forEach(cluster::boot);
    cluster.pass(30_000);
    calls.clear();
  }

  @Override
  public void called(String node, OperationRequest request) {
    calls.add(request.task() + " " + request.resource() + " " + node);
    if (request.resource().equals("ping") && !request.probes()) {
      var change = new Event.AttributeChanged(node, "pingd", request.is(Task.STOP) ? null : "1");
      cluster.machine(node).service().ask(new Command.Dampen(change, 5_000), reply -> {});
    }
  }

  @Test
  void slowsAndNamesLoopUntilItEnds() {
    beginLoop();
    assertEquals(15, count("start db n2"));
    assertTrue(cluster.actualState().servicesOn("n2").contains("db"));
    setAttribute("n2", "loop", null);
    assertFalse(namesLoop());
    assertTrue(cluster.leader().state().settled());
  }

  @Test
  void doesNotDelayOperator() {
    beginLoop();
    setAttribute("n3", "standby", "on");
    assertEquals(1, count("start web n1"));
  }

  @Test
  void doesNotDelayFailover() {
    beginLoop();
    cluster.machine("n3").setBroken(true);
    cluster.pass(5_000);
    assertEquals(1, count("start web n1"));
  }

  @Test
  void doesNotDelayRecoveries() {
    beginLoop();
    cluster.actualState().arm(new AgentFault("web", "n3", "monitor", 1, false, "", 30));
    cluster.pass(25_000);
    assertEquals(30, count("start web n3"));
  }

  @Test
  void doesNotDelayRepeatedCommands() {
    for (int i = 1; i <= 15; i++) {
      setAttribute("n3", "standby", "on");
      setAttribute("n3", "standby", null);
      assertEquals(i, count("start web n3"));
      assertFalse(namesLoop());
    }
  }

  /** The updates of the agent take effect after a delay, when no action is running. */
  @ParameterizedTest
  @ValueSource(strings = {"", "clone pings ping\n", "group pair ping web\n"})
  void slowsLoopThroughDampenedAttribute(String parent) throws CibException {
    start(PING + parent + "location loop %s rule -inf: defined pingd\n".formatted(topOf(parent)));
    cluster.pass(400_000);
    calls.clear();

    cluster.pass(300_000);

    long starts = calls.stream().filter(call -> call.startsWith("start ping")).count();
    assertTrue(starts > 0 && starts <= 15, starts + " starts");
    assertTrue(cluster.leader().state().notes().toString().contains("start of ping"));
  }

  @Test
  void doesNotDelayChangesOfADampenedAttributeFromOutside() throws CibException {
    start(PING + "location home web 100: n3\nlocation linked web rule -inf: link eq down\n");
    for (int i = 1; i <= 15; i++) {
      for (String value : List.of("down", "up")) {
        var change = new Event.AttributeChanged("n3", "link", value);
        cluster.leader().service().ask(new Command.Dampen(change, 2_000), reply -> {});
        cluster.pass(3_000);
      }
      assertEquals(i, count("start web n3"));
    }
  }

  private static String topOf(String parent) {
    return parent.isEmpty() ? "ping" : parent.split(" ", -1)[1];
  }

  private void beginLoop() {
    setAttribute("n2", "loop", "1");
    cluster.pass(50_000);
    assertTrue(namesLoop());
  }

  private boolean namesLoop() {
    return cluster.machine("n2").state().notes().stream()
        .anyMatch(note -> note.contains("start of db on n2"));
  }

  private int count(String call) {
    return Collections.frequency(calls, call);
  }

  private void setAttribute(String node, String name, String value) {
    Command command = new Command.SubmitEvent(new Event.AttributeChanged(node, name, value));
    cluster.leader().service().ask(command, reply -> {});
    cluster.pass(1_000);
  }
}

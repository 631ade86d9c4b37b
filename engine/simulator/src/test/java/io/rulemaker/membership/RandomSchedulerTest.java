package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import io.rulemaker.simulator.ActualState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a cluster whose scheduler adds random starts and promotions to its decisions, without any
 * ordering. Only the leader's exclusion check keeps them from activating a resource twice.
 */
class RandomSchedulerTest {
  private static final String CONFIGURATION =
      """
      node 1: a
      node 2: b
      node 3: c
      node x:remote
      primitive x ocf:pacemaker:remote op monitor interval=1s
      primitive power stonith:fence_test
      primitive web Dummy op monitor interval=10s
      primitive vm Dummy meta allow-migrate=true
      primitive db ocf:pacemaker:Stateful
      clone dbs db meta promotable=true
      location primary dbs rule $role=Promoted 100: defined #uname
      """;
  private static final List<String> NODES = List.of("a", "b", "c", "x");

  /** The first scheduled start or promotion of each resource, from which others are copied. */
  private final Map<String, GraphAction> templates = new TreeMap<>();

  private Random random;
  private ScriptedCluster cluster;
  private int remainingMistakes;
  private int mistakes;

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("seeds", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noResourceIsActivatedTwice(long seed) throws CibException {
    random = new Random(seed);
    Element cib = ClusterReader.parse(CONFIGURATION, "the test", ClusterReader.Status.NONE);
    cib.getOrCreateChild("status");
    cluster = new ScriptedCluster(CibWriter.write(cib), "a", "b", "c");
    cluster.virtual.setDeciderFactory(
        policies -> snapshot -> withMistakes(new Scheduler(policies), snapshot));
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();

    for (int step = 0; step < 25; step++) {
      remainingMistakes = 4;
      disturb(cluster.machine(NODES.get(random.nextInt(NODES.size()))));
      cluster.run(random.nextInt(6_000));
    }

    assertTrue(mistakes >= 10, "only " + mistakes + " random actions were scheduled");
    List<ActualState.Violation> violations = cluster.virtual.actualState().drainViolations();
    assertEquals(
        List.of(), violations.stream().filter(ActualState.Violation::isSplitBrain).toList());
  }

  private void disturb(ScriptedCluster.Machine machine) {
    cluster.startMs = 10 + random.nextInt(2_000);
    cluster.stopMs = 10 + random.nextInt(2_000);
    switch (random.nextInt(8)) {
      case 0 -> machine.kill();
      case 1 -> cluster.fencingWorks(random.nextBoolean());
      case 2 -> cluster.startAll();
      case 3 -> submit(machine, new Event.HistoryCleared(null, null, false));
      case 4 -> submit(machine, new Event.AttributeChanged(machine.name, "standby", "on"));
      default -> submit(machine, new Event.AttributeChanged(machine.name, "standby", "off"));
    }
  }

  private void submit(ScriptedCluster.Machine machine, Event event) {
    if (machine.up()) {
      machine.ask(new Command.SubmitEvent(event));
    } else {
      machine.start();
    }
  }

  private Decision withMistakes(Scheduler scheduler, ClusterSnapshot snapshot) {
    Decision decision = scheduler.schedule(snapshot);
    List<Synapse> synapses = new ArrayList<>(decision.graph().synapses());
    for (GraphAction action : decision.graph().actions()) {
      if (action.isResourceOperation()
          && (action.is(Task.START) || action.is(Task.PROMOTE))
          && List.of("web", "vm", "db").contains(action.primitive().id())) {
        templates.putIfAbsent(action.primitive().id() + " " + action.task(), action);
      }
    }
    for (int i = 0; i < 2 && remainingMistakes > 0; i++, remainingMistakes--, mistakes++) {
      GraphAction template = List.copyOf(templates.values()).get(random.nextInt(templates.size()));
      Node node = decision.cluster().nodes.named(NODES.get(random.nextInt(NODES.size())));
      synapses.add(new Synapse(0, copy(template, 10_000 + i, node), List.of()));
    }
    TransitionGraph graph = new TransitionGraph(decision.graph().options(), synapses);
    return new Decision(decision.cluster(), graph, decision.summary());
  }

  private static GraphAction copy(GraphAction action, int id, Node node) {
    ActionHead old = action.head();
    ActionHead head =
        new ActionHead(
            id,
            old.kind(),
            old.task(),
            old.key(),
            old.internalKey(),
            node.name,
            node.id,
            node.isRemoteNode() ? "a" : null);
    return new GraphAction(
        head, action.primitive(), action.parameters(), action.meta(), 0, List.of(), Map.of());
  }
}

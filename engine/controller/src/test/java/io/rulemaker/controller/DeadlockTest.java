package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the analysis of graphs with a dependency cycle. */
class DeadlockTest {
  private final List<Synapse> synapses = new ArrayList<>();

  private static ActionHead head(int id, String task) {
    return new ActionHead(id, ActionHead.Kind.RESOURCE, task, "r" + id, null, "n1", "1", null);
  }

  private void add(int id, String task, int... inputs) {
    var action =
        new GraphAction(
            head(id, task), null, new TreeMap<>(), new TreeMap<>(), 0, List.of(), Map.of());
    synapses.add(
        new Synapse(0, action, Arrays.stream(inputs).mapToObj(each -> head(each, "")).toList()));
  }

  private TransitionGraph graph() {
    return new TransitionGraph(
        new TransitionGraph.Options("60s", "60s", true, "0", 0, 0), synapses);
  }

  /** Pacemaker produces this graph if a connection migrates while a resource on its node stops. */
  @Test
  void probeEndsACycle() {
    add(1, "migrate_to", 2);
    add(2, "stop", 3);
    add(3, "monitor", 1);
    Deadlock deadlock = Deadlock.of(graph());
    GraphEditor editor = new GraphEditor(graph(), 3);

    deadlock.releaseProbes(editor);

    assertEquals(3, deadlock.stuck().size());
    assertEquals(List.of(), Deadlock.of(editor.graph()).stuck());
  }

  @ParameterizedTest
  @CsvSource({"stop, 3, true", "notify, 3, false", "stop, 2, false"})
  void onlyAnAwaitedChangeOfStateMayResolveACycle(String task, int awaited, boolean expected) {
    add(1, "migrate_to", 2, awaited);
    add(2, "stop", 1);
    add(3, task);

    assertEquals(expected, Deadlock.of(graph()).mayResolve());
  }
}

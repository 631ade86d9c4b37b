package io.rulemaker.controller;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds orderings that the scheduler's graph lacks.
 *
 * <ul>
 *   <li>A promotion waits for the probes of its resource. Otherwise, clearing the history of a
 *       promoted instance could cause a second promotion before the probe rediscovers the first.
 *   <li>The deletion of a clone instance's history waits for its stop. Otherwise, if the stop does
 *       not run, the instance is probed and deleted again in an endless loop.
 * </ul>
 */
final class ExtraOrderings {
  private final Map<Integer, Synapse> synapses = new HashMap<>();
  private final Map<String, List<GraphAction>> probesAndStops = new HashMap<>();

  private ExtraOrderings() {}

  /** Returns a graph with the additional dependencies, except those that would form a cycle. */
  static TransitionGraph addTo(TransitionGraph graph) {
    if (graph.synapses().stream().noneMatch(ExtraOrderings::mayWait)) {
      return graph;
    }
    ExtraOrderings orderings = new ExtraOrderings();
    graph.synapses().forEach(orderings::index);
    return new TransitionGraph(
        graph.options(), graph.synapses().stream().map(orderings::extend).toList());
  }

  private static boolean mayWait(Synapse synapse) {
    GraphAction action = synapse.action();
    return action.isResourceOperation() && (action.is(Task.PROMOTE) || action.is(Task.DELETE));
  }

  private List<GraphAction> prerequisites(GraphAction action) {
    Stream<GraphAction> related = probesAndStops.getOrDefault(resource(action), List.of()).stream();
    return action.is(Task.PROMOTE)
        ? related.filter(GraphAction::isProbe).toList()
        : related.filter(each -> each.is(Task.STOP) && each.node().equals(action.node())).toList();
  }

  private void index(Synapse synapse) {
    GraphAction action = synapse.action();
    synapses.put(action.id(), synapse);
    if (action.isResourceOperation() && (action.isProbe() || action.is(Task.STOP))) {
      probesAndStops.computeIfAbsent(resource(action), id -> new ArrayList<>()).add(action);
    }
  }

  /** Returns the ID of an action's primitive, without the number of a unique clone instance. */
  private static String resource(GraphAction action) {
    return InstanceIds.stripInstanceNumber(action.primitive().id());
  }

  private Synapse extend(Synapse synapse) {
    if (!mayWait(synapse)) {
      return synapse;
    }
    GraphAction action = synapse.action();
    List<ActionHead> inputs = new ArrayList<>(synapse.inputs());
    for (GraphAction other : prerequisites(action)) {
      // A probe on a guest node, for example, can itself depend on the promotion.
      if (!inputs.contains(other.head()) && !dependsOn(other.id(), action.id())) {
        inputs.add(other.head());
      }
    }
    Synapse extended = new Synapse(synapse.priority(), action, inputs, synapse.advisory());
    synapses.put(action.id(), extended);
    return extended;
  }

  private boolean dependsOn(int action, int prerequisite) {
    Set<Integer> visited = new HashSet<>();
    Deque<Integer> pending = new ArrayDeque<>(List.of(action));
    while (!pending.isEmpty()) {
      Synapse next = synapses.get(pending.pop());
      if (next != null) {
        next.inputs().stream().map(ActionHead::id).filter(visited::add).forEach(pending::push);
      }
    }
    return visited.contains(prerequisite);
  }
}

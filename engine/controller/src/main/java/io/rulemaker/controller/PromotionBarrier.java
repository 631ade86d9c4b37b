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

/**
 * Makes each promotion wait for the probes of the same resource. The scheduler orders only starts
 * after probes. Without this barrier, clearing the history of a promoted instance could cause a
 * second instance to be promoted before the probe rediscovers the first.
 */
final class PromotionBarrier {
  private final Map<Integer, Synapse> synapses = new HashMap<>();
  private final Map<String, List<ActionHead>> probes = new HashMap<>();

  private PromotionBarrier() {}

  /** Returns a graph in which each promotion also depends on the probes of its resource. */
  static TransitionGraph addTo(TransitionGraph graph) {
    if (graph.synapses().stream().noneMatch(PromotionBarrier::isPromotion)) {
      return graph;
    }
    PromotionBarrier barrier = new PromotionBarrier();
    graph.synapses().forEach(barrier::index);
    return new TransitionGraph(
        graph.options(), graph.synapses().stream().map(barrier::afterProbes).toList());
  }

  private static boolean isPromotion(Synapse synapse) {
    return synapse.action().isResourceOperation() && synapse.action().is(Task.PROMOTE);
  }

  private void index(Synapse synapse) {
    GraphAction action = synapse.action();
    synapses.put(action.id(), synapse);
    if (action.isResourceOperation() && action.isProbe()) {
      probes.computeIfAbsent(resource(action), id -> new ArrayList<>()).add(action.head());
    }
  }

  /** Returns the ID of an action's primitive, without the number of a unique clone instance. */
  private static String resource(GraphAction action) {
    return InstanceIds.stripInstanceNumber(action.primitive().id());
  }

  private Synapse afterProbes(Synapse synapse) {
    if (!isPromotion(synapse)) {
      return synapse;
    }
    GraphAction promotion = synapse.action();
    List<ActionHead> inputs = new ArrayList<>(synapse.inputs());
    for (ActionHead probe : probes.getOrDefault(resource(promotion), List.of())) {
      // A probe on a guest node can itself depend on the promotion.
      if (!inputs.contains(probe) && !dependsOn(probe.id(), promotion.id())) {
        inputs.add(probe);
      }
    }
    Synapse extended = new Synapse(synapse.priority(), promotion, inputs);
    synapses.put(promotion.id(), extended);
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

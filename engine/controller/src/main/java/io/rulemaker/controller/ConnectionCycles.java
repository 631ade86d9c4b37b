package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.TransitionPlan.ObservedNode;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Breaks the cycle that arises when a connection to a remote node migrates while resources move. A
 * moving resource does not stop until the connection to its destination has started. The
 * connection, in turn, does not migrate until the resources on the remote node have stopped. The
 * first dependency only shortens the downtime, so it can be dropped.
 */
final class ConnectionCycles {
  private ConnectionCycles() {}

  /** Returns a graph in which no stop or demote waits for the connection to another node. */
  static TransitionGraph removeFrom(TransitionGraph graph, Collection<ObservedNode> nodes) {
    Map<Integer, String> connectedNodes = new HashMap<>();
    for (ObservedNode node : nodes) {
      if (node.remoteNode()) {
        graph.actions().stream()
            .filter(action -> action.key().equals(node.name() + "_" + Task.START + "_0"))
            .forEach(start -> connectedNodes.put(start.id(), node.name()));
      }
    }
    return new TransitionGraph(
        graph.options(),
        graph.synapses().stream().map(synapse -> relax(synapse, connectedNodes)).toList());
  }

  private static Synapse relax(Synapse synapse, Map<Integer, String> connectedNodes) {
    GraphAction action = synapse.action();
    if (action.node() == null || !(action.is(Task.STOP) || action.is(Task.DEMOTE))) {
      return synapse;
    }
    String node = action.node();
    return new Synapse(
        synapse.priority(),
        action,
        synapse.inputs().stream()
            .filter(input -> node.equals(connectedNodes.getOrDefault(input.id(), node)))
            .toList());
  }
}

package io.rulemaker.controller;

import static java.util.Objects.requireNonNull;

import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.GraphAction;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A transition graph while the {@link Planner} corrects it. */
final class GraphEditor {
  private final TransitionGraph.Options options;
  private final Map<Integer, Synapse> synapses = new LinkedHashMap<>();
  private int lastId;

  /**
   * Begins to edit a graph.
   *
   * @param lastId the highest ID among all actions of the decision, also those outside the graph
   */
  GraphEditor(TransitionGraph graph, int lastId) {
    this.options = graph.options();
    this.lastId = lastId;
    graph.synapses().forEach(this::put);
  }

  private void put(Synapse synapse) {
    synapses.put(synapse.action().id(), synapse);
  }

  private Synapse synapseOf(GraphAction action) {
    return requireNonNull(synapses.get(action.id()));
  }

  TransitionGraph graph() {
    return new TransitionGraph(options, List.copyOf(synapses.values()));
  }

  /** Returns the resource operations that match a condition, in graph order. */
  List<GraphAction> operations(Predicate<GraphAction> condition) {
    return synapses.values().stream()
        .map(Synapse::action)
        .filter(action -> action.isResourceOperation() && condition.test(action))
        .toList();
  }

  /** Returns the action with an ID, if it is in the graph. */
  Optional<GraphAction> find(int id) {
    return Optional.ofNullable(synapses.get(id)).map(Synapse::action);
  }

  boolean contains(ActionHead action) {
    return synapses.containsKey(action.id());
  }

  /** Removes the matching actions, and returns whether there were any. */
  boolean removeIf(Predicate<Synapse> condition) {
    return synapses.values().removeIf(condition);
  }

  /** Replaces an action with a pseudo-action, so that the order of all others is unchanged. */
  void skip(GraphAction action) {
    Synapse old = synapseOf(action);
    put(
        new Synapse(
            old.priority(), pseudo(action.id(), action.key()), old.inputs(), old.advisory()));
  }

  /** Adds a pseudo-action that completes after some actions, and returns it. */
  GraphAction addBarrier(String name, List<GraphAction> inputs) {
    GraphAction barrier = pseudo(++lastId, name);
    put(new Synapse(0, barrier, inputs.stream().map(GraphAction::head).toList()));
    return barrier;
  }

  private static GraphAction pseudo(int id, String key) {
    var head = new ActionHead(id, ActionHead.Kind.PSEUDO, key, key, null, null, null, null);
    return new GraphAction(head, null, new TreeMap<>(), new TreeMap<>(), 0, List.of(), Map.of());
  }

  /** Makes an action wait for another one, and need its success. */
  void require(GraphAction first, GraphAction then) {
    addInput(first, then, List.of());
  }

  /** Makes an action wait for another one, unless that is never attempted. */
  void advise(GraphAction first, GraphAction then) {
    addInput(first, then, List.of(first.id()));
  }

  private void addInput(GraphAction first, GraphAction then, List<Integer> advisory) {
    Synapse old = synapseOf(then);
    if (old.inputs().stream().noneMatch(input -> input.id() == first.id())) {
      put(
          new Synapse(
              old.priority(),
              old.action(),
              Stream.concat(old.inputs().stream(), Stream.of(first.head())).toList(),
              Stream.concat(old.advisory().stream(), advisory.stream()).toList()));
    }
  }

  /** Removes the inputs of an action that match a condition. */
  void removeInputs(GraphAction action, Predicate<ActionHead> condition) {
    Synapse old = synapseOf(action);
    List<ActionHead> kept = old.inputs().stream().filter(condition.negate()).toList();
    put(new Synapse(old.priority(), old.action(), kept, old.advisory()));
  }

  /** Returns the candidates that can precede an action, because they do not wait for it. */
  List<GraphAction> withoutSuccessorsOf(GraphAction then, List<GraphAction> candidates) {
    return candidates.stream()
        .filter(first -> !predecessorsOf(List.of(first)).contains(then.id()))
        .toList();
  }

  /** Returns the IDs of all actions for which any of some actions waits, directly or not. */
  Set<Integer> predecessorsOf(Collection<GraphAction> actions) {
    return reachable(
        actions,
        id ->
            synapses.containsKey(id)
                ? requireNonNull(synapses.get(id)).inputs().stream().map(ActionHead::id).toList()
                : List.of());
  }

  /** Returns the IDs of all actions that wait for any of some actions, directly or not. */
  Set<Integer> successorsOf(Collection<GraphAction> actions) {
    Map<Integer, List<Integer>> outputs = new HashMap<>();
    synapses.forEach(
        (id, synapse) ->
            synapse
                .inputs()
                .forEach(
                    input ->
                        outputs.computeIfAbsent(input.id(), any -> new ArrayList<>()).add(id)));
    return reachable(actions, id -> outputs.getOrDefault(id, List.of()));
  }

  private static Set<Integer> reachable(
      Collection<GraphAction> from, IntFunction<List<Integer>> edges) {
    Set<Integer> reached = new HashSet<>();
    Deque<Integer> pending = new ArrayDeque<>(from.stream().map(GraphAction::id).toList());
    while (!pending.isEmpty()) {
      edges.apply(pending.pop()).stream().filter(reached::add).forEach(pending::push);
    }
    return reached;
  }
}

package io.rulemaker.analysis.verify;

import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.MutableGraph;
import com.google.common.graph.Traverser;
import io.rulemaker.cib.Element;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A directed graph that finds its cycles, as strongly connected components (Kosaraju's algorithm).
 *
 * @param <V> the vertex type; equal objects are the same vertex
 */
final class Cycles<V> {
  private final MutableGraph<V> graph = GraphBuilder.directed().allowsSelfLoops(true).build();
  private final Map<Edge<V>, Element> constraints = new LinkedHashMap<>();

  record Edge<V>(V from, V to) {}

  /** Adds an edge that a constraint defines. */
  void add(V from, V to, Element constraint) {
    add(from, to);
    constraints.putIfAbsent(new Edge<>(from, to), constraint);
  }

  /** Returns the first constraint that defined an edge, or null if there is none. */
  Element constraint(V from, V to) {
    return constraints.get(new Edge<>(from, to));
  }

  /** Returns the constraint-defined edges of a cycle, in insertion order. */
  Map<Edge<V>, Element> constraintsWithin(Set<V> cycle) {
    Map<Edge<V>, Element> within = new LinkedHashMap<>(constraints);
    within.keySet().removeIf(edge -> !cycle.contains(edge.from()) || !cycle.contains(edge.to()));
    return within;
  }

  /** Adds an edge that follows from the structure of a resource. */
  void add(V from, V to) {
    graph.putEdge(from, to);
  }

  /** Returns the cycles, each as a set of vertices. Both are in insertion order. */
  List<Set<V>> find() {
    List<V> finished =
        Lists.newArrayList(Traverser.forGraph(graph).depthFirstPostOrder(graph.nodes()));
    Map<V, V> roots = new HashMap<>();
    Traverser<V> backward =
        Traverser.forGraph(
            vertex -> Sets.filter(graph.predecessors(vertex), each -> !roots.containsKey(each)));
    for (V root : Lists.reverse(finished)) {
      if (!roots.containsKey(root)) {
        backward.breadthFirst(root).forEach(vertex -> roots.put(vertex, root));
      }
    }
    Map<V, Set<V>> components = new LinkedHashMap<>();
    for (V vertex : graph.nodes()) {
      components.computeIfAbsent(roots.get(vertex), any -> new LinkedHashSet<>()).add(vertex);
    }
    return components.values().stream().filter(component -> component.size() > 1).toList();
  }
}

package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A directed graph that finds its cycles, as strongly connected components. Uses an iterative
 * version of Tarjan's algorithm, because chains may be long.
 *
 * @param <V> the vertex type; equal objects are the same vertex
 */
final class Cycles<V> {
  private final Map<V, Integer> numbers = new HashMap<>();
  private final List<V> vertices = new ArrayList<>();
  private final List<List<Integer>> edges = new ArrayList<>();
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
    edges.get(number(from)).add(number(to));
  }

  private int number(V vertex) {
    if (numbers.putIfAbsent(vertex, vertices.size()) == null) {
      vertices.add(vertex);
      edges.add(new ArrayList<>(2));
    }
    return numbers.get(vertex);
  }

  /** Returns the cycles, each as a set of vertices in insertion order. */
  List<Set<V>> find() {
    Search search = new Search();
    for (int start = 0; start < vertices.size(); start++) {
      if (search.index[start] == 0) {
        search.from(start);
      }
    }
    return search.found;
  }

  private final class Search {
    private final int[] index = new int[vertices.size()];
    private final int[] low = new int[vertices.size()];
    private final int[] nextEdge = new int[vertices.size()];
    private final boolean[] onStack = new boolean[vertices.size()];
    private final Deque<Integer> path = new ArrayDeque<>();
    private final Deque<Integer> component = new ArrayDeque<>();
    private final List<Set<V>> found = new ArrayList<>();
    private int count;

    private void from(int start) {
      enter(start);
      while (!path.isEmpty()) {
        int vertex = path.peek();
        if (nextEdge[vertex] < edges.get(vertex).size()) {
          int target = edges.get(vertex).get(nextEdge[vertex]++);
          if (index[target] == 0) {
            enter(target);
          } else if (onStack[target]) {
            low[vertex] = Math.min(low[vertex], index[target]);
          }
        } else {
          leave();
        }
      }
    }

    private void enter(int vertex) {
      index[vertex] = ++count;
      low[vertex] = count;
      onStack[vertex] = true;
      path.push(vertex);
      component.push(vertex);
    }

    private void leave() {
      int vertex = path.pop();
      if (!path.isEmpty()) {
        low[path.peek()] = Math.min(low[path.peek()], low[vertex]);
      }
      if (low[vertex] != index[vertex]) {
        return;
      }
      List<Integer> members = new ArrayList<>();
      int member;
      do {
        member = component.pop();
        onStack[member] = false;
        members.add(member);
      } while (member != vertex);
      if (members.size() > 1) {
        Collections.sort(members);
        found.add(new LinkedHashSet<>(members.stream().map(vertices::get).toList()));
      }
    }
  }
}

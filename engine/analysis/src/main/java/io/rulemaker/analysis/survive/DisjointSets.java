package io.rulemaker.analysis.survive;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A union-find structure of IDs. An unknown ID is a set of its own. */
final class DisjointSets {
  private final Map<String, String> parents = new HashMap<>();

  /** Merges the sets of all given IDs. */
  void connect(List<String> ids) {
    ids.forEach(id -> connect(ids.get(0), id));
  }

  void connect(String one, String other) {
    parents.put(root(one), root(other));
  }

  /** Returns the ID that represents the set of an ID. */
  String root(String id) {
    String last = id;
    for (String next = parents.get(last); next != null && !next.equals(last); ) {
      last = next;
      next = parents.get(last);
    }
    if (!last.equals(parents.getOrDefault(id, id))) {
      parents.put(id, last);
    }
    return last;
  }

  /** Compresses all paths, so that concurrent calls of {@link #root} only read. */
  void compress() {
    List.copyOf(parents.keySet()).forEach(this::root);
  }
}

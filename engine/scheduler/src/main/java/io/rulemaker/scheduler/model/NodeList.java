package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.HashOrder;
import io.rulemaker.cib.value.NaturalOrder;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The list of all nodes, kept sorted by name (CF-1). */
public final class NodeList extends AbstractList<Node> {
  private final List<Node> sorted = new ArrayList<>();
  private final Map<String, Node> byName = new HashMap<>();
  private final Map<String, Node> byId = new HashMap<>();
  private List<Node> hashed;

  /** Creates a node and inserts it in sort order. */
  public Node create(String id, String name, boolean remote) {
    Node node = new Node(id, name, size(), remote);
    node.list = this;
    sorted.add(insertionPoint(name), node);
    hashed = null;
    byName.putIfAbsent(name.toLowerCase(Locale.ROOT), node);
    byId.putIfAbsent(id.toLowerCase(Locale.ROOT), node);
    return node;
  }

  /** Returns the position after all nodes whose names sort at or before the given name. */
  private int insertionPoint(String name) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (NaturalOrder.INSTANCE.compare(sorted.get(middle).name, name) > 0) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** Returns the node with the given name, ignoring case, or null if there is none. */
  public Node named(String name) {
    return name == null ? null : byName.get(name.toLowerCase(Locale.ROOT));
  }

  /** Returns the node with the given id, ignoring case, or null if there is none. */
  public Node withId(String id) {
    return id == null ? null : byId.get(id.toLowerCase(Locale.ROOT));
  }

  /**
   * Returns all nodes in the iteration order of Pacemaker's hash tables (see {@link HashOrder}),
   * which is used to break ties between equally ranked nodes.
   */
  public List<Node> hashed() {
    if (hashed == null) {
      Map<String, Integer> positions = new HashMap<>();
      HashOrder.of(sorted.stream().map(node -> node.id).distinct().toList())
          .forEach(id -> positions.put(id, positions.size()));
      hashed =
          sorted.stream()
              .sorted(Comparator.comparing((Node node) -> positions.get(node.id)))
              .toList();
    }
    return hashed;
  }

  @Override
  public Node get(int index) {
    return sorted.get(index);
  }

  @Override
  public int size() {
    return sorted.size();
  }
}

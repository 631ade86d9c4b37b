package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.StableMergeSort;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.PlacementRecorder.Criterion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Ranks the candidate nodes for a resource (PL-39). */
final class NodeOrder {
  private final Options.Placement strategy;
  private final NodeTable table;
  private final Node current;
  private final List<Node> hashed;

  /**
   * Creates a ranking of the nodes in a table. {@code current} is null for an inactive resource.
   */
  NodeOrder(Cluster cluster, NodeTable table, Node current) {
    this.strategy = cluster.options().placementStrategy;
    this.table = table;
    this.current = current;
    this.hashed = cluster.nodes.hashed();
  }

  /** Returns the effective score of a node: -INFINITY if the node is unavailable. */
  private int score(Node node) {
    return node.available() ? table.score(node) : -Score.INFINITY;
  }

  /** Returns a negative number if {@code a} is the better node. */
  private int compare(Node a, Node b) {
    return switch (criterion(a, b)) {
      case SCORE -> Integer.compare(score(b), score(a));
      case SPARE_CAPACITY -> Capacity.compareRemainingCapacity(a, b);
      case FEWER_RESOURCES -> Integer.compare(a.assignedCount(), b.assignedCount());
      case CURRENT_NODE -> Boolean.compare(b == current, a == current);
      default -> a.name.compareTo(b.name);
    };
  }

  /** Returns the first criterion by which two nodes differ. */
  Criterion criterion(Node a, Node b) {
    if (score(a) != score(b)) {
      return Criterion.SCORE;
    }
    if (strategy != Options.Placement.MINIMAL) {
      if (strategy == Options.Placement.BALANCED && Capacity.compareRemainingCapacity(a, b) != 0) {
        return Criterion.SPARE_CAPACITY;
      }
      if (a.assignedCount() != b.assignedCount()) {
        return Criterion.FEWER_RESOURCES;
      }
      if (a == current || b == current) {
        return Criterion.CURRENT_NODE;
      }
    }
    return Criterion.NAME;
  }

  /**
   * Returns the best node in the table, or null if the table is empty. A linear scan is equivalent
   * to sorting, except when spare capacities are compared, because that comparison is not
   * transitive.
   */
  Node best() {
    if (strategy == Options.Placement.BALANCED) {
      List<Node> sorted = sorted();
      return sorted.isEmpty() ? null : sorted.get(0);
    }
    return bestExcept(null);
  }

  /**
   * Returns the best node other than {@code except}, or null if there is none. {@code except} may
   * be null.
   */
  Node bestExcept(Node except) {
    Node best = null;
    for (Node node : table) {
      if (node != except && (best == null || compare(node, best) < 0)) {
        best = node;
      }
    }
    return best;
  }

  /**
   * Returns all nodes in the table, best first. If the comparison is cyclic, the result depends on
   * the initial order.
   */
  List<Node> sorted() {
    List<Node> nodes = new ArrayList<>(hashed);
    nodes.removeIf(node -> !table.contains(node));
    Collections.reverse(nodes);
    StableMergeSort.sort(nodes, this::compare);
    return nodes;
  }
}

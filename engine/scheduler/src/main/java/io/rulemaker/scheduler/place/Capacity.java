package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Map;

/**
 * Tracks the remaining capacity of nodes (PL-47, PL-48). Sums are clamped to the range of an {@code
 * int}.
 */
final class Capacity {
  private Capacity() {}

  /**
   * Compares the remaining capacity of two nodes: for each attribute, the node with more capacity
   * gets a point. The comparison is not transitive.
   *
   * @return a negative number if {@code a} has more spare capacity
   */
  static int compareRemainingCapacity(Node a, Node b) {
    int points = 0;
    for (Map.Entry<String, Integer> left : a.remaining.entrySet()) {
      points -= Integer.compare(left.getValue(), b.remaining.getOrDefault(left.getKey(), 0));
    }
    for (Map.Entry<String, Integer> left : b.remaining.entrySet()) {
      if (!a.remaining.containsKey(left.getKey())) {
        points += Integer.compare(left.getValue(), 0);
      }
    }
    return Integer.signum(points);
  }

  static boolean hasRoom(Node node, Map<String, Integer> need) {
    for (Map.Entry<String, Integer> needed : need.entrySet()) {
      if (needed.getValue() > node.remaining.getOrDefault(needed.getKey(), 0)) {
        return false;
      }
    }
    return true;
  }

  /** Subtracts the primitive's utilization from the node's remaining capacity. */
  static void take(Node node, Primitive user) {
    change(node, user, -1);
  }

  /** Adds the primitive's utilization back to the node's remaining capacity. */
  static void release(Node node, Primitive user) {
    change(node, user, 1);
  }

  private static void change(Node node, Primitive user, int sign) {
    for (Map.Entry<String, Integer> used : user.config.utilization().entrySet()) {
      Integer left = node.remaining.get(used.getKey());
      if (left != null) {
        node.remaining.put(used.getKey(), Integers.limit(left + (long) sign * used.getValue()));
      }
    }
  }

  /** Adds the primitive's utilization to the total in {@code need}. */
  static void addTo(Map<String, Integer> need, Primitive user) {
    Map<String, Integer> used = user.config.utilization();
    used.forEach((name, value) -> need.merge(name, value, (a, b) -> Integers.limit((long) a + b)));
  }
}

package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Integers;
import io.rulemaker.rules.PolicySession;
import io.rulemaker.rules.fact.NodeCapacity;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Computes the free capacity of nodes, and keeps it current while resources are assigned. */
final class CapacityFacts {
  private record Slot(Node node, String attribute) {}

  private final Map<Slot, Long> used = new HashMap<>();

  /** The nodes to which each primitive's utilization is charged. */
  private final Map<Primitive, List<Node>> charged = new HashMap<>();

  /** The facts in the rule session, kept because the session removes facts by identity. */
  private final Map<Slot, NodeCapacity> published = new LinkedHashMap<>();

  /** Charges each primitive's utilization to the nodes on which it is currently active. */
  CapacityFacts(Cluster cluster) {
    cluster.primitives().forEach(primitive -> charge(primitive, primitive.seen.activeOn));
    for (Node node : cluster.nodes) {
      for (String attribute : node.utilization.keySet()) {
        Slot slot = new Slot(node, attribute);
        published.put(slot, fact(slot));
      }
    }
  }

  /** Returns the facts as of the last {@link #publish}. */
  Collection<NodeCapacity> facts() {
    return published.values();
  }

  /** Charges a primitive's utilization to these nodes, and releases its previous nodes. */
  void charge(Primitive primitive, List<Node> nodes) {
    List<Node> previous = charged.put(primitive, nodes);
    if (previous != null) {
      previous.forEach(node -> use(node, primitive, -1));
    }
    nodes.forEach(node -> use(node, primitive, 1));
  }

  private void use(Node node, Primitive primitive, long sign) {
    primitive
        .config
        .utilization()
        .forEach((name, amount) -> used.merge(new Slot(node, name), sign * amount, Long::sum));
  }

  /** Updates the changed facts in a rule session into which {@link #facts} were inserted. */
  void publish(PolicySession session) {
    List<NodeCapacity> removed = new ArrayList<>();
    List<NodeCapacity> added = new ArrayList<>();
    for (Map.Entry<Slot, NodeCapacity> entry : published.entrySet()) {
      NodeCapacity current = fact(entry.getKey());
      if (!current.equals(entry.getValue())) {
        removed.add(entry.setValue(current));
        added.add(current);
      }
    }
    if (!added.isEmpty()) {
      session.change(removed, added);
    }
  }

  private NodeCapacity fact(Slot slot) {
    int total = slot.node().utilization.get(slot.attribute());
    int free = Integers.limit(total - used.getOrDefault(slot, 0L));
    return new NodeCapacity(slot.node().name, slot.attribute(), total, free);
  }
}

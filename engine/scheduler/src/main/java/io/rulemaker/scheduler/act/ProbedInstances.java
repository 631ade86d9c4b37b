package io.rulemaker.scheduler.act;

import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.Instances;
import java.util.HashMap;
import java.util.Map;

/**
 * Selects the instance of an anonymous clone that represents the clone when a node is probed
 * (CL-42). Built once per clone, because a clone may have as many instances as there are nodes.
 */
final class ProbedInstances {

  private final Clone clone;
  private final Map<Node, Resource> known = new HashMap<>();
  private final Map<Node, Resource> assigned = new HashMap<>();

  /**
   * Indexes a clone's instances by node. Also sorts the instances by number, which determines the
   * order of their actions.
   */
  ProbedInstances(Clone clone) {
    this.clone = clone;
    clone.sortInstances();
    for (Resource instance : clone.instances) {
      for (Primitive primitive : instance.primitives()) {
        primitive.seen.knownOn.forEach(node -> known.putIfAbsent(node, instance));
      }
      Node only = Instances.onlyAssigned(instance);
      if (only != null) {
        assigned.putIfAbsent(only, instance);
      }
    }
  }

  /**
   * Returns the instance to probe on a node. Prefers an instance whose state is known there, then
   * an instance assigned there, then the first instance.
   */
  Resource on(Node node) {
    return known.getOrDefault(node, assigned.getOrDefault(node, clone.instances.get(0)));
  }
}

package io.rulemaker.scheduler.act;

import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Selects the instance of an anonymous clone that represents the clone when a node is probed
 * (CL-42). Built once per clone, because a clone may have as many instances as there are nodes.
 */
final class ProbedInstances {
  private static final Comparator<Resource> BY_NUMBER =
      Comparator.comparingInt(ProbedInstances::number);

  private final Clone clone;
  private final Map<Node, Resource> known = new HashMap<>();
  private final Map<Node, Resource> assigned = new HashMap<>();

  /**
   * Indexes the instances and sorts them by number, which determines the order in which their
   * actions are created.
   */
  ProbedInstances(Clone clone) {
    this.clone = clone;
    clone.instances.sort(BY_NUMBER);
    for (Resource instance : clone.instances) {
      List<Primitive> primitives = instance.primitives();
      for (Primitive primitive : primitives) {
        for (Node node : primitive.seen.knownOn) {
          known.putIfAbsent(node, instance);
        }
      }
      Node only = onlyNodeOf(primitives);
      if (only != null) {
        assigned.putIfAbsent(only, instance);
      }
    }
  }

  /**
   * Returns the one node to which all assigned members are assigned, or null if there is none or
   * more than one.
   */
  private static Node onlyNodeOf(List<Primitive> members) {
    Node only = null;
    for (Primitive member : members) {
      Node node = member.placement.assigned();
      if (node != null && only != null && node != only) {
        return null;
      }
      only = node != null ? node : only;
    }
    return only;
  }

  /**
   * Returns the instance whose state is known on a node, else one assigned to it, else the first
   * instance.
   */
  Resource on(Node node) {
    Resource instance = known.get(node);
    if (instance == null) {
      instance = assigned.get(node);
    }
    if (instance == null && !clone.instances.isEmpty()) {
      instance = clone.instances.get(0);
    }
    return instance;
  }

  private static int number(Resource instance) {
    String id = instance.id;
    return Integer.parseInt(id.substring(id.lastIndexOf(':') + 1));
  }
}

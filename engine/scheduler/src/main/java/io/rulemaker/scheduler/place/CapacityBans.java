package io.rulemaker.scheduler.place;

import com.google.common.collect.Sets;
import com.google.common.graph.Traverser;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Bans a resource from nodes that lack the capacity for it and its colocated resources (PL-49). */
final class CapacityBans {
  private static final String SOURCE = "__limit_utilization__";

  private CapacityBans() {}

  /**
   * Bans a resource from nodes with insufficient capacity.
   *
   * @return the node with the most spare capacity if no node can hold the resource together with
   *     its colocated resources; null otherwise
   */
  static Node ban(Cluster cluster, Primitive resource) {
    Set<Resource> together =
        Sets.newLinkedHashSet(
            Traverser.forGraph(CapacityBans::boundTo).depthFirstPreOrder(resource));
    Map<String, Integer> need = requiredCapacity(together);
    List<Node> usable = new ArrayList<>();
    boolean anyHasRoom = false;
    Node mostFreeCapacity = null;
    for (Node node : cluster.nodes.hashed()) {
      if (resource.placement.allowed().isUsable(node)) {
        usable.add(node);
        anyHasRoom |= Capacity.hasRoom(node, need);
        if (mostFreeCapacity == null
            || Capacity.compareRemainingCapacity(node, mostFreeCapacity) < 0) {
          mostFreeCapacity = node;
        }
      }
    }
    for (Node node : usable) {
      if (!Capacity.hasRoom(node, anyHasRoom ? need : resource.config.utilization())) {
        NodeScores.ban(cluster, resource, node, SOURCE);
      }
    }
    return anyHasRoom ? null : mostFreeCapacity;
  }

  /** Returns the resources that are directly required to run on the same node as a resource. */
  private static List<Resource> boundTo(Resource from) {
    List<Resource> bound = new ArrayList<>();
    if (from instanceof Group group) {
      bound.addAll(group.members);
    }
    for (Colocation colocation : ColocationLists.dependentColocations(from)) {
      if (binds(colocation)) {
        bound.add(colocation.primary());
      }
    }
    for (Colocation colocation : ColocationLists.primaryColocations(from)) {
      if (binds(colocation)
          && !(from instanceof Clone && !(colocation.dependent() instanceof Clone))) {
        bound.add(colocation.dependent());
      }
    }
    return bound;
  }

  private static boolean binds(Colocation colocation) {
    return colocation.score() >= Score.INFINITY
        && matches(colocation.dependentRole(), colocation.dependent())
        && matches(colocation.primaryRole(), colocation.primary());
  }

  private static boolean matches(Role wanted, Resource resource) {
    return wanted == Role.UNKNOWN || wanted == resource.placement.nextRole();
  }

  private static Map<String, Integer> requiredCapacity(Set<Resource> together) {
    Map<String, Integer> need = new HashMap<>();
    for (Resource resource : together) {
      if (!resource.placement.decided()) {
        addUtilization(resource, together, need);
      }
    }
    return need;
  }

  private static void addUtilization(
      Resource resource, Set<Resource> together, Map<String, Integer> need) {
    if (resource instanceof Primitive primitive) {
      Capacity.addTo(need, primitive);
    } else if (resource instanceof Group group) {
      addMembers(group, together, need);
    } else if (resource instanceof Clone clone) {
      addInstance(clone, together, need);
    } else if (resource instanceof Bundle bundle
        && !bundle.containers.isEmpty()
        && !together.contains(bundle.containers.get(0))) {
      Capacity.addTo(need, bundle.containers.get(0));
    }
  }

  /**
   * Adds the utilization of a group's unassigned members to {@code need}, skipping members already
   * in {@code together}.
   */
  private static void addMembers(Group group, Set<Resource> together, Map<String, Integer> need) {
    for (Primitive member : group.members) {
      if (!member.placement.decided() && !together.contains(member)) {
        Capacity.addTo(need, member);
      }
    }
  }

  /**
   * Adds the utilization of one clone instance to {@code need}, unless {@code together} already
   * contains an instance. For a cloned group, prefers the instance that has a member in {@code
   * together}. Otherwise uses the first instance.
   */
  private static void addInstance(Clone clone, Set<Resource> together, Map<String, Integer> need) {
    for (Resource instance : clone.instances) {
      if (together.contains(instance)) {
        return;
      }
      if (instance instanceof Group group && !Collections.disjoint(together, group.members)) {
        addMembers(group, together, need);
        return;
      }
    }
    if (!clone.instances.isEmpty()) {
      addUtilization(clone.instances.get(0), together, need);
    }
  }
}

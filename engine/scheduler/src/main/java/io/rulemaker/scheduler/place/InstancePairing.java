package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.CurrentNode;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Pairs the instances of interleaved clones and bundles (CL-26, BR-16, BR-18). */
public final class InstancePairing {
  /** Selects which node of each resource is compared for pairing. */
  public enum PairingBasis {
    /** The node on which the resource is active. */
    CURRENT,
    /** The node to which the resource is currently assigned. */
    ASSIGNED,
    /**
     * The node to which the resource was assigned before ordering constraints unassigned any
     * resource (CL-40).
     */
    ASSIGNED_AT_FIRST
  }

  private InstancePairing() {}

  /**
   * Returns the clone instance or bundle container that pairs with a resource (CL-26). This is the
   * instance on the resource's node or, if the resource has no node yet, on the resource's best
   * node that has an instance, even if the resource is banned from it. Ties are broken by node
   * name, not by the resource's current node.
   *
   * @param role the role that the instance must have; UNKNOWN for any
   * @param by selects which nodes and roles are compared
   * @return the instance, or null if none is compatible
   */
  public static Resource instance(
      Cluster cluster, Resource resource, Resource collective, Role role, PairingBasis by) {
    Node own = onlyNode(resource, by);
    if (own != null) {
      Node host = hostOf(own, collective, by);
      return host == null ? null : instanceOn(host, collective, role, by);
    }
    NodeOrder order = new NodeOrder(cluster, resource.placement.allowed(), null);
    Node best = order.best();
    Node host = best == null ? null : hostOf(best, collective, by);
    Resource there = host == null ? null : instanceOn(host, collective, role, by);
    return there != null ? there : firstInOrder(order.sorted(), collective, role, by);
  }

  private static Resource instanceOn(Node node, Resource collective, Role role, PairingBasis by) {
    for (Resource instance : instances(collective)) {
      if (node(instance, by) == node && counts(instance, role, by)) {
        return instance;
      }
    }
    return null;
  }

  private static boolean counts(Resource instance, Role role, PairingBasis by) {
    return (role == Role.UNKNOWN || role == role(instance, by)) && !Places.isBlocked(instance);
  }

  private static Resource firstInOrder(
      List<Node> nodes, Resource collective, Role role, PairingBasis by) {
    Map<Node, Resource> byNode = new HashMap<>();
    for (Resource instance : instances(collective)) {
      Node node = node(instance, by);
      if (node != null && counts(instance, role, by)) {
        byNode.putIfAbsent(node, instance);
      }
    }
    if (byNode.isEmpty()) {
      return null;
    }
    for (Node node : nodes) {
      Resource instance = byNode.get(hostOf(node, collective, by));
      if (instance != null) {
        return instance;
      }
    }
    return null;
  }

  private static List<? extends Resource> instances(Resource collective) {
    return collective instanceof Bundle bundle ? bundle.containers : collective.children();
  }

  private static Role role(Resource instance, PairingBasis by) {
    return by == PairingBasis.CURRENT ? Places.currentRole(instance) : Places.nextRole(instance);
  }

  private static Node node(Resource instance, PairingBasis by) {
    return switch (by) {
      case CURRENT -> CurrentNode.of(instance);
      case ASSIGNED -> Places.onlyAssigned(instance);
      case ASSIGNED_AT_FIRST -> Places.onlyInitiallyAssigned(instance);
    };
  }

  private static Node onlyNode(Resource resource, PairingBasis by) {
    if (by != PairingBasis.CURRENT) {
      return node(resource, by);
    }
    List<Node> active = resource.seen.activeOn;
    return active.size() == 1 ? active.get(0) : null;
  }

  /**
   * Returns the node to use for pairing. When pairing with a bundle, a bundle node maps to the host
   * of its container.
   */
  private static Node hostOf(Node node, Resource collective, PairingBasis by) {
    if (!(collective instanceof Bundle) || !node.isBundleNode()) {
      return node;
    }
    Resource container = node.connection().launcher();
    return node(container, by);
  }

  /**
   * Unassigns a resource after assignment (OG-30, CL-40): clears its node, sets its next role to
   * Stopped, makes its stops required, and makes its starts and its recurring operations
   * unrunnable, except those with expected result 7.
   *
   * @return whether any of its primitives was assigned
   */
  public static boolean unassign(Resource resource) {
    boolean changed = false;
    for (Primitive primitive : resource.primitives()) {
      if (primitive.placement.assigned() != null) {
        primitive.placement.markUnassigned();
        changed = true;
      }
      NodeAssigner.assignToNoNode(primitive, true);
    }
    return changed;
  }
}

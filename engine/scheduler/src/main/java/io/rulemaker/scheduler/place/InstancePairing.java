package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Pairs the instances of interleaved clones and bundles (CL-26, BR-16, BR-18). */
public final class InstancePairing {
  /** Selects which node of each resource is compared for pairing. */
  public enum PairingBasis {
    /** The node on which the resource is active. */
    CURRENT,
    /** The node to which the resource is currently assigned. */
    ASSIGNED,
    /** The node to which the resource was assigned before any ordering unassigned it (CL-40). */
    INITIALLY_ASSIGNED
  }

  private InstancePairing() {}

  /**
   * Returns the clone instance or bundle container that pairs with a resource (CL-26). This is the
   * instance on the resource's node or, if the resource has no node yet, on the resource's best
   * node that has an instance, even if the resource is banned from it. Ties are broken by node
   * name, not by the resource's current node.
   *
   * @param by selects which nodes are compared
   * @return the instance, or null if none is compatible
   */
  public static Resource instance(
      Cluster cluster, Resource resource, Resource collective, PairingBasis by) {
    Node own = onlyNode(resource, by);
    if (own != null) {
      return instanceOn(own, collective, by);
    }
    NodeOrder order = new NodeOrder(cluster, resource.placement.allowed(), null);
    Node best = order.best();
    Resource there = best == null ? null : instanceOn(best, collective, by);
    return there != null ? there : firstInOrder(order.sorted(), collective, by);
  }

  private static Resource instanceOn(Node node, Resource collective, PairingBasis by) {
    Node host = hostOf(node, collective, by);
    for (Resource instance : collective.parts()) {
      if (host != null && node(instance, by) == host && !Instances.isBlocked(instance)) {
        return instance;
      }
    }
    return null;
  }

  private static Resource firstInOrder(List<Node> nodes, Resource collective, PairingBasis by) {
    Map<Node, Resource> byNode = new HashMap<>();
    for (Resource instance : collective.parts()) {
      Node node = node(instance, by);
      if (node != null && !Instances.isBlocked(instance)) {
        byNode.putIfAbsent(node, instance);
      }
    }
    return nodes.stream()
        .map(node -> byNode.get(hostOf(node, collective, by)))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static Node node(Resource instance, PairingBasis by) {
    return switch (by) {
      case CURRENT -> instance.currentNode();
      case ASSIGNED -> Instances.onlyAssigned(instance);
      case INITIALLY_ASSIGNED -> Instances.onlyInitiallyAssigned(instance);
    };
  }

  private static Node onlyNode(Resource resource, PairingBasis by) {
    if (by != PairingBasis.CURRENT) {
      return node(resource, by);
    }
    List<Node> active = resource.seen.activeOn;
    return active.size() == 1 ? active.get(0) : null;
  }

  /** When pairing with a bundle, maps a bundle node to the host of its container. */
  private static Node hostOf(Node node, Resource collective, PairingBasis by) {
    boolean inContainer = collective instanceof Bundle && node.isBundleNode();
    return inContainer ? node(node.connection().launcher(), by) : node;
  }

  /**
   * Unassigns a resource after assignment (OG-30, CL-40): clears its node, sets its next role to
   * Stopped, makes its stops required, and makes its starts and its recurring operations
   * unrunnable, except recurring operations that expect the resource to be stopped.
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

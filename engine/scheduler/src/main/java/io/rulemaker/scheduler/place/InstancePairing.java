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
    /** The node that placement chose, even if an ordering later cleared the assignment (CL-40). */
    INITIALLY_ASSIGNED
  }

  private InstancePairing() {}

  /**
   * Returns the clone instance or bundle container that is paired with a resource (CL-26).
   *
   * <p>If the resource has a node, the result is the instance on that node. Otherwise the
   * resource's nodes, including banned nodes, are searched from best to worst for an instance. Ties
   * are broken by node name, not by the resource's current node.
   *
   * @param by selects whether current or assigned nodes are compared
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

  /**
   * Returns the host of a bundle node's container if {@code collective} is a bundle; otherwise
   * returns the node itself.
   */
  private static Node hostOf(Node node, Resource collective, PairingBasis by) {
    boolean inContainer = collective instanceof Bundle && node.isBundleNode();
    return inContainer ? node(node.connection().launcher(), by) : node;
  }

  /**
   * Clears a resource's assignment and plans to stop it (OG-30, CL-40). Its stops become required.
   * Its starts, and the recurring operations that expect it to be running, become unrunnable.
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

package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.List;

/** Creates unfencing operations and orders resource actions relative to them (F-26 to F-30). */
public final class Unfencing {
  /** The node attribute that holds the time of the last unfencing (F-27). */
  public static final String ATTRIBUTE = "#node-unfenced";

  /** The value of {@link #ATTRIBUTE} after an unfencing has failed (F-28a). */
  public static final String FAILED = "failed";

  private Unfencing() {}

  /** Returns whether a failed unfencing keeps a resource off a node (F-28a). */
  public static boolean excludes(Cluster cluster, Primitive resource, Node node) {
    return isInUse(cluster)
        && hasFailed(node)
        && (resource.config.needsUnfencing() || resource.config.fenceDevice());
  }

  /** Returns the nodes whose last unfencing has failed, and requires another attempt (F-28a). */
  public static List<Node> retryFailed(Cluster cluster) {
    List<Node> failed =
        cluster.nodes.stream().filter(node -> isInUse(cluster) && hasFailed(node)).toList();
    failed.forEach(node -> require(cluster, node, "the last unfencing failed"));
    return failed;
  }

  private static boolean isInUse(Cluster cluster) {
    return cluster.unfencingInUse() && cluster.options().fencingEnabled;
  }

  /** Returns whether the last unfencing of a node has failed (F-28a). */
  public static boolean hasFailed(Node node) {
    return FAILED.equals(node.attributes.get(ATTRIBUTE));
  }

  /**
   * Adds an optional unfencing operation, with its orderings, for each allowed node of a primitive
   * that requires unfencing (F-28.1, OG-13.4).
   */
  public static void addImplicit(Cluster cluster, Primitive resource) {
    if (!resource.config.needsUnfencing() || resource.config.fenceDevice()) {
      return;
    }
    for (Node node : resource.placement.allowed()) {
      Action on = operation(cluster, node, true, null);
      Orderings.store(cluster, resource, Task.STOP, on, Kind.ORDER | Kind.SAME_NODE);
      Orderings.store(cluster, on, resource, Task.START, Kind.FORCE_SAME_NODE | Kind.SAME_NODE);
    }
  }

  /**
   * Orders a newly created probe, start or stop relative to unfencing (F-28.2, F-28.3). A node is
   * unfenced before any resource that requires unfencing is probed or started there, and after any
   * such resource has stopped.
   */
  public static void orderWithUnfencing(Cluster cluster, Primitive resource, Action action) {
    boolean device = resource.config.fenceDevice();
    if (!cluster.unfencingInUse()
        || !(resource.config.needsUnfencing() || device)
        || action.node() == null) {
      return;
    }
    if (action.is(Task.STOP)) {
      if (!device) {
        Orderings.link(action, operation(cluster, action.node(), true, null), Kind.NEED);
      }
      return;
    }
    if (action.is(Task.MONITOR) && excludes(cluster, resource, action.node())) {
      return; // The node may still have access, so the probe must run before a start elsewhere.
    }
    Action on = operation(cluster, action.node(), true, null);
    Orderings.link(on, action, action.is(Task.START) ? Kind.ORDER | Kind.FORCE : Kind.ORDER);
    if (!isUnfenced(action.node())) {
      require(cluster, action.node(), "required by " + resource.id + " " + action.operation());
    }
  }

  /**
   * Requires unfencing of a node after a fence device's definition has changed. If {@code node}
   * cannot be unfenced now, unfences every node on which the device may run instead. Does nothing
   * for other resources (F-28, F-29).
   *
   * @param node the node on which the device's history differs from its configuration
   */
  public static void trigger(Cluster cluster, Primitive device, Node node, String reason) {
    if (!cluster.unfencingInUse() || !device.config.fenceDevice()) {
      return;
    }
    if (isReady(node)) {
      require(cluster, node, reason);
    } else {
      for (Node reachable : device.placement.allowed()) {
        if (device.placement.allowed().score(reachable) >= 0) {
          require(cluster, reachable, reason);
        }
      }
    }
  }

  /**
   * Requires a node to be unfenced. Does nothing if the node is not {@linkplain #isReady ready}.
   */
  private static void require(Cluster cluster, Node node, String reason) {
    if (isReady(node)) {
      operation(cluster, node, false, reason);
    }
  }

  /** Returns whether the node can be unfenced: it is online, clean and not shutting down. */
  private static boolean isReady(Node node) {
    return node.isOnlineAndClean() && !node.shuttingDown();
  }

  /** Returns whether the node has been unfenced (F-27). */
  private static boolean isUnfenced(Node node) {
    return !node.attributes.getOrDefault(ATTRIBUTE, "0").equals("0") && !hasFailed(node);
  }

  private static Action operation(Cluster cluster, Node node, boolean optional, String reason) {
    return FenceRequests.operation(cluster, node, "on", optional, reason, false);
  }
}

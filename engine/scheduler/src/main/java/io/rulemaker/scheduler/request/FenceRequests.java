package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

/** Marks nodes for fencing and creates fencing operations (ST-10, ST-11, F-8 to F-14). */
public final class FenceRequests {
  private FenceRequests() {}

  /**
   * Marks a node for fencing (ST-10, F-8). The node becomes unclean and an optional fencing
   * operation records the reason; for a guest node, its launcher is marked as failed instead. A
   * cluster node that is already unclean keeps its existing reason, even if it has none.
   *
   * @param priorityDelay whether the reason is eligible for {@code priority-fencing-delay} (F-24)
   */
  public static void request(Cluster cluster, Node node, String reason, boolean priorityDelay) {
    Primitive connection = node.connection();
    if (node.isGuest()) {
      resetGuest(node, connection.launcher());
    } else if (connection != null && connection.isRemovedLaunched()) {
      fail(connection);
    } else if (node.remote) {
      if (connection == null || connection.isManaged()) {
        node.resetNeeded(true);
      }
      node.unclean(true);
      operation(cluster, node, null, true, reason, priorityDelay);
    } else if (!node.unclean()) {
      node.unclean(true);
      operation(cluster, node, null, true, reason, priorityDelay);
    }
  }

  /**
   * Fences a guest node by restarting its launcher, unless the launcher has already failed or is
   * unmanaged.
   */
  private static void resetGuest(Node guest, Resource launcher) {
    if (!launcher.hasFailed() && launcher.isManaged()) {
      guest.resetNeeded(true);
      fail(launcher);
    }
  }

  private static void fail(Resource resource) {
    resource.plan.resetNode();
  }

  /** Returns whether a node can be fenced (ST-11, F-10). */
  public static boolean canFence(Cluster cluster, Node node) {
    return FencingEligibility.of(cluster, node);
  }

  /**
   * Finds or creates a fencing operation (F-14). The first recorded reason is kept.
   *
   * @param operation {@code on}, {@code off} or {@code reboot}; null for the configured action
   * @param optional false to make the operation required. Changed parameters of unfencing devices
   *     also make it required. Both apply only if the node can be fenced.
   */
  public static Action operation(
      Cluster cluster,
      Node node,
      String operation,
      boolean optional,
      String reason,
      boolean priorityDelay) {
    String task = operation == null ? cluster.options().fencingAction : operation;
    String key = "stonith-" + node.name + "-" + task;
    List<Action> known = cluster.actionsWithoutResource(key);
    Action fencing;
    boolean devicesChanged = false;
    if (known.isEmpty()) {
      fencing = cluster.newAction(key, null, Task.STONITH.toString(), node);
      fencing.meta.put("stonith_action", task);
      devicesChanged = DeviceDigests.compare(cluster, fencing);
    } else {
      fencing = known.get(0);
    }
    PriorityDelay.update(cluster, fencing, priorityDelay);
    if ((!optional || devicesChanged) && canFence(cluster, node)) {
      fencing.require();
    }
    fencing.setReasonIfAbsent(reason);
    return fencing;
  }
}

package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.fence.CanBeFenced;
import io.rulemaker.rules.fence.DelayFencing;
import io.rulemaker.rules.fence.FenceTarget;
import io.rulemaker.rules.fence.PriorityDelayTarget;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Subjects;
import java.util.HashSet;
import java.util.Set;

/** Marks nodes for fencing and creates fencing operations (ST-10, ST-11, F-8 to F-14). */
public final class FenceRequests {
  private static final String PRIORITY_DELAY = "priority_fencing_delay";

  private FenceRequests() {}

  /**
   * Marks a node for fencing (ST-10, F-8). The node becomes unclean, and an optional fencing
   * operation records the reason. For a guest node, the launcher is marked as failed instead. Does
   * nothing for a cluster node that is already unclean.
   *
   * @param priorityDelay whether {@code priority-fencing-delay} may apply (F-24)
   */
  public static void request(Cluster cluster, Node node, String reason, boolean priorityDelay) {
    Primitive connection = node.connection();
    if (node.isGuest()) {
      resetGuest(node, connection.launcher());
    } else if (connection != null && connection.isRemovedLaunched()) {
      connection.plan.resetNode();
    } else if (node.dependsOnConnection() || !node.unclean()) {
      if (node.dependsOnConnection() && (connection == null || connection.isManaged())) {
        node.resetNeeded(true);
      }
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
      launcher.plan.resetNode();
    }
  }

  /** Returns whether a node can be fenced (ST-11, F-10). */
  public static boolean canFence(Cluster cluster, Node node) {
    return canFence(cluster, node, new HashSet<>());
  }

  /**
   * Finds or creates a fencing operation (F-14). The first recorded reason is kept. The operation
   * becomes required if the node can be fenced and either {@code optional} is false or the
   * parameters of an unfencing device have changed.
   *
   * @param operation {@code on}, {@code off} or {@code reboot}; null for the configured action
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
    Action fencing = cluster.actionWithoutResource(key);
    boolean devicesChanged = false;
    if (fencing == null) {
      fencing = cluster.newAction(key, Task.STONITH.toString(), node);
      fencing.meta.put("stonith_action", task);
      devicesChanged = DeviceDigests.compare(cluster, fencing);
    }
    updatePriorityDelay(cluster, fencing, priorityDelay);
    if ((!optional || devicesChanged) && canFence(cluster, node)) {
      fencing.require();
    }
    fencing.setReasonIfAbsent(reason);
    return fencing;
  }

  /**
   * Returns whether a node can be fenced.
   *
   * @param visited the guest nodes already visited; prevents infinite recursion if a corrupt
   *     history shows guests running on each other
   */
  private static boolean canFence(Cluster cluster, Node node, Set<Node> visited) {
    if (cluster.fencingHeld.contains(node)) {
      return false;
    }
    boolean quorumSuffices = cluster.quorate || cluster.noQuorumPolicy() == QuorumPolicy.IGNORE;
    FenceTarget target =
        new FenceTarget(
            node.isGuest(),
            node.isGuest() && isOnLostHost(cluster, node, visited),
            node.remote && !node.isGuest(),
            node.online(),
            cluster.options().fencingEnabled,
            cluster.fencingAvailable(),
            quorumSuffices,
            cluster.options().fenceRemoteWithoutQuorum,
            !quorumSuffices && !node.isGuest() && hasOfflineHost(cluster, node));
    return !Subjects.about(cluster, node).ask(Phase.FENCE, target, CanBeFenced.class).isEmpty();
  }

  /** Returns whether the guest's launcher is active on an offline node that cannot be fenced. */
  private static boolean isOnLostHost(Cluster cluster, Node guest, Set<Node> visited) {
    visited.add(guest);
    for (Node host : guest.connection().launcher().seen.activeOn) {
      if (!host.online() && !visited.contains(host) && !canFence(cluster, host, visited)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether an offline node might be controlling an executor, or might still be running the
   * connection of a remote node.
   */
  private static boolean hasOfflineHost(Cluster cluster, Node remote) {
    if (remote.isExecutor()) {
      return cluster.nodes.stream().anyMatch(node -> !node.remote && !node.online());
    }
    return remote.connection() != null
        && remote.connection().placement.allowed().present().stream()
            .anyMatch(host -> !host.online());
  }

  /**
   * Sets or recomputes the priority fencing delay, which gives the node with the higher-priority
   * resources a head start in a fencing race between two halves of a cluster (F-24).
   *
   * @param eligible whether the node is being fenced because it left the cluster; once eligible, an
   *     operation remains eligible
   */
  private static void updatePriorityDelay(Cluster cluster, Action fencing, boolean eligible) {
    long delayMs = cluster.options().priorityFencingDelayMs;
    if (delayMs <= 0 || !(eligible || fencing.meta.containsKey(PRIORITY_DELAY))) {
      return;
    }
    PriorityDelayTarget target = describe(cluster, fencing.node());
    boolean delayed =
        !Subjects.about(cluster, fencing.node())
            .ask(Phase.FENCE, target, DelayFencing.class)
            .isEmpty();
    fencing.meta.put(PRIORITY_DELAY, Long.toString(delayed ? delayMs / 1000 : 0));
  }

  private static PriorityDelayTarget describe(Cluster cluster, Node target) {
    int members = 0;
    int online = 0;
    int highest = Integer.MIN_VALUE;
    int lowest = Integer.MAX_VALUE;
    for (Node node : cluster.nodes) {
      if (!node.remote) {
        members++;
        online += node.online() ? 1 : 0;
        highest = Math.max(highest, node.prioritySum());
        lowest = Math.min(lowest, node.prioritySum());
      }
    }
    return new PriorityDelayTarget(
        !target.remote,
        target.online(),
        online <= members / 2,
        highest == lowest,
        target.prioritySum() == highest);
  }
}

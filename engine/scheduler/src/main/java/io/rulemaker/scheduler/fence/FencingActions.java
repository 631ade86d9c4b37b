package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.fence.NodeCondition;
import io.rulemaker.rules.fence.NodeFate;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.FenceRequests;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.status.FencingLimit;

/** Creates the fencing and shutdown actions (phase 15, F-16 to F-22, N-1, AC-49). */
public final class FencingActions {
  private FencingActions() {}

  /** Schedules fencing or shutdown for each node that needs it. */
  public static void schedule(Cluster cluster) {
    FencedResources resources = new FencedResources(cluster);
    NodeShutdown shutdown = new NodeShutdown(cluster);
    FenceSerialization sequence = new FenceSerialization(cluster);
    boolean managed =
        cluster.resources.stream()
                .flatMap(top -> top.subtree().stream())
                .anyMatch(Resource::isManaged)
            || FencingLimit.of(cluster).hasBlocked();
    for (Node node : cluster.nodes) {
      if (node.unclean() && cluster.fencingHeld.contains(node)) {
        resources.blockUntilFenced(node);
      }
      NodeFate fate =
          Subjects.about(cluster, node)
              .askOne(Phase.FENCE, condition(cluster, node, managed), NodeFate.class);
      if (fate == null || (fate.fate() == NodeFate.Fate.FENCE && node.isKnownDown())) {
        continue;
      }
      switch (fate.fate()) {
        case FENCE_WITH_LAUNCHER -> resources.order(fenceGuest(cluster, node));
        case FENCE -> {
          Action fencing =
              FenceRequests.operation(cluster, node, null, false, "node is unclean", false);
          resources.order(fencing);
          sequence.fencing(fencing);
        }
        case SHUT_DOWN -> sequence.shutdown(shutdown.of(node));
      }
    }
    sequence.finish();
  }

  private static NodeCondition condition(Cluster cluster, Node node, boolean managed) {
    boolean mayNeedFencing = node.unclean() || node.resetNeeded();
    return new NodeCondition(
        node.isGuest(),
        node.isRemoteNode(),
        node.online(),
        node.unclean(),
        node.resetNeeded(),
        node.shuttingDown(),
        mayNeedFencing && FenceRequests.canFence(cluster, node),
        managed);
  }

  /**
   * Fences a guest or bundle node. The fencing is a pseudo-action: the actual work is done by
   * restarting the launcher or by fencing its host (F-22, BR-32).
   */
  private static Action fenceGuest(Cluster cluster, Node guest) {
    Resource launcher = guest.connection().launcher();
    Action stop = Actions.newest(launcher, Task.STOP, null);
    String operation = Actions.newest(launcher, Task.START, null) != null ? "reboot" : "off";
    Action fencing =
        FenceRequests.operation(cluster, guest, operation, false, "guest is unclean", false);
    fencing.makeRunnablePseudo();
    if (stop != null && stop.pseudo()) {
      Action hostFencing = FenceRequests.operation(cluster, stop.node(), null, false, null, false);
      Orderings.link(hostFencing, fencing, Kind.FORCE | Kind.BLOCK);
    } else if (stop != null) {
      Orderings.link(stop, fencing, Kind.FORCE | Kind.BLOCK);
    } else {
      Orderings.link(Actions.newest(guest.connection(), Task.STOP, null), fencing, Kind.ORDER);
    }
    return fencing;
  }
}

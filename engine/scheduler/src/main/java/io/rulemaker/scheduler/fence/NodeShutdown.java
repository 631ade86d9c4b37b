package io.rulemaker.scheduler.fence;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.fence.HoldShutdown;
import io.rulemaker.rules.fence.LeavingStop;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Subjects;
import io.rulemaker.scheduler.request.Orderings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Creates node shutdown actions, ordered after the stops on each node (N-1, AC-49). */
final class NodeShutdown {
  private final Cluster cluster;

  /**
   * The stop actions by node, oldest first. The index is built once to stay fast when all nodes
   * shut down together.
   */
  private Map<Node, List<Action>> stops;

  NodeShutdown(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Creates the shutdown action for a node and orders it after the stops on that node. */
  Action of(Node node) {
    Action shutdown =
        cluster.newAction("do_shutdown-" + node.name, Task.DO_SHUTDOWN.toString(), node);
    shutdown.require();
    shutdown.meta.put("op_no_wait", "true");
    List<Action> there = stopsOn(node);
    for (int i = there.size() - 1; i >= 0; i--) {
      Action stop = there.get(i);
      if (delaysShutdown(stop)) {
        stop.require();
        Orderings.store(cluster, stop, shutdown, Kind.ORDER | Kind.BLOCK);
      }
    }
    return shutdown;
  }

  private boolean delaysShutdown(Action stop) {
    Resource resource = stop.resource;
    LeavingStop situation =
        new LeavingStop(
            resource.seen.maintenance(),
            stop.node().maintenance(),
            resource.isManaged(),
            resource.isBlocked());
    return !Subjects.about(cluster, resource, stop.node())
        .ask(Phase.FENCE, situation, HoldShutdown.class)
        .isEmpty();
  }

  private List<Action> stopsOn(Node node) {
    if (stops == null) {
      stops = new HashMap<>();
      for (Action action : cluster.actions) {
        if (action.resource != null && action.node() != null && action.is(Task.STOP)) {
          stops.computeIfAbsent(action.node(), key -> new ArrayList<>()).add(action);
        }
      }
    }
    return stops.getOrDefault(node, List.of());
  }
}

package io.rulemaker.scheduler.graph;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Determines which nodes an action takes down or moves into or out of maintenance (OG-45, M-7). */
final class AffectedNodes {
  private AffectedNodes() {}

  /** Returns the ids of the nodes that an action takes down. */
  static List<String> downed(Action action) {
    return switch (action.task()) {
      case DO_SHUTDOWN -> List.of(action.node().id);
      case STONITH -> fenced(action);
      case STOP -> disconnected(action);
      default -> List.of();
    };
  }

  /**
   * Returns the ids of the fenced node and of the guest nodes that it hosts; empty for unfencing.
   */
  private static List<String> fenced(Action action) {
    String operation = action.meta.get("stonith_action");
    if (!"off".equals(operation) && !"reboot".equals(operation)) {
      return List.of();
    }
    List<String> downed = new ArrayList<>();
    downed.add(action.node().id);
    for (Primitive active : action.node().active) {
      if (active.connectsTo() != null && active.connectsTo().isGuest()) {
        downed.add(active.connectsTo().id);
      }
    }
    return downed;
  }

  /** Returns the id of the remote node that a stop disconnects; empty if there is none. */
  private static List<String> disconnected(Action action) {
    boolean disconnects =
        !action.pseudo()
            && action.resource != null
            && action.resource.config.remoteConnection()
            && !isCausedByMigration(action);
    return disconnects ? List.of(action.resource.id) : List.of();
  }

  private static boolean isCausedByMigration(Action stop) {
    return stop.inputs.stream()
        .anyMatch(link -> link.other.resource == stop.resource && link.other.is(Task.MIGRATE_FROM));
  }

  /**
   * Returns the new maintenance state of each remote node whose state changed, by node id. The map
   * is empty unless this is the maintenance action.
   */
  static Map<String, Boolean> maintenance(Cluster cluster, Action action) {
    Map<String, Boolean> changed = new LinkedHashMap<>();
    if (action.is(Task.MAINTENANCE_NODES)) {
      for (Node node : cluster.nodes) {
        if (node.maintenanceChanged()) {
          changed.put(node.id, node.maintenance());
        }
      }
    }
    return changed;
  }
}

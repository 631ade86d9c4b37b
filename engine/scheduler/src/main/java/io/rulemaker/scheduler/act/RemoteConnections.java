package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.Orderings;
import java.util.List;

/** Orders and routes actions on remote, guest and bundle nodes (phase 14, BR-38 to BR-42). */
public final class RemoteConnections {
  private RemoteConnections() {}

  /**
   * Orders every action on a remote, guest or bundle node relative to that node's connection (P8).
   */
  public static void order(Cluster cluster) {
    if (!cluster.hasRemoteNodes()) {
      return;
    }
    ConnectionOrderings orderings = new ConnectionOrderings(cluster);
    List<Action> actions = cluster.actions;
    for (int i = actions.size() - 1; i >= 0; i--) {
      Action action = actions.get(i);
      if (action.resource == null) {
        continue;
      }
      if (action.is(Task.CLEAR_FAILCOUNT) && action.resource.config.remoteConnection()) {
        // A connection's fail count is cleared before it starts (AC-45).
        Orderings.store(cluster, action, action.resource, Task.START, Kind.ORDER);
      } else if (!action.pseudo() && hasConnection(action.node())) {
        orderings.add(action);
      }
    }
  }

  /**
   * Returns the cluster node that forwards an action to its remote node, or null if there is none
   * (BR-42).
   */
  public static Node router(Action action) {
    if (!hasConnection(action.node())) {
      return null;
    }
    Primitive connection = action.node().connection();
    Node current = connection.currentNode();
    Node assigned = connection.placement.assigned();
    if (current == null || assigned == null || current == assigned) {
      return current == null ? assigned : current;
    }
    boolean migrating = action.node().isRemoteNode() && connection.migrationTarget() != null;
    return runsBeforeConnectionMove(action) && !migrating ? current : assigned;
  }

  static boolean hasConnection(Node node) {
    return node != null && node.connection() != null;
  }

  /** Returns whether an action must run before the connection to its node moves to another host. */
  private static boolean runsBeforeConnectionMove(Action action) {
    Task task =
        action.is(Task.NOTIFY) ? Task.of(action.meta.get("notify_operation")) : action.task();
    return switch (task) {
      case CANCEL, STOP, DEMOTE, MIGRATE_TO, MIGRATE_FROM -> true;
      default -> false;
    };
  }
}

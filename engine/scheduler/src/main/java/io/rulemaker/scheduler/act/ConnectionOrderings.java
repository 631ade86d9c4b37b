package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.act.ConnectionStates.State;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.FenceRequests;
import io.rulemaker.scheduler.request.Orderings;
import java.util.IdentityHashMap;
import java.util.Map;

/** Orders actions on remote and guest nodes relative to their connections (BR-39 to BR-41). */
final class ConnectionOrderings {
  private final Cluster cluster;
  private final Map<Node, State> states = new IdentityHashMap<>();

  ConnectionOrderings(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Orders one action on a remote-type node that has a connection. */
  void add(Action action) {
    Node node = action.node();
    if (action.is(Task.START)) {
      orderStopAfterConnectionStart(action);
    }
    if (node.isGuest()) {
      addOnGuest(action, node.connection());
    } else {
      addOnRemoteNode(action, node.connection());
    }
  }

  /** Orders an action on a remote node according to the state of its connection (BR-40). */
  private void addOnRemoteNode(Action action, Primitive connection) {
    State state = states.computeIfAbsent(action.node(), ConnectionStates::state);
    if (action.intervalMs > 0) {
      after(connection, action, Kind.BLOCK | Kind.FORCE);
      return;
    }
    switch (action.task()) {
      case START, PROMOTE ->
          after(connection, action, state == State.FAILED ? Kind.BLOCK | Kind.FORCE : Kind.BLOCK);
      case STOP, MIGRATE_TO, MIGRATE_FROM -> {
        if (state == State.FAILED) {
          fence(action.node(), "resources are active but connection is unrecoverable");
        } else if (state == State.ALIVE || connection.nextRole() == Role.STOPPED) {
          beforeStop(connection, action, Kind.NEED);
        } else {
          after(connection, action, Kind.BLOCK);
        }
      }
      case DEMOTE -> {
        if (state == State.MOVING || state == State.UNKNOWN) {
          after(connection, action, Kind.BLOCK);
        }
      }
      default -> {
        if (action.is(Task.MONITOR) && state == State.FAILED) {
          fence(action.node(), "resources are in unknown state and connection is unrecoverable");
        }
        if (state == State.STOPPED && connection.currentNode() != null) {
          beforeStop(connection, action, Kind.BLOCK);
        } else {
          after(connection, action, Kind.BLOCK);
        }
      }
    }
  }

  /**
   * Orders an action on a guest node. Resources in a guest restart when the guest restarts, but not
   * when only its connection restarts (BR-41).
   */
  private void addOnGuest(Action action, Primitive connection) {
    boolean failed = connection.launcher().hasFailed();
    if (failed) {
      fence(action.node(), "container failed");
    }
    if (action.intervalMs > 0) {
      if (action.is(Task.MONITOR)) {
        after(connection, action, Kind.BLOCK | Kind.FORCE);
      }
      return;
    }
    switch (action.task()) {
      case START, PROMOTE -> {
        after(connection.launcher(), action, Kind.BLOCK | Kind.FORCE);
        after(connection, action, Kind.BLOCK);
      }
      case STOP, MIGRATE_TO, MIGRATE_FROM, DEMOTE -> {
        if (!failed) {
          beforeStop(connection, action, Kind.ORDER);
        }
      }
      default -> after(connection, action, Kind.BLOCK);
    }
  }

  private void fence(Node node, String reason) {
    FenceRequests.request(cluster, node, reason, false);
  }

  private void beforeStop(Primitive connection, Action action, int kinds) {
    Orderings.store(cluster, action, connection, Task.STOP, kinds | Kind.GUEST_OK);
  }

  private void after(Resource started, Action action, int kinds) {
    Orderings.store(cluster, started, Task.START, action, kinds | Kind.GUEST_OK);
  }

  /**
   * Orders a moving resource's stop after the start of the connection to its target node. The
   * resource then stays on its current node if the connection fails to start (BR-39).
   */
  private void orderStopAfterConnectionStart(Action start) {
    for (Action stop : Actions.withTask(start.resource, Task.STOP, null)) {
      if (stop.node() != null && stop.node() != start.node()) {
        after(start.node().connection(), stop, Kind.ORDER);
      }
    }
  }
}

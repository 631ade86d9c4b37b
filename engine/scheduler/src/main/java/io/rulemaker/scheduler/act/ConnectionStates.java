package io.rulemaker.scheduler.act;

import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;

/** Determines the state of remote and guest connections after assignment (BR-38, F-31). */
final class ConnectionStates {
  private ConnectionStates() {}

  enum State {
    /** The connection is unrecoverable; the resources behind it can be stopped only by fencing. */
    FAILED,
    /** The connection is stopping gracefully. */
    STOPPED,
    UNKNOWN,
    /** The connection will be re-established on another node. */
    MOVING,
    /** The connection is up and will stay up. */
    ALIVE
  }

  /** Returns the state of the connection to a node, or UNKNOWN if the node has none. */
  static State state(Node node) {
    Primitive connection = node.connection();
    if (connection == null) {
      return State.UNKNOWN;
    }
    Node host = connection.currentNode();
    boolean stops = connection.nextRole() == Role.STOPPED;
    if (stops || connection.placement.assigned() == null) {
      if (host != null && host.unclean()) {
        return State.FAILED;
      } else if (!connection.hasFailed()) {
        return State.STOPPED;
      }
      boolean reconnects = connection.config.reconnectIntervalMs() > 0 && node.wasFenced();
      return stops && reconnects && !node.isShutdownRequested() ? State.UNKNOWN : State.FAILED;
    } else if (host == null) {
      return State.UNKNOWN;
    }
    boolean midMigration =
        connection.seen.activeOn.size() > 1
            && connection.migrationSource() != null
            && connection.migrationTarget() != null;
    return host.unclean() || !host.online() || midMigration ? State.MOVING : State.ALIVE;
  }
}

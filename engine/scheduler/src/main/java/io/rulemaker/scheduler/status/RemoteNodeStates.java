package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.config.NodeReader;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;

/** Determines the state of remote, guest and bundle nodes (ST-13, ST-14, BR-30, BR-31). */
record RemoteNodeStates(Cluster cluster) {

  /** Derives a node's state from its connection and launcher (ST-13, BR-31, F-9). */
  void deriveState(Node node) {
    Primitive connection = node.connection();
    node.online(connection != null && connection.role() == Role.STARTED);
    if (connection == null) {
      return;
    }
    if (node.online() && connection.placement.nextRole() == Role.STOPPED) {
      node.shutDown();
    }
    Resource launcher = connection.launcher();
    if (launcher != null && launcher.hasFailed()) {
      node.online(false);
      node.resetNeeded(true);
    } else if (connection.hasFailed()) {
      node.online(false);
    } else if (connection.role() == Role.STOPPED
        || (launcher != null && launcher.role() == Role.STOPPED)) {
      node.online(false);
      node.resetNeeded(false);
    } else if (launcher != null && hostLost(connection.seen.activeOn)) {
      node.online(false);
      node.resetNeeded(true);
    }
  }

  private static boolean hostLost(List<Node> hosts) {
    return hosts.size() == 1 && !hosts.get(0).online() && hosts.get(0).unclean();
  }

  /** Reads the node's recorded state. Called before its history is read (ST-14). */
  void read(Node node, Element state) {
    deriveState(node);
    node.recordMaintenance(
        Booleans.isTrue(state.get("node_in_maintenance"))
            || Integers.parse(state.get("node_in_maintenance"), 0) > 0);
    if (!node.resetNeeded()) {
      node.unclean(false);
      node.unseen(false);
    }
    NodeReader.addBuiltIns(cluster, node);
    NodeStateReader.readTransientAttributes(cluster, node, state);
    NodeReader.addSiteName(cluster, node);
    NodeStateReader.applyNodeAttributes(node);
    if (node.connection() != null && !node.connection().isManaged()) {
      node.enterMaintenance();
    }
  }
}

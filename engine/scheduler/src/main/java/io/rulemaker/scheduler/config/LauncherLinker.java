package io.rulemaker.scheduler.config;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;

/** Links resources to their launchers, and connections to their nodes (CF-33, BR-28). */
public final class LauncherLinker {
  private LauncherLinker() {}

  static void link(Cluster cluster) {
    for (Primitive primitive : cluster.primitives()) {
      linkLauncher(cluster, primitive);
      if (primitive.config.remoteConnection()) {
        linkNode(cluster, primitive);
      }
    }
  }

  private static void linkLauncher(Cluster cluster, Primitive primitive) {
    String name = primitive.config.meta("container");
    if (name == null || name.equals(primitive.id)) {
      return;
    }
    Resource launcher = cluster.resource(name);
    if (launcher == null) {
      cluster.error(
          Code.UNKNOWN_REFERENCE,
          primitive.config.definition(),
          "container '" + name + "' is ignored because no such resource exists",
          "specify the resource that launches this one");
      return;
    }
    launcher.launch(primitive);
  }

  /**
   * Links a connection to the remote node that has the same id. Reports an error if there is no
   * such node.
   */
  public static void linkNode(Cluster cluster, Primitive connection) {
    Node node = cluster.nodes.withId(connection.id);
    if (node == null) {
      node = cluster.nodes.named(connection.id);
    }
    if (node == null || !node.dependsOnConnection()) {
      cluster.error(
          Code.INVALID_REMOTE_NODE,
          connection.config.definition(),
          "connection '" + connection.id + "' does not define a remote node",
          node == null || node.isExecutor()
              ? "define the connection at the top level of the resources"
              : "choose an id that is not the name of a cluster node");
      return;
    }
    connection.connectTo(node);
    if (connection.launcher() != null) {
      node.attributes.put("#kind", "container");
    } else if (cluster.options().startupFencing) {
      node.unclean(true);
    }
  }
}

package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;

/** Initializes the allowed-node tables of resources (CF-46, PL-5, BR-9). */
final class AllowedNodes {
  private static final int BUNDLE_INSTANCE_SCORE = 500;

  /**
   * The cached table of base scores that each resource starts with, or null if it must be rebuilt.
   */
  private NodeTable initial;

  private AllowedNodes() {}

  private static AllowedNodes of(Cluster cluster) {
    return cluster.part(AllowedNodes.class, c -> new AllowedNodes());
  }

  /** Invalidates the cached table because nodes or their base scores may have changed. */
  static void nodesChanged(Cluster cluster) {
    of(cluster).initial = null;
  }

  /**
   * Initializes a resource's allowed-node table. Call after its children have been read. Bundle
   * nodes are omitted, because each bundle node may run only its own replica's instance.
   */
  static void fill(Cluster cluster, Resource resource) {
    if (cluster.options().symmetric) {
      AllowedNodes cache = of(cluster);
      if (cache.initial == null) {
        cache.initial = initial(cluster, false);
      }
      // Copy the cached table. With many nodes and instances, filling each table separately would
      // dominate the run time.
      resource.placement.allow(cache.initial.copy());
      return;
    }
    boolean guestConnection =
        resource.config.remoteConnection() && resource.config.meta("container") != null;
    resource.placement.allow(
        guestConnection ? initial(cluster, true) : new NodeTable(cluster.nodes));
  }

  private static NodeTable initial(Cluster cluster, boolean withBundleNodes) {
    NodeTable table = new NodeTable(cluster.nodes);
    for (Node node : cluster.nodes) {
      if (withBundleNodes || node.baseDiscovery() != Discovery.NEVER) {
        table.put(node, node.baseScore());
      }
    }
    return table;
  }

  /** Bans a previously read resource, with its descendants, from a new bundle node. */
  static void banFromBundleNode(Resource resource, Node node) {
    for (Resource part : resource.subtree()) {
      NodeTable table = part.placement.allowed();
      if (table.contains(node)) {
        table.put(node, -Score.INFINITY);
        table.setDiscovery(node, Discovery.NEVER);
      }
    }
  }

  /** Restricts the inner instance of a replica to the replica's bundle node. */
  static void bindInstance(Resource instance, Node node) {
    instance.placement.enableExclusiveDiscovery();
    for (Resource part : instance.primitives()) {
      NodeTable table = part.placement.allowed();
      table.clear();
      table.put(node, BUNDLE_INSTANCE_SCORE);
      table.setDiscovery(node, Discovery.EXCLUSIVE);
    }
  }

  /** Bans a bundle's connection resource from remote, guest and bundle nodes. */
  static void banFromRemoteNodes(Cluster cluster, Resource connection) {
    NodeTable table = connection.placement.allowed();
    for (Node node : cluster.nodes) {
      if (node.remote && table.contains(node)) {
        table.put(node, -Score.INFINITY);
      }
    }
  }
}

package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.config.LauncherLinker;
import io.rulemaker.scheduler.config.ResourceReader;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.Map;

/** Maps history entries to resources (chapter 02 §7, CL-6 to CL-8, BR-10). */
final class ResourceMapping {
  private final Cluster cluster;
  private final InstanceChooser instances;
  private final Map<String, Primitive> byHistoryName = new HashMap<>();
  private final Map<RemovedKey, Primitive> removed = new HashMap<>();

  /** Separates the nodes in maintenance, so that a removed resource stops on all others (ST-21). */
  private record RemovedKey(String historyId, boolean maintenance) {}

  ResourceMapping(Cluster cluster) {
    this.cluster = cluster;
    this.instances = new InstanceChooser(cluster);
  }

  /**
   * Returns the primitive that a history on a node belongs to, or null if it is no longer
   * configured (ST-18 to ST-20).
   */
  Primitive find(String historyId, Node node) {
    if (!(search(historyId) instanceof Primitive hit)) {
      return null;
    }
    if (hit.parent == null && hit.seen.removed() && cluster.options().isRulemakerCluster()) {
      return removed.get(new RemovedKey(historyId, node.maintenance()));
    }
    Primitive found = hit;
    if (hit.top() instanceof Clone clone && !clone.isUnique()) {
      Bundle bundle = hit.enclosingBundle();
      if (bundle == null && historyId.contains(":") && cluster.options().isRulemakerCluster()) {
        return instances.formerlyUnique(clone, historyId, node);
      }
      found =
          bundle == null
              ? instances.choose(clone, InstanceIds.stripInstanceNumber(historyId), node)
              : instanceIn(bundle, node);
    }
    if (found != null && !found.id.equals(historyId)) {
      found.seen.setHistoryName(historyId);
      byHistoryName.put(historyId, found);
    }
    return found;
  }

  /** Finds a resource by id or history name, preferring configured to removed ones. */
  private Resource search(String historyId) {
    Resource exact = cluster.resource(historyId);
    if (exact != null && !exact.seen.removed()) {
      return exact;
    }
    Primitive named = byHistoryName.get(historyId);
    if (named != null && historyId.equals(named.seen.historyName())) {
      return named;
    }
    if (exact != null) {
      return exact;
    }
    Resource first = cluster.resource(InstanceIds.stripInstanceNumber(historyId) + ":0");
    return first != null && !first.isUnique() ? first : null;
  }

  private static Primitive instanceIn(Bundle bundle, Node node) {
    Bundle.Replica replica = bundle.replicaOn(node);
    return replica == null ? null : replica.instance();
  }

  /**
   * Creates a resource that is in the history but no longer in the configuration (ST-21, M-5).
   *
   * @return the resource, or null if the entry specifies no agent or an impossible one
   */
  Primitive createRemoved(Element history, Node node) {
    if (node.isExecutor() && AgentName.of(history).isRemoteConnection()) {
      return null; // Executors run no connections, and must not be able to invent a lost node.
    }
    Primitive resource = ResourceReader.createRemoved(cluster, history);
    if (resource == null) {
      return null;
    }
    removed.put(new RemovedKey(resource.id, node.maintenance()), resource);
    if (resource.config.remoteConnection()) {
      linkNode(resource);
    }
    if (cluster.options().stopRemovedResources) {
      NodeScores.ban(cluster, resource, null, "__removed_do_not_run__");
    } else {
      resource.seen.markUnmanaged();
    }
    return resource;
  }

  /** Links a removed connection to its node and marks that node as shutting down (BR-34). */
  private void linkNode(Primitive connection) {
    if (cluster.nodes.named(connection.id) == null) {
      cluster.nodes.create(connection.id, connection.id, true).attributes.put("#kind", "remote");
    }
    LauncherLinker.linkNode(cluster, connection);
    if (connection.connectsTo() != null) {
      connection.connectsTo().shutDown();
    }
  }

  /** Records where a resource was found, for use when choosing later instances. */
  void located(Primitive resource) {
    instances.located(resource);
  }
}

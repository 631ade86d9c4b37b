package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.StableMergeSort;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sorts the top-level resources into assignment order for utilization-based placement (PL-20). If
 * capacity runs out, the last resources get no node.
 */
final class ResourceOrder {
  private final Map<Resource, NodeTable> merged = new HashMap<>();
  private final List<Node> nodes;

  private ResourceOrder(AssignmentRun run) {
    Cluster cluster = run.cluster;
    NodeTable base = new NodeTable(cluster.nodes);
    cluster.nodes.forEach(node -> base.put(node, node.baseScore()));
    this.nodes = new NodeOrder(cluster, base, null).sorted();
    for (Resource resource : cluster.resources) {
      merged.put(resource, PreferenceMerge.mergeAllPrimaries(run, resource));
    }
  }

  static void sort(AssignmentRun run) {
    ResourceOrder order = new ResourceOrder(run);
    StableMergeSort.sort(run.cluster.resources, order::compare);
  }

  private int compare(Resource a, Resource b) {
    int byPriority = Integer.compare(b.placement.priority(), a.placement.priority());
    if (byPriority != 0) {
      return byPriority;
    }
    int byCurrent = Integer.compare(scoreAtCurrentNode(b), scoreAtCurrentNode(a));
    if (byCurrent != 0) {
      return byCurrent;
    }
    NodeTable tableOfA = merged.get(a);
    NodeTable tableOfB = merged.get(b);
    for (Node node : nodes) {
      int byNode = Integer.compare(tableOfB.scoreOrBanned(node), tableOfA.scoreOrBanned(node));
      if (byNode != 0) {
        return byNode;
      }
    }
    return 0;
  }

  private int scoreAtCurrentNode(Resource resource) {
    Node current = resource.currentNode();
    return current == null ? -Score.INFINITY : merged.get(resource).scoreOrBanned(current);
  }
}

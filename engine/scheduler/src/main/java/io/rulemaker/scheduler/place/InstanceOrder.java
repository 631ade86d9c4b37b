package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;

/**
 * The order in which the instances of a clone or bundle are assigned (CL-16). It is not a
 * consistent total order, so sort with {@link io.rulemaker.cib.value.StableMergeSort}. A comparator
 * is valid for one sort only, because it caches colocation scores.
 */
final class InstanceOrder implements Comparator<Resource> {
  private final AssignmentRun run;
  private final Resource collective;
  private final Map<Resource, Integer> colocationValues = new HashMap<>();

  InstanceOrder(AssignmentRun run, Resource collective) {
    this.run = run;
    this.collective = collective;
  }

  @Override
  public int compare(Resource a, Resource b) {
    if (a.seen.active() && b.seen.active()) {
      int byNodeCount = Integer.compare(a.seen.activeOn.size(), b.seen.activeOn.size());
      if (byNodeCount != 0) {
        return byNodeCount;
      }
    }
    Node nodeOfA = a.currentNode();
    Node nodeOfB = b.currentNode();
    boolean allowedA = nodeOfA == null || a.placement.allowed().scoreOrBanned(nodeOfA) >= 0;
    boolean allowedB = nodeOfB == null || b.placement.allowed().scoreOrBanned(nodeOfB) >= 0;
    if (allowedA != allowedB) {
      return allowedA ? -1 : 1;
    }
    int byPriority = Integer.compare(b.placement.priority(), a.placement.priority());
    if (byPriority != 0) {
      return byPriority;
    }
    return compareNodes(a, allowedA ? nodeOfA : null, b, allowedB ? nodeOfB : null);
  }

  private int compareNodes(Resource a, Node nodeOfA, Resource b, Node nodeOfB) {
    if (nodeOfA == null || nodeOfB == null) {
      return Boolean.compare(nodeOfB != null, nodeOfA != null);
    }
    int byAvailability = Boolean.compare(nodeOfB.available(), nodeOfA.available());
    if (byAvailability != 0) {
      return byAvailability;
    }
    NodeTable table = collective.placement.allowed();
    boolean knownA = table.contains(nodeOfA);
    boolean knownB = table.contains(nodeOfB);
    if (!knownA || !knownB) {
      return Boolean.compare(knownB, knownA);
    }
    int byCount = Integer.compare(table.count(nodeOfA), table.count(nodeOfB));
    if (byCount != 0) {
      return byCount;
    }
    int byFailure = Boolean.compare(Instances.isFailed(a), Instances.isFailed(b));
    if (byFailure != 0) {
      return byFailure;
    }
    int byColocation = Integer.compare(colocationValue(b, nodeOfB), colocationValue(a, nodeOfA));
    return byColocation != 0 ? byColocation : Integer.compare(a.number(), b.number());
  }

  /**
   * Returns the score of the instance's current node after the instance's colocations are applied
   * (CL-16 step 9).
   */
  private int colocationValue(Resource instance, Node node) {
    return colocationValues.computeIfAbsent(instance, key -> computeColocationValue(key, node));
  }

  private int computeColocationValue(Resource instance, Node node) {
    var dependentColocations = ColocationLists.dependentColocations(instance);
    var primaryColocations = ColocationLists.primaryColocations(instance);
    if (dependentColocations.isEmpty() && primaryColocations.isEmpty()) {
      return node.baseScore();
    }
    NodeTable table = new NodeTable(run.cluster.nodes);
    table.put(node, node.baseScore());
    for (Colocation by : dependentColocations) {
      table = PreferenceMerge.mergeForComparison(run, instance, table, by, false);
    }
    for (Colocation by : primaryColocations) {
      if (by.influences(instance)) {
        table = PreferenceMerge.mergeForComparison(run, instance, table, by, true);
      }
    }
    return Score.clamp(table.score(node));
  }
}

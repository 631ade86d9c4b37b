package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.CurrentNode;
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
      int byPlaces = Integer.compare(a.seen.activeOn.size(), b.seen.activeOn.size());
      if (byPlaces != 0) {
        return byPlaces;
      }
    }
    Node nodeOfA = CurrentNode.of(a);
    Node nodeOfB = CurrentNode.of(b);
    boolean fineA = nodeOfA == null || isAllowed(a, nodeOfA);
    boolean fineB = nodeOfB == null || isAllowed(b, nodeOfB);
    if (fineA != fineB) {
      return fineA ? -1 : 1;
    }
    int byPriority = Integer.compare(b.placement.priority(), a.placement.priority());
    if (byPriority != 0) {
      return byPriority;
    }
    return compareNodes(a, fineA ? nodeOfA : null, b, fineB ? nodeOfB : null);
  }

  private static boolean isAllowed(Resource instance, Node node) {
    return instance.placement.allowed().contains(node)
        && instance.placement.allowed().score(node) >= 0;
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
    int byFailure = Boolean.compare(Places.isFailed(a), Places.isFailed(b));
    if (byFailure != 0) {
      return byFailure;
    }
    int byColocation = Integer.compare(colocationValue(b, nodeOfB), colocationValue(a, nodeOfA));
    return byColocation != 0 ? byColocation : Integer.compare(number(a), number(b));
  }

  /**
   * Returns the score of the instance's current node after applying its colocations (CL-16 step 9).
   */
  private int colocationValue(Resource instance, Node node) {
    Integer known = colocationValues.get(instance);
    if (known == null) {
      known = computeColocationValue(instance, node);
      colocationValues.put(instance, known);
    }
    return known;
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
      table = PreferenceMerge.mergeForComparison(run, instance, table, by, by.primary(), false);
    }
    for (Colocation by : primaryColocations) {
      if (ColocationInfluence.has(by, instance)) {
        table = PreferenceMerge.mergeForComparison(run, instance, table, by, by.dependent(), true);
      }
    }
    return Score.clamp(table.score(node));
  }

  /**
   * Returns the number at the end of the id, as in {@code X:3}, or {@code X-docker-3} for a
   * container.
   */
  static int number(Resource instance) {
    String id = instance.id;
    int start = id.length();
    while (start > 0 && id.charAt(start - 1) >= '0' && id.charAt(start - 1) <= '9') {
      start--;
    }
    int value = 0;
    for (int i = start; i < id.length(); i++) {
      value = Math.min(value * 10 + id.charAt(i) - '0', 100_000_000);
    }
    return value;
  }
}

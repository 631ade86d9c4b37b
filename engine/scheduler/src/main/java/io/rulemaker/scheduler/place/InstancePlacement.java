package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Distributes the instances of a clone, or the containers of a bundle, across nodes (CL-17 to
 * CL-20). Instances that can stay on their current node are assigned first.
 */
final class InstancePlacement {
  private final AssignmentRun run;
  private final Resource collective;
  private final List<? extends Resource> instances;
  private final int max;
  private final int maxPerNode;
  private int assigned;

  /**
   * Creates the placement for one clone or bundle, whose instances must already be sorted in
   * assignment order.
   *
   * @param collective the clone or bundle, whose score table determines the allowed nodes and holds
   *     the instance counts
   * @param max the maximum total number of instances
   */
  InstancePlacement(AssignmentRun run, Resource collective, int max) {
    this.run = run;
    this.collective = collective;
    this.instances = collective.parts();
    this.max = max;
    this.maxPerNode = collective.maxInstancesPerNode();
  }

  void placeAll() {
    collective.placement.allowed().resetCounts();
    int optimum = optimumPerNode();
    for (Resource instance : instances) {
      if (assigned >= max) {
        break;
      }
      if (!instance.placement.decided() && keep(instance, optimum)) {
        assigned++;
      }
    }
    for (Resource instance : instances) {
      if (!instance.placement.decided()) {
        placeFinally(instance);
      }
    }
  }

  /** Returns the number of instances per node if they are spread evenly (CL-18). */
  private int optimumPerNode() {
    int available =
        (int) collective.placement.allowed().present().stream().filter(Node::available).count();
    return available == 0 ? 1 : Math.max(1, max / available);
  }

  /**
   * Tries to keep an instance on its current node. Returns false and leaves the instance unassigned
   * if that fails (CL-19).
   */
  private boolean keep(Resource instance, int optimum) {
    Node current = instance.currentNode();
    if (current == null || !canKeepCurrentNode(instance, current, optimum)) {
      return false;
    }
    boolean retained = tryToKeep(instance, current);
    if (retained) {
      collective.placement.allowed().addCount(current, 1);
    }
    return retained;
  }

  private boolean canKeepCurrentNode(Resource instance, Node current, int optimum) {
    return !instance.hasFailed()
        && current.baseScore() >= 0
        && collective.placement.allowed().count(current) < optimum;
  }

  /**
   * Repeats a tentative assignment until the instance is assigned to its current node, and returns
   * whether that succeeded. Each time a different node is chosen, that node is reserved for another
   * instance before the next attempt. The instance therefore stays only if there are enough other
   * instances to occupy all the nodes that score higher.
   */
  private boolean tryToKeep(Resource instance, Node current) {
    Map<Resource, NodeTable> saved = new HashMap<>();
    instance.subtree().forEach(part -> saved.put(part, part.placement.allowed().copy()));
    NodeTable scratch = collective.placement.allowed().copy();
    int room = max - assigned;
    List<Node> reserved = new ArrayList<>();
    while (true) {
      run.recorder.trial(instance);
      run.beforeInstance(instance, reserved);
      Node chosen = null;
      if (instance.placement.allowed().isUsable(current)) {
        banUnusable(instance, scratch);
        chosen = run.assign(instance, current, false);
      }
      run.recorder.tentativePlacementEnded(instance, chosen == current);
      if (chosen == current) {
        return true;
      }
      saved.forEach((part, table) -> part.placement.allow(table.copy()));
      if (chosen == null) {
        // Release the instance but not its group members, so that they are not retried (CL-21).
        instance.placement.release();
        return false;
      }
      scratch.addCount(chosen, 1);
      NodeAssigner.release(instance);
      reserved.add(chosen);
      if (reserved.size() >= room) {
        return false;
      }
    }
  }

  private void placeFinally(Resource instance) {
    if (assigned >= max) {
      NodeScores.ban(run.cluster, instance, null, "clone:limit_reached");
      return;
    }
    run.beforeInstance(instance, List.of());
    banUnusable(instance, collective.placement.allowed());
    Node node = run.assign(instance, null, true);
    if (node != null) {
      collective.placement.allowed().addCount(node, 1);
      assigned++;
    }
  }

  /** Bans an instance and its members from the nodes it cannot use (CL-17). */
  private void banUnusable(Resource instance, NodeTable limits) {
    List<Resource> parts = instance.subtree();
    for (Node node : instance.placement.allowed()) {
      String reason = findUnusableReason(instance, node, limits);
      for (Resource part : parts) {
        if (reason != null && part.placement.allowed().contains(node)) {
          NodeScores.exclude(run.cluster, part, node, reason);
        }
      }
    }
  }

  private String findUnusableReason(Resource instance, Node node, NodeTable limits) {
    if (instance.seen.removed()) {
      return "removed instance";
    }
    if (!node.available()) {
      return "node not available";
    }
    if (limits.scoreOrBanned(node) < 0) {
      return "not allowed for its clone";
    }
    return limits.count(node) >= maxPerNode ? "instance limit per node" : null;
  }
}

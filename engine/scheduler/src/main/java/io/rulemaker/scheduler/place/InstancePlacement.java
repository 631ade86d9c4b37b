package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.CurrentNode;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;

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
   * Creates the placement for one clone or bundle.
   *
   * @param collective the clone or bundle; its table determines the allowed nodes and holds the
   *     instance counts
   * @param instances the instances in assignment order
   * @param max the maximum total number of instances
   * @param maxPerNode the maximum number of instances per node
   */
  InstancePlacement(
      AssignmentRun run,
      Resource collective,
      List<? extends Resource> instances,
      int max,
      int maxPerNode) {
    this.run = run;
    this.collective = collective;
    this.instances = instances;
    this.max = max;
    this.maxPerNode = maxPerNode;
  }

  /** Places all instances that are not assigned yet. */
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

  /**
   * Returns the number of instances per node if they are spread evenly over all available nodes
   * (CL-18).
   */
  private int optimumPerNode() {
    int available = 0;
    NodeTable table = collective.placement.allowed();
    for (Node node : table.nodes()) {
      if (table.contains(node) && node.available()) {
        available++;
      }
    }
    return available == 0 ? 1 : Math.max(1, max / available);
  }

  /**
   * Tries to keep an instance on its current node, and leaves it unassigned if that fails (CL-19).
   */
  private boolean keep(Resource instance, int optimum) {
    Node current = CurrentNode.of(instance);
    if (current == null || !canKeepCurrentNode(instance, current, optimum)) {
      return false;
    }
    run.recorder.trial(instance, current);
    boolean retained = tryToKeep(instance, current);
    run.recorder.tentativePlacementEnded(instance, retained);
    if (retained) {
      collective.placement.allowed().addCount(current, 1);
    }
    return retained;
  }

  private boolean canKeepCurrentNode(Resource instance, Node current, int optimum) {
    NodeTable table = instance.placement.allowed();
    return !instance.hasFailed()
        && current.available()
        && current.baseScore() >= 0
        && collective.placement.allowed().count(current) < optimum
        && table.contains(current)
        && table.score(current) >= 0;
  }

  /**
   * Tentatively assigns the instance until it chooses its current node. Each time it chooses
   * another node, that node is reserved for another instance and the assignment is retried. The
   * instance therefore keeps its node only if enough other instances remain to fill all the nodes
   * it prefers.
   */
  private boolean tryToKeep(Resource instance, Node current) {
    SavedTables saved = new SavedTables(instance);
    NodeTable scratch = collective.placement.allowed().copy();
    int room = max - assigned;
    int reserved = 0;
    while (true) {
      banUnusable(instance, scratch);
      Node chosen = run.assign(instance, current, false);
      if (chosen == current) {
        return true;
      }
      saved.restore();
      if (chosen == null) {
        // Group members remain assigned to no node and are not retried (CL-21).
        instance.placement.release();
        return false;
      }
      scratch.addCount(chosen, 1);
      NodeAssigner.release(instance);
      if (++reserved >= room) {
        return false;
      }
    }
  }

  private void placeFinally(Resource instance) {
    if (assigned >= max) {
      NodeScores.add(run.cluster, instance, null, -Score.INFINITY, "clone:limit_reached");
      return;
    }
    banUnusable(instance, collective.placement.allowed());
    Node node = run.assign(instance, null, true);
    if (node != null) {
      collective.placement.allowed().addCount(node, 1);
      assigned++;
    }
  }

  /** Bans an instance and its members from the nodes it cannot use (CL-17). */
  private void banUnusable(Resource instance, NodeTable limits) {
    NodeTable table = instance.placement.allowed();
    for (Node node : table.nodes()) {
      if (table.contains(node)) {
        String reason = findUnusableReason(instance, node, limits);
        if (reason != null) {
          ban(instance, node, reason);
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
    if (!limits.contains(node) || limits.score(node) < 0) {
      return "not allowed for " + collective.id;
    }
    return limits.count(node) >= maxPerNode ? "instance limit per node" : null;
  }

  private void ban(Resource resource, Node node, String reason) {
    if (resource.placement.allowed().contains(node)) {
      resource.placement.allowed().put(node, -Score.INFINITY);
      run.recorder.replaced(resource, node, -Score.INFINITY, reason);
    }
    for (Resource member : resource.children()) {
      ban(member, node, reason);
    }
  }

  /**
   * A snapshot of the tables of an instance and its members, restored after a tentative assignment.
   */
  private static final class SavedTables {
    private final List<Resource> resources = new ArrayList<>();
    private final List<NodeTable> tables = new ArrayList<>();

    SavedTables(Resource instance) {
      save(instance);
      if (!(instance instanceof Primitive)) {
        instance.children().forEach(this::save);
      }
    }

    private void save(Resource resource) {
      resources.add(resource);
      tables.add(resource.placement.allowed().copy());
    }

    void restore() {
      for (int i = 0; i < resources.size(); i++) {
        resources.get(i).placement.allow(tables.get(i).copy());
      }
    }
  }
}

package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.PlacementRecorder.Criterion;
import io.rulemaker.scheduler.model.Primitive;
import java.util.HashMap;
import java.util.Map;

/** Chooses the node of a managed primitive from its final score table (PL-40). */
final class NodeChoice {
  private final AssignmentRun run;
  private final Cluster cluster;

  NodeChoice(AssignmentRun run) {
    this.run = run;
    this.cluster = run.cluster;
  }

  /**
   * Assigns the resource to the node with the highest score, or to no node if that one is unusable.
   *
   * @param prefer the node that wins a tie, even against the current node; may be null
   * @param last false for a tentative assignment, which may be reverted
   */
  void choose(Primitive resource, Node prefer, boolean last) {
    Node preferred = prefer;
    if (cluster.options().placementStrategy != Options.Placement.DEFAULT) {
      Node mostFreeCapacity = CapacityBans.ban(cluster, resource);
      preferred = preferred == null ? mostFreeCapacity : preferred;
    }
    NodeTable table = resource.placement.allowed();
    Node current = resource.currentNode();
    NodeOrder order = new NodeOrder(cluster, table, current);
    Node best = order.best();
    Node chosen = best;
    Criterion why = null;
    if (isAsGood(preferred, best, table)) {
      chosen = preferred;
      why =
          preferred == best
              ? null
              : prefer == null ? Criterion.SPARE_CAPACITY : Criterion.PREFERRED;
    } else if (canKeepCurrentNode(resource, best, current, table)) {
      chosen = current;
      why = current == best ? null : Criterion.CURRENT_NODE;
    }
    if (run.recording()) {
      // Record before the assignment increments the node's resource count.
      record(resource, chosen, order, best, why);
    }
    place(resource, chosen, last);
  }

  private static boolean isAsGood(Node preferred, Node best, NodeTable table) {
    return preferred != null
        && table.isUsable(preferred)
        && table.score(preferred) >= table.score(best);
  }

  /**
   * Returns whether the current node wins a tie with the best node. This requires a positive score;
   * at score 0 the node with fewer resources wins.
   */
  private static boolean canKeepCurrentNode(
      Primitive resource, Node best, Node current, NodeTable table) {
    return best != null
        && current != null
        && !(resource.parent instanceof Clone clone && clone.isUnique())
        && best.available()
        && table.score(best) > 0
        && current.available()
        && current.baseScore() >= 0
        && table.contains(current)
        && table.score(current) == table.score(best);
  }

  private void place(Primitive resource, Node chosen, boolean last) {
    if (isUsable(resource, chosen)) {
      NodeAssigner.place(resource, chosen, resource.placement.allowed().scoreOrBanned(chosen));
      run.scores.utilization(resource, chosen);
    } else {
      NodeAssigner.assignToNoNode(resource, last);
    }
  }

  /**
   * Returns whether the chosen node can be used. A guest node need not be available yet, because it
   * comes up with its connection.
   */
  private static boolean isUsable(Primitive resource, Node chosen) {
    return chosen != null
        && resource.placement.allowed().score(chosen) >= 0
        && (chosen.available() || chosen.isGuest());
  }

  private void record(Primitive resource, Node chosen, NodeOrder order, Node best, Criterion why) {
    if (!isUsable(resource, chosen)) {
      run.recorder.chosen(resource, null, best, Criterion.NONE_USABLE);
      return;
    }
    if (why != null) {
      run.recorder.chosen(resource, chosen, best, why);
    } else {
      Node next = order.bestExcept(chosen);
      Criterion by = next == null ? Criterion.ONLY_NODE : order.criterion(chosen, next);
      run.recorder.chosen(resource, chosen, next, by);
    }
    Map<Node, Criterion> ties = new HashMap<>();
    for (Node other : resource.placement.allowed()) {
      Criterion by = order.criterion(chosen, other);
      if (other != chosen && by != Criterion.SCORE) {
        ties.put(other, why == null ? by : why);
      }
    }
    run.recorder.tied(resource, ties);
  }
}

package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Score;

/** Changes a resource's node scores and notifies the placement recorder. */
public final class NodeScores {
  private NodeScores() {}

  /**
   * Adds to a node's score for a resource and all its descendants (PL-6).
   *
   * @param node the node; null for all known nodes
   * @param source the origin of the change, for explanations, such as {@code __fail_limit__}
   */
  public static void add(Cluster cluster, Resource resource, Node node, int score, String source) {
    for (Resource child : resource.children()) {
      add(cluster, child, node, score, source);
    }
    NodeTable table = resource.placement.allowed();
    if (node != null) {
      table.add(node, score);
      cluster.placementRecorder.contributed(resource, node, score, source);
      return;
    }
    for (Node every : cluster.nodes) {
      table.add(every, score);
      cluster.placementRecorder.contributed(resource, every, score, source);
    }
  }

  /** Resets a resource's score to -INFINITY on every node (PL-6, last sentence). */
  public static void banEverywhere(Cluster cluster, Resource resource, String source) {
    NodeTable table = resource.placement.allowed();
    table.clear();
    for (Node node : cluster.nodes) {
      table.put(node, -Score.INFINITY);
      cluster.placementRecorder.replaced(resource, node, -Score.INFINITY, source);
    }
  }
}

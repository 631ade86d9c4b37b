package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Score;
import java.util.List;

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
    for (Node each : node == null ? cluster.nodes : List.of(node)) {
      resource.placement.allowed().add(each, score);
      cluster.placementRecorder.contributed(resource, each, score, source);
    }
  }

  /**
   * Bans a resource and its descendants from a node, or from all nodes if the node is null, by
   * adding -INFINITY.
   */
  public static void ban(Cluster cluster, Resource resource, Node node, String source) {
    add(cluster, resource, node, -Score.INFINITY, source);
  }

  /**
   * Sets a resource's score on a node to -INFINITY without changing the scores of its descendants.
   */
  public static void exclude(Cluster cluster, Resource resource, Node node, String source) {
    resource.placement.allowed().put(node, -Score.INFINITY);
    cluster.placementRecorder.replaced(resource, node, -Score.INFINITY, source);
  }

  /** Resets a resource's score to -INFINITY on every node (PL-6, last sentence). */
  public static void banEverywhere(Cluster cluster, Resource resource, String source) {
    resource.placement.allowed().clear();
    cluster.nodes.forEach(node -> exclude(cluster, resource, node, source));
  }
}

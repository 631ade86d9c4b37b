package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps finite negative scores from user policies from acting as bans. Such a score only marks a
 * node as less preferred, but the scheduler treats any negative total as a ban (PL-20), so a
 * service that had failed once on every node could not run anywhere. Therefore every node that
 * would be allowed without these scores is raised by the resource's largest penalty, which
 * preserves the ranking and bans no node.
 */
final class NegativePreferences {
  private static final String SOURCE = "offset so that policy penalties do not ban the node";

  private NegativePreferences() {}

  /**
   * Compensates for the finite negative scores in the list, which must already have been applied.
   */
  static void compensateScores(Cluster cluster, List<LocationScore> scores) {
    Map<String, Map<String, Integer>> negativePreferences = new TreeMap<>();
    for (LocationScore location : scores) {
      location
          .scores()
          .forEach(
              (node, score) -> {
                if (score < 0 && score > -Score.INFINITY && location.role() == RoleFilter.ANY) {
                  negativePreferences
                      .computeIfAbsent(location.resource(), id -> new HashMap<>())
                      .merge(node, score, Score::add);
                }
              });
    }
    negativePreferences.forEach(
        (id, byNode) -> {
          Resource resource = cluster.resource(id);
          if (resource != null) {
            raise(cluster, resource, byNode);
          }
        });
  }

  private static void raise(
      Cluster cluster, Resource resource, Map<String, Integer> negativePreferences) {
    int largest =
        -negativePreferences.values().stream().mapToInt(Integer::intValue).min().orElse(0);
    NodeTable table = resource.placement.allowed();
    for (Node node : cluster.nodes) {
      int score = table.scoreOrBanned(node);
      if (score > -Score.INFINITY && score - negativePreferences.getOrDefault(node.name, 0) >= 0) {
        NodeScores.add(cluster, resource, node, largest, SOURCE);
      }
    }
  }
}

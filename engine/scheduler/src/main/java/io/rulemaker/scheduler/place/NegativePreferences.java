package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Prevents finite negative scores (penalties) in custom policies from acting as bans. A policy uses
 * a penalty to mark a node as less preferred, but the scheduler treats any negative total as a ban
 * (PL-20). Penalties could therefore ban a resource from every node.
 *
 * <p>To avoid this, the absolute value of the resource's largest penalty is added to the score of
 * every node that would be allowed without the penalties. The ranking of those nodes is unchanged.
 */
public final class NegativePreferences {
  /** The score source of the compensation. */
  public static final String SOURCE = "offset so that policy penalties do not ban the node";

  /** Sorts groups and clones before their children, whose scores include the parent's penalties. */
  private static final Comparator<Resource> OUTERMOST_FIRST =
      Comparator.comparingInt((Resource resource) -> ResourceNames.enclosing(resource).size())
          .thenComparing(resource -> resource.id);

  private NegativePreferences() {}

  /**
   * Compensates for the finite negative scores in {@code scores}, which must already have been
   * applied.
   */
  static void compensateScores(
      Cluster cluster, List<LocationScore> scores, ConclusionApplier applier) {
    Map<Resource, Map<String, Integer>> penalties = new TreeMap<>(OUTERMOST_FIRST);
    for (LocationScore location : scores) {
      Resource resource = applier.target(location.resource());
      for (Map.Entry<String, Integer> entry : location.scores().entrySet()) {
        int score = entry.getValue();
        boolean penalty = score < 0 && score > -Score.INFINITY && location.role() == RoleFilter.ANY;
        if (penalty && resource != null) {
          penalties
              .computeIfAbsent(resource, each -> new HashMap<>())
              .merge(entry.getKey(), score, Score::add);
        }
      }
    }
    penalties.forEach((resource, byNode) -> raise(cluster, resource, byNode));
  }

  private static void raise(Cluster cluster, Resource resource, Map<String, Integer> penalties) {
    int largest = -Collections.min(penalties.values());
    NodeTable table = resource.placement.allowed();
    for (Node node : cluster.nodes) {
      int score = table.scoreOrBanned(node);
      if (score > -Score.INFINITY && score - penalties.getOrDefault(node.name, 0) >= 0) {
        NodeScores.add(cluster, resource, node, largest, SOURCE);
      }
    }
  }
}

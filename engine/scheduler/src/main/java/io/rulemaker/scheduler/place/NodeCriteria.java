package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import java.util.Comparator;
import java.util.List;

/**
 * Phase 9: applies locations, shutdown locks, stickiness, failure bans and exclusive discovery to
 * node scores (PL-10).
 */
public final class NodeCriteria {
  private static final Comparator<Stickiness> BY_STICKINESS =
      Comparator.comparing(Stickiness::resource)
          .thenComparing(Stickiness::node)
          .thenComparing(Stickiness::source);

  private static final Comparator<NodeBan> BY_BAN =
      Comparator.comparing(NodeBan::resource)
          .thenComparing(NodeBan::node)
          .thenComparing(NodeBan::source);

  private NodeCriteria() {}

  /** Applies all node criteria to the score tables of all resources. */
  public static void apply(Cluster cluster) {
    applyLocations(cluster);
    ShutdownLocking.apply(cluster);
    apply(cluster, cluster.placeConclusions);
    apply(cluster, cluster.userConclusions);
    NegativePreferences.compensateScores(cluster, cluster.userConclusions.of(LocationScore.class));
    cluster.resources.forEach(resource -> restrictExclusive(cluster, resource));
  }

  /** Applies stickiness and bans. */
  static void apply(Cluster cluster, Conclusions conclusions) {
    ConclusionApplier applier = new ConclusionApplier(cluster);
    sorted(conclusions, Stickiness.class, BY_STICKINESS)
        .forEach(stickiness -> applyStickiness(cluster, applier, stickiness));
    sorted(conclusions, NodeBan.class, BY_BAN).forEach(ban -> applyBan(cluster, applier, ban));
  }

  private static <T> List<T> sorted(Conclusions conclusions, Class<T> type, Comparator<T> order) {
    return conclusions.of(type).stream().sorted(order).toList();
  }

  /**
   * Applies stickiness. In an opt-in cluster only location constraints can enable a node, not
   * stickiness. Resources that are unmanaged at this point are skipped, because they stay in place
   * anyway.
   */
  private static void applyStickiness(
      Cluster cluster, ConclusionApplier applier, Stickiness stickiness) {
    String source = applier.source(stickiness, stickiness.source());
    Resource resource = applier.resource(source, stickiness.resource());
    Node node = applier.node(source, stickiness.node());
    if (resource != null
        && node != null
        && resource.isManaged()
        && (cluster.options().symmetric || resource.placement.allowed().contains(node))) {
      NodeScores.add(cluster, resource, node, Score.clamp(stickiness.score()), source);
    }
  }

  private static void applyLocations(Cluster cluster) {
    LocationEffects effects = new LocationEffects(cluster.placementRecorder);
    List<LocationPreference> locations = cluster.locations;
    for (int i = locations.size() - 1; i >= 0; i--) {
      effects.apply(locations.get(i));
    }
  }

  private static void applyBan(Cluster cluster, ConclusionApplier applier, NodeBan ban) {
    String source = applier.source(ban, ban.source());
    Resource resource = applier.resource(source, ban.resource());
    if (resource == null) {
      return;
    }
    if (ban.node().isEmpty()) {
      NodeScores.ban(cluster, resource, null, source);
      return;
    }
    Node node = applier.node(source, ban.node());
    if (node != null) {
      NodeScores.ban(cluster, resource, node, source);
    }
  }

  /**
   * Bans a resource with exclusive discovery from all nodes that are not marked exclusive (PL-16).
   * Children are visited only if the parent itself is restricted, so exclusive discovery on a group
   * member alone has no effect here.
   */
  private static void restrictExclusive(Cluster cluster, Resource resource) {
    if (!resource.hasExclusiveDiscovery()) {
      return;
    }
    NodeTable table = resource.placement.allowed();
    for (Node node : table) {
      if (table.discovery(node) != Discovery.EXCLUSIVE) {
        NodeScores.exclude(cluster, resource, node, "exclusive discovery");
      }
    }
    resource.children().forEach(child -> restrictExclusive(cluster, child));
  }
}

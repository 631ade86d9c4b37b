package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.request.Unfencing;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Applies locations, shutdown locks, stickiness, failure bans and exclusive discovery to node
 * scores (phase 9, PL-10).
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

  public static void apply(Cluster cluster) {
    applyLocations(cluster);
    new ShutdownLocking(cluster, new ConclusionApplier(cluster)).apply();
    ConclusionApplier applier = new ConclusionApplier(cluster);
    apply(cluster, cluster.placeConclusions, applier);
    applyCustom(cluster, cluster.userConclusions, applier);
    cluster.resources.forEach(resource -> restrictExclusive(cluster, resource));
    for (Node node : Unfencing.retryFailed(cluster)) {
      cluster.primitives().stream()
          .filter(each -> Unfencing.excludes(cluster, each, node))
          .forEach(each -> NodeScores.ban(cluster, each, node, "failed-unfencing"));
    }
    HolderBans.apply(cluster);
  }

  /** Applies the remaining conclusions of custom rules, after their location scores. */
  static void applyCustom(Cluster cluster, Conclusions conclusions, ConclusionApplier applier) {
    apply(cluster, conclusions, applier);
    NegativePreferences.compensateScores(cluster, conclusions.of(LocationScore.class), applier);
  }

  /** Applies stickiness and bans. */
  private static void apply(Cluster cluster, Conclusions conclusions, ConclusionApplier applier) {
    withoutRepeatedStickiness(cluster, conclusions)
        .forEach(stickiness -> applyStickiness(cluster, applier, stickiness));
    sorted(conclusions, NodeBan.class, BY_BAN).forEach(ban -> applyBan(cluster, applier, ban));
  }

  /**
   * Returns the stickiness conclusions to apply, sorted. A conclusion about a group or clone is
   * omitted if the same rule also sets stickiness for one of its children on the same node.
   * Otherwise that child would receive the stickiness twice.
   */
  private static List<Stickiness> withoutRepeatedStickiness(
      Cluster cluster, Conclusions conclusions) {
    List<Stickiness> all = sorted(conclusions, Stickiness.class, BY_STICKINESS);
    if (cluster.policies.user().isEmpty()) {
      return all;
    }
    record Key(Derivation rule, String resource, String node) {}
    Set<Key> covered = new HashSet<>();
    for (Stickiness each : all) {
      Resource part = cluster.resource(each.resource());
      if (part != null) {
        ResourceNames.enclosing(part)
            .forEach(
                name -> covered.add(new Key(conclusions.derivationOf(each), name, each.node())));
      }
    }
    return all.stream()
        .filter(
            each ->
                !covered.contains(
                    new Key(conclusions.derivationOf(each), each.resource(), each.node())))
        .toList();
  }

  private static <T> List<T> sorted(Conclusions conclusions, Class<T> type, Comparator<T> order) {
    return conclusions.of(type).stream().sorted(order).toList();
  }

  /**
   * Adds a resource's stickiness to its score on a node. In an opt-in cluster, skips a node that no
   * location constraint allows. Also skips unmanaged resources, which never move.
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
    for (Resource resource : applier.banned(source, ban.resource())) {
      Node node = ban.node().isEmpty() ? null : applier.node(source, ban.node());
      // Never ban a bundle from a bundle node. A rule that bans nodes without a certain attribute
      // often matches bundle nodes unintentionally.
      boolean inside = node != null && node.isBundleNode() && resource instanceof Bundle;
      if (node != null && !inside || ban.node().isEmpty()) {
        NodeScores.ban(cluster, resource, node, source);
      }
    }
  }

  /**
   * Bans a resource with exclusive discovery, and its descendants, from all nodes that are not
   * marked exclusive (PL-16). A group member is not banned if only the member, and not its group,
   * uses exclusive discovery, unless it is reserved for executors.
   */
  private static void restrictExclusive(Cluster cluster, Resource resource) {
    if (!resource.hasExclusiveDiscovery()) {
      resource.children().stream()
          .filter(child -> !child.hasExclusiveDiscovery() || isReservedForExecutors(cluster, child))
          .forEach(child -> restrictExclusive(cluster, child));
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

  /**
   * Returns whether the exclusive constraints of a resource name only executors or unknown nodes.
   */
  private static boolean isReservedForExecutors(Cluster cluster, Resource resource) {
    NodeTable table = resource.placement.allowed();
    return cluster.options().isRulemakerCluster()
        && cluster.nodes.stream()
            .filter(node -> table.contains(node) && table.discovery(node) == Discovery.EXCLUSIVE)
            .allMatch(Node::isExecutor);
  }
}

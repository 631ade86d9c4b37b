package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes and resources to display.
 *
 * @param nodes node names; null for all nodes
 * @param resources resource ids; null for all resources
 */
public record Selection(Set<String> nodes, Set<String> resources) {
  public static final Selection ALL = new Selection(null, null);

  /** Selects a node and a resource, or those with a tag. Null or {@code *} selects all. */
  public static Selection of(Cluster cluster, String node, String resource) {
    return new Selection(
        node == null || node.equals("*") ? null : nodeNames(cluster, node),
        resource == null || resource.equals("*") ? null : resourceIds(cluster, resource));
  }

  private static Set<String> nodeNames(Cluster cluster, String name) {
    Stream<Node> nodes =
        cluster.nodes.named(name) != null
            ? Stream.of(cluster.nodes.named(name))
            : cluster.tags.getOrDefault(name, List.of()).stream().map(cluster.nodes::withId);
    return nodes.filter(Objects::nonNull).map(node -> node.name).collect(Collectors.toSet());
  }

  private static Set<String> resourceIds(Cluster cluster, String id) {
    Set<String> ids = new HashSet<>(cluster.tags.getOrDefault(id, List.of()));
    ids.add(id);
    if (cluster.resource(id) == null && cluster.resource(id + ":0") != null) {
      ids.add(DisplayNames.shown(cluster.resource(id + ":0")));
    }
    return ids;
  }

  Selection withAllResources() {
    return new Selection(nodes, null);
  }

  public boolean hasNode(String name) {
    return nodes == null || nodes.contains(name);
  }

  /** Returns whether the resource is inactive, or active on a selected node. */
  boolean hasNodeOf(Resource resource) {
    return nodes == null
        || !Activity.isActive(resource)
        || resource.primitives().stream()
            .flatMap(primitive -> primitive.seen.activeOn.stream())
            .anyMatch(node -> hasNode(node.name));
  }

  /** Returns whether the resource itself is selected. */
  boolean names(Resource resource) {
    return resources == null
        || resources.contains(resource.id)
        || resources.contains(DisplayNames.shown(resource));
  }

  /** Returns whether the resource was requested by name. */
  boolean singlesOut(Resource resource) {
    return resources != null && names(resource);
  }

  /** Returns whether the resource or one of its parts is selected. */
  boolean namesPartOf(Resource resource) {
    return resources == null || resource.subtree().stream().anyMatch(this::names);
  }

  /** Returns whether the resource, one of its parts or one of its ancestors is selected. */
  boolean covers(Resource resource) {
    for (Resource above = resource.parent; above != null; above = above.parent) {
      if (names(above)) {
        return true;
      }
    }
    return namesPartOf(resource);
  }
}

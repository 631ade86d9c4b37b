package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines which executors may receive the parameters of a resource: those on which the
 * configured constraints let it run. The status does not count, because an executor can claim to
 * run any resource. Nor do temporary conditions such as standby, health, failures and the bans of
 * custom policies, because they must not prevent a probe. Valid once placement has finished.
 */
public final class ExecutorScope {
  private final Cluster cluster;
  private final List<Node> executors;
  private final Set<String> constraintIds;
  private final Map<Resource, List<LocationPreference>> locations = new IdentityHashMap<>();

  /** The indexes of the executors on which each primitive cannot run. */
  private final Map<Primitive, BitSet> excluded = new IdentityHashMap<>();

  private ExecutorScope(Cluster cluster) {
    this.cluster = cluster;
    this.executors = cluster.nodes.stream().filter(Node::isExecutor).toList();
    this.constraintIds =
        Constraints.elements(cluster).stream().map(Element::id).collect(Collectors.toSet());
    for (LocationPreference location : cluster.locations) {
      locations.computeIfAbsent(location.resource(), any -> new ArrayList<>()).add(location);
    }
  }

  /** Returns whether a node is an executor on which a primitive may not run. */
  public static boolean excludes(Cluster cluster, Primitive resource, Node node) {
    return node.isExecutor()
        && !(resource.isManaged() && resource.placement.assigned() == node)
        && cluster.part(ExecutorScope.class, ExecutorScope::new).excluded(resource).get(node.index);
  }

  /** Returns whether a node cannot check a primitive, because it may not have its parameters. */
  public static boolean withholds(Cluster cluster, Primitive resource, Node node) {
    return excludes(cluster, resource, node) && hasParameters(resource);
  }

  private static boolean hasParameters(Primitive resource) {
    for (Resource outer = resource.parent; outer != null; outer = outer.parent) {
      if (outer.config.definition().child("instance_attributes") != null) {
        return true;
      }
    }
    return !resource.config.definition().descendants("instance_attributes").isEmpty();
  }

  private BitSet excluded(Primitive resource) {
    BitSet nodes = excluded.get(resource);
    if (nodes == null) {
      nodes = excludedByLocations(resource);
      excluded.put(resource, nodes); // This entry ends the recursion if colocations form a loop.
      for (Resource part = resource; part != null; part = part.parent) {
        for (Colocation colocation : part.placement.dependentColocations) {
          if (colocation.score() >= Score.INFINITY
              && colocation.dependentRole() == Role.UNKNOWN
              && Node.FIXED_ATTRIBUTES.contains(colocation.attribute())
              && (!colocation.explicit() || constraintIds.contains(colocation.id()))) {
            nodes.or(excludedBy(colocation));
          }
        }
      }
    }
    return nodes;
  }

  /** Returns the nodes that match no node on which the primary of a colocation may run. */
  private BitSet excludedBy(Colocation colocation) {
    BitSet nodes = excludedForAll(colocation.primary().primitives());
    if (nodes.isEmpty()) {
      return nodes;
    }
    Set<String> possibleValues =
        cluster.nodes.stream()
            .filter(node -> !nodes.get(node.index))
            .map(node -> node.attribute(colocation.attribute()))
            .collect(Collectors.toSet());
    cluster.nodes.stream()
        .filter(node -> possibleValues.contains(node.attribute(colocation.attribute())))
        .forEach(node -> nodes.clear(node.index));
    return nodes;
  }

  private BitSet excludedForAll(List<Primitive> resources) {
    BitSet nodes = new BitSet();
    nodes.set(0, cluster.nodes.size());
    resources.forEach(resource -> nodes.and(excluded(resource)));
    return nodes;
  }

  private BitSet excludedByLocations(Primitive resource) {
    BitSet nodes = new BitSet();
    NodeTable allowed = resource.placement.allowed();
    for (Node node : executors) {
      boolean exclusive = allowed.contains(node) && allowed.discovery(node) == Discovery.EXCLUSIVE;
      if (resource.config.fenceDevice() || (resource.hasExclusiveDiscovery() && !exclusive)) {
        nodes.set(node.index);
      }
    }
    BitSet named = new BitSet();
    for (Resource part = resource; part != null; part = part.parent) {
      for (LocationPreference location : locations.getOrDefault(part, List.of())) {
        boolean configured = constraintIds.contains(location.id());
        boolean binds = configured && location.role() == Role.UNKNOWN;
        location
            .scores()
            .forEach(
                (node, score) -> {
                  if (configured || score >= 0) {
                    named.set(node.index);
                  }
                  if (binds && score <= -Score.INFINITY) {
                    nodes.set(node.index);
                  }
                });
      }
    }
    if (!cluster.options().symmetric) {
      executors.stream()
          .filter(node -> !named.get(node.index))
          .forEach(node -> nodes.set(node.index));
    }
    return nodes;
  }
}

package io.rulemaker.analysis.explain;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes the nodes on which a resource runs and its role on each. */
final class PlacementText {
  private PlacementText() {}

  /**
   * Returns the nodes where a resource or its children are active, with the highest role on each.
   */
  static Map<Node, Role> now(Resource resource) {
    return merged(resource, PlacementText::seen);
  }

  private static Map<Node, Role> seen(Primitive primitive) {
    Map<Node, Role> places = new LinkedHashMap<>();
    for (Node node : primitive.seen.activeOn) {
      Role least = roleAfterStart(primitive);
      places.put(node, primitive.role().above(least) ? primitive.role() : least);
    }
    return places;
  }

  /** Merges the nodes of all primitives of a resource, keeping the highest role on each node. */
  static Map<Node, Role> merged(Resource resource, Function<Primitive, Map<Node, Role>> places) {
    Map<Node, Role> all = new LinkedHashMap<>();
    for (Primitive primitive : resource.primitives()) {
      places
          .apply(primitive)
          .forEach((node, role) -> all.merge(node, role, (a, b) -> a.above(b) ? a : b));
    }
    if (resource instanceof Bundle bundle) {
      // Report each host with the role of the resource that runs in its container.
      for (Bundle.Replica replica : bundle.replicas) {
        Role inside = all.get(replica.node());
        for (Node host : places.apply(replica.container()).keySet()) {
          all.computeIfPresent(host, (n, role) -> inside == null ? role : inside);
        }
      }
    }
    return all;
  }

  /** Returns the role that a primitive has after it starts. */
  static Role roleAfterStart(Primitive primitive) {
    Clone clone = primitive.enclosingClone();
    return clone != null && clone.config.promotable() ? Role.UNPROMOTED : Role.STARTED;
  }

  /**
   * Formats the nodes of a resource as a phrase such as "promoted on n1; unpromoted on n2". A
   * bundle's own guest nodes are omitted.
   */
  static String text(Resource resource, Map<Node, Role> everywhere) {
    Map<Node, Role> places = new LinkedHashMap<>(everywhere);
    places.keySet().removeIf(node -> resource instanceof Bundle own && own.replicaOn(node) != null);
    if (places.isEmpty()) {
      return "stopped";
    }
    Map<Role, List<String>> byRole = new TreeMap<>((a, b) -> b.compareTo(a));
    places.forEach(
        (node, role) ->
            byRole
                .computeIfAbsent(role, r -> new ArrayList<>())
                .add(node.name + (node.unclean() ? " (unclean)" : "")));
    List<String> parts = new ArrayList<>();
    byRole.forEach(
        (role, names) ->
            parts.add(role.text().toLowerCase(Locale.ROOT) + " on " + String.join(", ", names)));
    return String.join("; ", parts);
  }

  /** Returns the nodes to which a resource or its children are assigned. */
  static Set<Node> assigned(Resource resource) {
    return resource.primitives().stream()
        .map(primitive -> primitive.placement.assigned())
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}

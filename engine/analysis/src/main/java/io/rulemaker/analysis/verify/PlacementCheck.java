package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ResourcePattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that each resource is allowed to run on some node and that each node can be fenced. */
final class PlacementCheck {
  private final Cluster cluster;
  private final ResourceNames names;
  private final Map<Resource, Map<String, Element>> wanted = new HashMap<>();
  private final Map<Resource, Map<String, Element>> banned = new HashMap<>();
  private final Set<Resource> allowed = new HashSet<>();

  PlacementCheck(Cluster cluster, ResourceNames names) {
    this.cluster = cluster;
    this.names = names;
  }

  void check(Element constraints) {
    if (constraints != null) {
      constraints.children("rsc_location").forEach(this::read);
    }
    checkContradictions();
    for (Resource resource : cluster.resources) {
      if (!resource.config.internal()) {
        nowhere(resource);
        management(resource);
      }
    }
    if (cluster.options().fencingEnabled) {
      FenceDeviceCoverage reach = new FenceDeviceCoverage(cluster);
      for (Node node : cluster.nodes) {
        if (reach.isUnfenceable(node)) {
          cluster.warn(
              cluster.document.section("nodes"),
              "no fence device can fence node ["
                  + node.name
                  + "]: if the node is lost, its resources cannot be recovered",
              reach.remedy(node));
        }
      }
    }
  }

  private void read(Element location) {
    List<Resource> resources = named(location);
    boolean ruled = location.child("rule") != null;
    int score = cluster.options().score(location.get("score", "0")).orElse(0);
    if (ruled || score >= 0) {
      allowed.addAll(resources);
    }
    String node = location.get("node");
    boolean anyRole = !Role.parse(location.get("role")).orElse(Role.STARTED).above(Role.STARTED);
    if (!ruled && node != null && anyRole && Math.abs(score) >= Score.INFINITY) {
      Map<Resource, Map<String, Element>> strict = score > 0 ? wanted : banned;
      for (Resource resource : resources) {
        strict.computeIfAbsent(resource, r -> new HashMap<>()).put(node, location);
      }
    }
  }

  private List<Resource> named(Element location) {
    List<Resource> resources = new ArrayList<>(names.resources(location.get("rsc", "")));
    for (Element written : location.children("resource_set")) {
      Element set = cluster.document.resolve(written);
      if (set != null) {
        set.children("resource_ref").forEach(r -> resources.addAll(names.resources(r.id())));
      }
    }
    if (location.has("rsc-pattern")) {
      // ConstraintCheck reports an invalid pattern. Matching everything avoids follow-up warnings.
      ResourcePattern pattern = ResourcePattern.compile(location.get("rsc-pattern"));
      cluster.resources.stream()
          .filter(resource -> pattern == null || pattern.match(resource.id) != null)
          .forEach(resources::add);
    }
    return resources;
  }

  private void checkContradictions() {
    banned.forEach(
        (resource, nodes) ->
            nodes.forEach(
                (node, ban) -> {
                  Element preference = wanted.getOrDefault(resource, Map.of()).get(node);
                  if (preference != null) {
                    cluster.warn(
                        ban,
                        "the constraint bans ["
                            + resource.id
                            + "] from ["
                            + node
                            + "], which overrides the preference in ["
                            + preference.id()
                            + "]",
                        "remove one of the constraints");
                  }
                }));
  }

  private void nowhere(Resource resource) {
    Map<String, Element> bans = banned.getOrDefault(resource, Map.of());
    boolean everywhere = cluster.nodes.size() > 0;
    for (Node node : cluster.nodes) {
      everywhere &= bans.containsKey(node.name);
    }
    if (everywhere) {
      cluster.warn(
          resource.config.definition(),
          "constraints ban [" + resource.id + "] from every node, so it cannot run",
          "remove one of them");
    } else if (!cluster.options().symmetric && !isAllowed(resource)) {
      cluster.warn(
          resource.config.definition(),
          "symmetric-cluster is false, and no location constraint allows ["
              + resource.id
              + "] on any node",
          "add a location constraint with a score of at least 0, or set symmetric-cluster=true");
    }
  }

  private boolean isAllowed(Resource resource) {
    return allowed.contains(resource) || resource.children().stream().anyMatch(this::isAllowed);
  }

  /**
   * Warns about a managed child of an unmanaged parent, which is neither started nor fully
   * unmanaged.
   */
  private void management(Resource resource) {
    if (resource.config.managed() || cluster.options().maintenanceMode) {
      return;
    }
    List<? extends Resource> parts =
        resource instanceof Clone clone ? clone.instances.subList(0, 1) : resource.children();
    for (Resource part : parts) {
      if (part.config.managed()) {
        cluster.warn(
            part.config.definition(),
            "the resource is managed but will not be started, because its parent ["
                + resource.id
                + "] is unmanaged",
            "manage " + resource.id);
      }
    }
  }
}

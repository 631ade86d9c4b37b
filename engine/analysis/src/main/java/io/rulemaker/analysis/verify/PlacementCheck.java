package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Problem.Code;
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
  private final ConstraintReferences names;
  private final Map<Resource, Map<String, Element>> required = new HashMap<>();
  private final Map<Resource, Map<String, Element>> banned = new HashMap<>();
  private final Set<Resource> allowed = new HashSet<>();

  PlacementCheck(Cluster cluster) {
    this.cluster = cluster;
    this.names = new ConstraintReferences(cluster);
  }

  void check() {
    cluster.document.configured("constraints", "rsc_location").forEach(this::read);
    banned.forEach(this::checkContradictions);
    for (Resource resource : cluster.resources) {
      if (!resource.config.internal()) {
        checkAllowedSomewhere(resource);
        checkManagedChildren(resource);
      }
    }
    if (cluster.options().fencingEnabled) {
      FenceDeviceCoverage coverage = new FenceDeviceCoverage(cluster);
      for (Node node : cluster.nodes) {
        if (coverage.isUnfenceable(node)) {
          cluster.warn(
              Code.NO_FENCE_DEVICE,
              cluster.document.section("nodes"),
              "no fence device can fence node '%s': if the node is lost, its resources cannot be"
                      .formatted(node.name)
                  + " recovered",
              coverage.remedy(node));
        }
      }
    }
  }

  private void read(Element location) {
    List<Resource> resources = named(location);
    boolean hasRule = location.child("rule") != null;
    int score = cluster.options().score(location.get("score", "0")).orElse(0);
    if (hasRule || score >= 0) {
      allowed.addAll(resources);
    }
    String node = location.get("node");
    boolean anyRole = !Role.parse(location.get("role")).orElse(Role.STARTED).above(Role.STARTED);
    if (!hasRule && node != null && anyRole && Math.abs(score) >= Score.INFINITY) {
      Map<Resource, Map<String, Element>> strict = score > 0 ? required : banned;
      for (Resource resource : resources) {
        strict.computeIfAbsent(resource, r -> new HashMap<>()).put(node, location);
      }
    }
  }

  private List<Resource> named(Element location) {
    List<Resource> resources = new ArrayList<>(names.resources(location.get("rsc", "")));
    names.sets(location).forEach(set -> resources.addAll(names.members(set)));
    if (location.has("rsc-pattern")) {
      // ConstraintCheck reports an invalid pattern. Here it is treated as matching every resource.
      ResourcePattern pattern = ResourcePattern.compile(location.get("rsc-pattern"));
      cluster.resources.stream()
          .filter(resource -> pattern == null || pattern.match(resource.id) != null)
          .forEach(resources::add);
    }
    return resources;
  }

  private void checkContradictions(Resource resource, Map<String, Element> bans) {
    for (String node : bans.keySet()) {
      Element preference = required.getOrDefault(resource, Map.of()).get(node);
      if (preference != null) {
        cluster.warn(
            Code.CONFLICTING_CONSTRAINTS,
            bans.get(node),
            "the constraint bans '%s' from '%s', which overrides the preference in '%s'"
                .formatted(resource.id, node, preference.id()),
            "remove one of the constraints");
      }
    }
  }

  private void checkAllowedSomewhere(Resource resource) {
    Map<String, Element> bans = banned.getOrDefault(resource, Map.of());
    if (cluster.nodes.size() > 0
        && cluster.nodes.stream().allMatch(node -> bans.containsKey(node.name))) {
      cluster.warn(
          Code.CANNOT_RUN,
          resource.config.definition(),
          "constraints ban '" + resource.id + "' from every node, so it cannot run",
          "remove one of them");
    } else if (!cluster.options().symmetric && !isAllowed(resource)) {
      cluster.warn(
          Code.CANNOT_RUN,
          resource.config.definition(),
          "symmetric-cluster is false, and no location constraint allows '%s' on any node"
              .formatted(resource.id),
          "add a location constraint with a score of at least 0, or set symmetric-cluster=true");
    }
  }

  private boolean isAllowed(Resource resource) {
    return allowed.contains(resource) || resource.children().stream().anyMatch(this::isAllowed);
  }

  /** Warns about a managed child of an unmanaged parent, because the child is never started. */
  private void checkManagedChildren(Resource resource) {
    if (resource.config.managed() || cluster.options().maintenanceMode) {
      return;
    }
    List<? extends Resource> parts =
        resource instanceof Clone clone ? clone.instances.subList(0, 1) : resource.children();
    for (Resource part : parts) {
      if (part.config.managed()) {
        cluster.warn(
            Code.CANNOT_RUN,
            part.config.definition(),
            "the resource is managed but will not be started, because its parent '%s' is unmanaged"
                .formatted(resource.id),
            "manage " + resource.id);
      }
    }
  }
}

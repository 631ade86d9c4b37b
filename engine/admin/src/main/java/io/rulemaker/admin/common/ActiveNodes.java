package io.rulemaker.admin.common;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;
import static io.rulemaker.analysis.report.PrimitiveStatusFormatter.displayedRole;

import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Determines from the status where a resource is active. */
public final class ActiveNodes {
  private ActiveNodes() {}

  /**
   * Returns the highest role of a resource on each node where it is active, in the order of the CIB
   * status section.
   */
  public static Map<String, Role> of(Resource resource) {
    Map<String, Role> places = new LinkedHashMap<>();
    for (Primitive primitive : resource.primitives()) {
      if (primitive.config.internal()) {
        continue;
      }
      for (Node node : primitive.seen.activeOn) {
        places.merge(node.name, displayedRole(primitive), (a, b) -> a.above(b) ? a : b);
      }
    }
    return places;
  }

  /** Like {@link #of}, but returns only the nodes where the resource is promoted. */
  public static List<String> promotedOn(Resource resource) {
    Map<String, Role> roles = of(resource);
    return roles.keySet().stream().filter(node -> roles.get(node) == Role.PROMOTED).toList();
  }

  /**
   * Returns whether a resource is fully active on a node: a group needs all of its members there,
   * and a clone needs one instance. Failed resources do not count, because they may not be
   * providing service.
   *
   * @param promoted whether only the promoted role counts
   */
  public static boolean runsOn(Resource resource, String node, boolean promoted) {
    if (resource instanceof Primitive primitive) {
      return !primitive.hasFailed()
          && (!promoted || primitive.role() == Role.PROMOTED)
          && primitive.seen.activeOn.stream().anyMatch(active -> active.name.equals(node));
    }
    List<? extends Resource> children = resource.children();
    return resource instanceof Group
        ? !children.isEmpty() && children.stream().allMatch(c -> runsOn(c, node, promoted))
        : children.stream().anyMatch(c -> runsOn(c, node, promoted));
  }

  /** Like {@link #find}, but fails if the resource does not exist. */
  public static Resource require(Cluster cluster, String id) {
    Resource resource = find(cluster, id);
    if (resource == null) {
      throw NOT_FOUND.exception("Resource '%s' not found. See 'rulemaker resource list'.", id);
    }
    return resource;
  }

  /**
   * Returns the resource with the given ID, or null. For the ID of a clone's child, returns the
   * clone.
   */
  public static Resource find(Cluster cluster, String id) {
    Resource exact = cluster.resource(id);
    if (exact != null) {
      return exact;
    }
    for (Resource top : cluster.resources) {
      if (top instanceof Clone clone && id.equals(clone.settings.child().id())) {
        return clone;
      }
    }
    return cluster.named(id);
  }

  /** Fails if a resource only defines an executor, and therefore has no location. */
  public static void requireMovable(Cluster cluster, String id) {
    if (cluster.executorConnections.containsKey(id)) {
      throw INVALID_ARGUMENT.exception(
          "Cannot move or ban '%1$s': it defines an executor and runs on no node. To move the"
              + " executor's resources, run 'rulemaker node standby %1$s'.",
          id);
    }
  }
}

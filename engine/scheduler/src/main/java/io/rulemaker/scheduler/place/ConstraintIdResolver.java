package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Resolves the ids in constraints to resources, expanding templates and tags (CF-60). */
record ConstraintIdResolver(Cluster cluster) {

  /** Returns the resource with an id; reports an error and returns null if there is none. */
  Resource one(Element constraint, String id) {
    Resource resource = cluster.named(id);
    if (resource == null && !cluster.executorConnections.containsKey(id)) {
      cluster.error(
          Code.UNKNOWN_REFERENCE,
          constraint,
          "the reference to '" + id + "' is ignored because it is not a resource, template or tag",
          "create the resource, or correct or remove the constraint");
    }
    return resource;
  }

  /**
   * Resolves a resource, template or tag. Stops at the first missing resource and reports it as an
   * error.
   */
  List<Resource> leading(Element constraint, String id) {
    return cluster.expand(id).stream()
        .map(member -> one(constraint, member))
        .takeWhile(Objects::nonNull)
        .toList();
  }

  /** Resolves a resource, template or tag, skipping and reporting each missing resource. */
  List<Resource> present(Element constraint, String id) {
    return cluster.expand(id).stream()
        .map(member -> one(constraint, member))
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Resolves the members of a {@code resource_set}. Stops at the first reference that cannot be
   * fully resolved.
   */
  List<Resource> ofSet(Element constraint, Element set) {
    List<Resource> found = new ArrayList<>();
    for (Element reference : set.children("resource_ref")) {
      List<Resource> named = leading(constraint, reference.id());
      if (named.size() < cluster.expand(reference.id()).size()) {
        break;
      }
      found.addAll(named);
    }
    return found;
  }

  /** Returns whether all references in a set can be resolved, including tags and templates. */
  boolean isComplete(Element set) {
    return set.children("resource_ref").stream()
        .flatMap(reference -> cluster.expand(reference.id()).stream())
        .allMatch(id -> cluster.named(id) != null);
  }

  /** Parses a role. Records an error and returns INVALID if the text is not a valid role. */
  RoleFilter role(Element constraint, String text) {
    if (text == null || text.isEmpty()) {
      return RoleFilter.ANY;
    }
    Role role = Role.parse(text).orElse(Role.UNKNOWN);
    if (role != Role.UNKNOWN) {
      return RoleFilter.valueOf(role.name());
    }
    cluster.error(
        Code.INVALID_VALUE,
        constraint,
        "invalid role '" + text + "'; the constraint is ignored",
        "use Started, Unpromoted, Promoted or Stopped");
    return RoleFilter.INVALID;
  }
}

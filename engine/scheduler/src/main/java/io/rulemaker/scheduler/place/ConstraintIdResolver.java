package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Resolves the ids in constraints to resources, expanding templates and tags (CF-60). */
final class ConstraintIdResolver {
  private final Cluster cluster;

  ConstraintIdResolver(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Returns whether the id refers to a template or a tag rather than a resource. */
  boolean isTemplateOrTag(String id) {
    return id != null
        && cluster.named(id) == null
        && (cluster.templates.containsKey(id) || cluster.tags.containsKey(id));
  }

  /**
   * Returns the resource with the given id. Records an error and returns null if it does not exist.
   */
  Resource one(Element constraint, String id) {
    Resource resource = cluster.named(id);
    if (resource == null) {
      reportMissing(constraint, id);
    }
    return resource;
  }

  /**
   * Returns the resources that an id refers to, expanding a template or tag in order. Records an
   * error and stops at the first resource that does not exist.
   */
  List<Resource> leading(Element constraint, String id) {
    List<Resource> found = new ArrayList<>();
    for (String member : ids(id)) {
      Resource resource = one(constraint, member);
      if (resource == null) {
        break;
      }
      found.add(resource);
    }
    return found;
  }

  /**
   * Returns all existing resources that an id refers to, and records an error for each missing one.
   */
  List<Resource> present(Element constraint, String id) {
    return ids(id).stream()
        .map(member -> one(constraint, member))
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Returns the resources of a {@code resource_set}, up to the first reference that cannot be fully
   * resolved.
   */
  List<Resource> ofSet(Element constraint, Element set) {
    List<Resource> found = new ArrayList<>();
    for (Element reference : set.children("resource_ref")) {
      List<Resource> named = leading(constraint, reference.id());
      if (named.size() < ids(reference.id()).size()) {
        break;
      }
      found.addAll(named);
    }
    return found;
  }

  /**
   * Returns whether all references in a set can be resolved, including those in tags and templates.
   */
  boolean isComplete(Element set) {
    for (Element reference : set.children("resource_ref")) {
      String id = reference.id();
      if (ids(id).stream().anyMatch(member -> cluster.named(member) == null)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the member ids of a template or tag, or otherwise the id itself. */
  private List<String> ids(String id) {
    if (!isTemplateOrTag(id)) {
      return Collections.singletonList(id);
    }
    List<String> ids = cluster.templates.get(id);
    return ids != null ? ids : cluster.tags.get(id);
  }

  /** Parses a role. Records an error and returns INVALID if the text is not a valid role. */
  RoleFilter role(Element constraint, String text) {
    RoleFilter role =
        switch (text == null ? "" : text.toLowerCase(Locale.ROOT)) {
          case "" -> RoleFilter.ANY;
          case "stopped" -> RoleFilter.STOPPED;
          case "started" -> RoleFilter.STARTED;
          case "unpromoted", "slave" -> RoleFilter.UNPROMOTED;
          case "promoted", "master" -> RoleFilter.PROMOTED;
          default -> RoleFilter.INVALID;
        };
    if (role == RoleFilter.INVALID) {
      cluster.error(
          constraint,
          "invalid role [" + text + "]; the constraint is ignored",
          "use Started, Unpromoted, Promoted or Stopped");
    }
    return role;
  }

  private void reportMissing(Element constraint, String id) {
    cluster.error(
        constraint,
        "the reference to [" + id + "] is ignored because it is not a resource, template or tag",
        "create the resource, or correct or remove the constraint");
  }
}

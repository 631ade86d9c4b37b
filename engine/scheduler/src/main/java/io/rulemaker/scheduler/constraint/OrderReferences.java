package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;

/** Resolves the references of an ordering constraint: resources, templates and tags (OG-10). */
final class OrderReferences {
  private OrderReferences() {}

  /** Returns whether an ID refers to a template or a tag, and therefore to several resources. */
  static boolean namesSeveral(Cluster cluster, String id) {
    return cluster.named(id) == null
        && (cluster.templates.containsKey(id) || cluster.tags.containsKey(id));
  }

  /**
   * Returns the resources that an ID refers to. If it cannot be resolved, reports an error and
   * returns null.
   */
  static List<Resource> resolve(Cluster cluster, Element constraint, String id) {
    Resource one = cluster.named(id);
    if (one != null) {
      return List.of(one);
    }
    List<String> ids = cluster.templates.get(id);
    ids = ids != null ? ids : cluster.tags.get(id);
    if (ids == null) {
      return unknown(cluster, constraint, id);
    }
    List<Resource> several = new ArrayList<>(ids.size());
    for (String member : ids) {
      Resource resource = cluster.named(member);
      if (resource == null) {
        return unknown(cluster, constraint, member);
      }
      several.add(resource);
    }
    return several;
  }

  private static List<Resource> unknown(Cluster cluster, Element constraint, String id) {
    cluster.error(
        constraint,
        "the ordering is ignored because [" + id + "] is not a resource, tag or template",
        "configure the resource, or remove the constraint");
    return null;
  }
}

package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Resolves names in constraints: resources, templates and tags (CF-60, CL-13). */
final class ResourceNames {
  private final Cluster cluster;
  private final Map<String, Resource> collectiveByChild = new HashMap<>();

  ResourceNames(Cluster cluster) {
    this.cluster = cluster;
    for (Resource resource : cluster.resources) {
      if (resource instanceof Clone clone) {
        addChildren(clone, clone);
      } else if (resource instanceof Bundle bundle && bundle.inner() != null) {
        addChildren(bundle, bundle.inner());
      }
    }
  }

  private void addChildren(Resource collective, Clone clone) {
    collectiveByChild.put(clone.settings.child().id(), collective);
    for (Primitive primitive : clone.instances.get(0).primitives()) {
      collectiveByChild.put(primitive.config.definition().id(), collective);
    }
  }

  /** Returns whether a constraint may refer to the name. */
  boolean known(String name) {
    return cluster.resource(name) != null
        || cluster.tags.containsKey(name)
        || cluster.templates.containsKey(name);
  }

  /** Returns the clone or bundle that contains the named resource, or null if there is none. */
  Resource collectiveOf(String name) {
    return collectiveByChild.get(name);
  }

  /** Returns whether the name refers to a template or tag and not also to a resource. */
  boolean isTemplateOrTag(String name) {
    return cluster.resource(name) == null && known(name);
  }

  /** Returns the resources that a name refers to; empty if the name is unknown. */
  List<Resource> resources(String name) {
    Resource resource = cluster.resource(name);
    if (resource != null) {
      return List.of(resource);
    }
    List<String> ids =
        cluster.templates.getOrDefault(name, cluster.tags.getOrDefault(name, List.of()));
    return ids.stream().map(cluster::resource).filter(Objects::nonNull).toList();
  }

  /** Returns the resource sets of a constraint, resolving references and skipping invalid ones. */
  List<Element> sets(Element constraint) {
    return constraint.children("resource_set").stream()
        .map(cluster.document::resolve)
        .filter(Objects::nonNull)
        .toList();
  }

  List<Resource> members(Element set) {
    return set.children("resource_ref").stream()
        .flatMap(ref -> resources(ref.id()).stream())
        .toList();
  }
}

package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;
import java.util.Objects;

/** Resolves the references in constraints: resources, templates, tags and sets (CF-60). */
record ConstraintReferences(Cluster cluster) {
  /** Returns the resources that a name refers to; empty if the name is unknown or null. */
  List<Resource> resources(String name) {
    return cluster.expand(name).stream().map(cluster::resource).filter(Objects::nonNull).toList();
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

package io.rulemaker.tools.status;

import io.rulemaker.analysis.report.Activity;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** An observed cluster, with the part of it to display and the display options. */
public record View(Cluster cluster, Selection selection, Set<Show> options) {

  /** Creates a view of the whole cluster. */
  public static View of(Cluster cluster, Show... options) {
    return new View(cluster, Selection.ALL, Set.of(options));
  }

  Uncertainty unknown() {
    return Uncertainty.recordedIn(cluster.cib);
  }

  boolean shows(Show option) {
    return options.contains(option);
  }

  View with(Show option) {
    Set<Show> more = EnumSet.of(option);
    more.addAll(options);
    return new View(cluster, selection, more);
  }

  View withAllResources() {
    return new View(cluster, selection.withAllResources(), options);
  }

  List<Node> nodes() {
    return cluster.nodes.stream().filter(node -> selection.hasNode(node.name)).toList();
  }

  /** Returns the selected primitives that are active on a node. */
  List<Primitive> resourcesOn(Node node) {
    return node.active.stream().filter(selection::covers).toList();
  }

  /** Returns the top-level resources for the resource list. */
  List<Resource> resources() {
    return cluster.resources.stream().filter(this::isListed).toList();
  }

  /** Returns whether the state of a resource qualifies it for the resource list. */
  boolean isInListedState(Resource resource) {
    return !Activity.isGone(resource)
        && (shows(Show.INACTIVE) || mayBeActive(resource))
        && !(shows(Show.BY_NODE) && Activity.isFullyActive(resource));
  }

  /** Returns whether a part of a resource is active, or in an unknown state. */
  boolean mayBeActive(Resource resource) {
    return Activity.isActive(resource)
        || resource.primitives().stream().anyMatch(unknown()::covers);
  }

  private boolean isListed(Resource resource) {
    return isInListedState(resource)
        && (shows(Show.BY_NODE) || selection.hasNodeOf(resource))
        && selection.namesPartOf(resource);
  }

  /** Returns the selected parts of a replica in display order. */
  List<Primitive> parts(Bundle.Replica replica) {
    return Stream.of(
            replica.address(), replica.instance(), replica.container(), replica.connection())
        .filter(part -> part != null && selection.covers(part))
        .filter(part -> selection.hasNodeOf(replica.container()))
        .toList();
  }
}

package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Holds the state of one assignment pass, and selects the algorithm for each resource type. */
final class AssignmentRun implements AutoCloseable {
  final Cluster cluster;
  final ScoreListener scores;
  final PlacementRecorder recorder;
  final NodeAttributeResolver attributes;
  final ColocationEffects effects;

  /**
   * The resources currently being assigned. Reaching one of them again indicates a dependency loop.
   */
  final Set<Resource> assigning = new HashSet<>();

  /** The custom policy constraints that depend on earlier assignments; null if there are none. */
  private final PlacementDependentConstraints planned;

  private final PrimitiveAssignment primitives;
  private final BundleAssignment bundles;
  private final Set<String> reported = new HashSet<>();
  private Map<Resource, List<LocationPreference>> locationsOfGroups;

  AssignmentRun(Cluster cluster, ScoreListener scores) {
    this.cluster = cluster;
    this.scores = scores;
    this.recorder = cluster.placementRecorder;
    this.attributes = new NodeAttributeResolver(cluster);
    this.effects = new ColocationEffects(this);
    this.primitives = new PrimitiveAssignment(this);
    this.bundles = new BundleAssignment(this);
    this.planned = PlacementDependentConstraints.of(this);
  }

  @Override
  public void close() {
    if (planned != null) {
      planned.close();
    }
  }

  void finish() {
    if (planned != null) {
      planned.reportUnknownNames();
    }
  }

  boolean recording() {
    return recorder != PlacementRecorder.NONE;
  }

  /**
   * Returns a copy of the resource's score table for {@link #recordColocation}, or null if
   * recording is disabled.
   */
  NodeTable tableForRecording(Resource resource) {
    return recording() ? resource.placement.allowed().copy() : null;
  }

  /** Reports each score that a colocation changed to {@link PlacementRecorder#colocated}. */
  void recordColocation(Resource resource, Colocation by, NodeTable before, boolean fromDependent) {
    if (!recording()) {
      return;
    }
    NodeTable after = resource.placement.allowed();
    for (Node node : after) {
      if (!before.contains(node) || before.score(node) != after.score(node)) {
        recorder.colocated(
            resource, by, node, before.scoreOrBanned(node), after.score(node), fromDependent);
      }
    }
  }

  /**
   * Assigns a resource after assigning its dependencies. Does nothing if the resource is already
   * assigned, except for bundles (BR-12).
   *
   * @param prefer the node to choose unless another node scores higher; null for no preference
   * @param last true for a final assignment; false for a tentative one, which has no effect if it
   *     fails
   * @return the node of a primitive or of a group's first assigned member; null if no node was
   *     assigned, if the resource is a clone or bundle, or if there is a dependency loop
   */
  Node assign(Resource resource, Node prefer, boolean last) {
    if (planned == null || resource.parent != null) {
      return place(resource, prefer, last);
    }
    planned.before(resource);
    Node node = place(resource, prefer, last);
    planned.after(resource);
    return node;
  }

  /** Calls {@link PlacementDependentConstraints#beforeInstance} if there are such constraints. */
  void beforeInstance(Resource instance, List<Node> reserved) {
    if (planned != null) {
      planned.beforeInstance(instance, reserved);
    }
  }

  /** Calls {@link PlacementDependentConstraints#afterInstances} if there are such constraints. */
  void afterInstances(Clone clone) {
    if (planned != null) {
      planned.afterInstances(clone);
    }
  }

  private Node place(Resource resource, Node prefer, boolean last) {
    if (resource instanceof Primitive primitive) {
      return primitives.assign(primitive, prefer, last);
    }
    if (resource instanceof Group group) {
      return GroupAssignment.assign(this, group, prefer, last);
    }
    if (resource instanceof Clone clone) {
      CloneAssignment.assign(this, clone, last);
    } else {
      bundles.assign((Bundle) resource, prefer, last);
    }
    return null;
  }

  /** Returns the location preferences that apply to the group as a whole (PL-37). */
  List<LocationPreference> locationsOf(Group group) {
    if (locationsOfGroups == null) {
      locationsOfGroups =
          cluster.locations.stream()
              .filter(location -> location.resource() instanceof Group)
              .collect(Collectors.groupingBy(LocationPreference::resource));
    }
    return locationsOfGroups.getOrDefault(group, List.of());
  }

  /**
   * Returns whether custom policies currently ban the resource from all available nodes, in which
   * case it is assigned last.
   */
  boolean waits(Resource resource) {
    return planned != null && planned.isBannedEverywhere(resource);
  }

  /** Invalidates the cached group locations after location preferences were added. */
  void invalidateLocations() {
    locationsOfGroups = null;
  }

  /**
   * Returns true the first time that a key is seen, so that a problem is not reported again for
   * every instance.
   */
  boolean isFirstReport(String key) {
    return reported.add(key);
  }

  /**
   * Reports the scores of a resource and its descendants, except removed ones (PL-51, CL-43,
   * BR-24).
   */
  void reportScores(String phase, Resource resource) {
    if (scores == ScoreListener.NONE || resource.seen.removed()) {
      return;
    }
    NodeTable table = resource.placement.allowed();
    table.forEach(node -> scores.allocation(phase, resource, node, table.score(node)));
    resource.children().forEach(child -> reportScores(phase, child));
  }
}

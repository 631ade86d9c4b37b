package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One assignment pass. Holds the shared state and dispatches each resource to the assignment logic
 * for its type.
 */
final class AssignmentRun implements AutoCloseable {
  final Cluster cluster;
  final ScoreListener scores;
  final PlacementRecorder recorder;
  final NodeAttributeResolver values;
  final ScoreTables lines;
  final ColocationEffects effects;

  /**
   * The resources currently being assigned. Re-entering one of them indicates a dependency loop.
   */
  final Set<Resource> assigning = new HashSet<>();

  /**
   * Constraints that user policies derive from the placement so far; null if there are no such
   * policies.
   */
  private final PlacementDependentConstraints planned;

  private final PrimitiveAssignment primitives;
  private final GroupAssignment groups;
  private final CloneAssignment clones;
  private final BundleAssignment bundles;
  private final Set<String> reported = new HashSet<>();
  private Map<Resource, List<LocationPreference>> locationsOfGroups;

  AssignmentRun(Cluster cluster, ScoreListener scores) {
    this.cluster = cluster;
    this.scores = scores;
    this.recorder = cluster.placementRecorder;
    this.values = new NodeAttributeResolver(cluster);
    this.lines = new ScoreTables(scores);
    this.effects = new ColocationEffects(this);
    this.primitives = new PrimitiveAssignment(this);
    this.groups = new GroupAssignment(this);
    this.clones = new CloneAssignment(this);
    this.bundles = new BundleAssignment(this);
    this.planned = PlacementDependentConstraints.of(this);
  }

  @Override
  public void close() {
    if (planned != null) {
      planned.close();
    }
  }

  /** Returns whether placement reasons are being recorded. */
  boolean recording() {
    return recorder != PlacementRecorder.NONE;
  }

  /**
   * Assigns a resource after assigning its dependencies. Does nothing if the resource is already
   * assigned, except for bundles (BR-12).
   *
   * @param prefer the node to choose unless another one is better; null for no preference
   * @param last false for a tentative assignment, which has no effect if it fails
   * @return the node of a primitive or the first node of a group; null if no node was assigned, for
   *     clones and bundles, and in a dependency loop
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

  private Node place(Resource resource, Node prefer, boolean last) {
    if (resource instanceof Primitive primitive) {
      return primitives.assign(primitive, prefer, last);
    }
    if (resource instanceof Group group) {
      return groups.assign(group, prefer, last);
    }
    if (resource instanceof Clone clone) {
      clones.assign(clone, last);
    } else {
      bundles.assign((Bundle) resource, prefer, last);
    }
    return null;
  }

  /** Returns the location preferences that apply to the group as a whole (PL-37). */
  List<LocationPreference> locationsOf(Group group) {
    if (locationsOfGroups == null) {
      locationsOfGroups = new HashMap<>();
      for (LocationPreference location : cluster.locations) {
        if (location.resource() instanceof Group) {
          locationsOfGroups
              .computeIfAbsent(location.resource(), key -> new ArrayList<>(1))
              .add(location);
        }
      }
    }
    return locationsOfGroups.getOrDefault(group, List.of());
  }

  /**
   * Returns whether the resource should be assigned after all others because it currently has no
   * eligible node.
   */
  boolean waits(Resource resource) {
    return planned != null && planned.isBannedEverywhere(resource);
  }

  /** Invalidates the cached group locations after location preferences were added. */
  void invalidateLocations() {
    locationsOfGroups = null;
  }

  /**
   * Returns true only on the first call for a key, so that a problem is not reported again for
   * every instance.
   */
  boolean isFirstReport(String key) {
    return reported.add(key);
  }
}

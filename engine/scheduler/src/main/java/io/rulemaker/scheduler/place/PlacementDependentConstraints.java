package io.rulemaker.scheduler.place;

import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySession;
import io.rulemaker.rules.fact.NodeCapacity;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies custom policy constraints that depend on where other resources run, such as "at most two
 * in a rack". These policies see assigned resources on their planned nodes and unassigned resources
 * on their current nodes. Each constraint is applied just before its resource is assigned. If all
 * constraints were applied up front, they would describe an outdated placement, and resources would
 * move on every scheduler run.
 */
public final class PlacementDependentConstraints implements AutoCloseable {
  private static final Set<Class<?>> PLACEMENT_CONCLUSIONS =
      Set.of(LocationScore.class, NodeBan.class, Stickiness.class);

  private final AssignmentRun run;
  private final Cluster cluster;
  private final PolicySession session;
  private final Set<Resource> applied = new HashSet<>();

  /** The {@code Running} facts in the session, by top-level resource. */
  private final Map<Resource, List<Object>> running = new HashMap<>();

  /** The free capacity of the nodes; null if no custom rule uses it. */
  private final CapacityFacts capacity;

  private PlacementDependentConstraints(AssignmentRun run) {
    this.run = run;
    this.cluster = run.cluster;
    List<Object> facts = UserFacts.of(cluster);
    for (Object fact : facts) {
      if (fact instanceof Running there) {
        running.computeIfAbsent(topOf(there.resource()), top -> new ArrayList<>(1)).add(there);
      }
    }
    this.capacity =
        facts.removeIf(NodeCapacity.class::isInstance) ? new CapacityFacts(cluster) : null;
    if (capacity != null) {
      facts.addAll(capacity.facts());
    }
    this.session = cluster.policies.openUser(facts);
  }

  /** Returns the top-level ancestor of the named resource, or null if the name is unknown. */
  private Resource topOf(String name) {
    Resource target = ResourceNames.target(cluster, name);
    return target == null ? null : target.rootIncludingBundle();
  }

  /**
   * Returns whether a conclusion of a custom rule is applied during assignment rather than before
   * it.
   */
  public static boolean appliesDuringAssignment(
      Cluster cluster, Object conclusion, Derivation rule) {
    return PLACEMENT_CONCLUSIONS.contains(conclusion.getClass())
        && cluster.policies.user().orElseThrow().placementDependentRules().contains(rule);
  }

  /**
   * Creates the constraints for an assignment run, or returns null if no policy depends on where
   * other resources run.
   */
  static PlacementDependentConstraints of(AssignmentRun run) {
    Cluster cluster = run.cluster;
    if (cluster
        .policies
        .user()
        .map(user -> user.placementDependentRules().isEmpty())
        .orElse(true)) {
      return null;
    }
    return new PlacementDependentConstraints(run);
  }

  /**
   * Returns whether the resource is currently banned from all available nodes. Such a resource is
   * assigned last, because the placement of other resources may lift a ban.
   */
  boolean isBannedEverywhere(Resource resource) {
    Set<String> banned = new HashSet<>();
    for (NodeBan ban : session.conclusions().of(NodeBan.class)) {
      if (topOf(ban.resource()) == resource) {
        banned.add(ban.node());
      }
    }
    return banned.contains("")
        || !banned.isEmpty()
            && cluster.nodes.stream()
                .allMatch(node -> !node.available() || banned.contains(node.name));
  }

  /** Applies the current constraints for a top-level resource that is about to be assigned. */
  void before(Resource resource) {
    if (!applied.add(resource)) {
      return;
    }
    charge(resource, false);
    apply(conclusionsAbout(resource));
  }

  private Conclusions conclusionsAbout(Resource top) {
    Conclusions about = new Conclusions();
    about.addIf(
        session.conclusions(),
        (conclusion, rule) ->
            appliesDuringAssignment(cluster, conclusion, rule)
                && topOf(resourceOf(conclusion)) == top);
    return about;
  }

  private void apply(Conclusions about) {
    cluster.userConclusions.addAll(about);
    ConclusionApplier applier = new ConclusionApplier(cluster);
    int known = cluster.locations.size();
    Constraints.sorted(about.of(LocationScore.class)).forEach(applier::addLocation);
    List<LocationPreference> added = cluster.locations.subList(known, cluster.locations.size());
    if (!added.isEmpty()) {
      LocationEffects effects = new LocationEffects(cluster.placementRecorder);
      added.forEach(effects::apply);
      run.invalidateLocations();
    }
    NodeCriteria.apply(cluster, about);
    NegativePreferences.compensateScores(cluster, about.of(LocationScore.class));
  }

  private static String resourceOf(Object conclusion) {
    if (conclusion instanceof LocationScore score) {
      return score.resource();
    }
    return conclusion instanceof NodeBan ban
        ? ban.resource()
        : ((Stickiness) conclusion).resource();
  }

  /** Updates the facts about a top-level resource that has just been assigned. */
  void after(Resource resource) {
    List<Object> planned = new ArrayList<>();
    resource.primitives().forEach(primitive -> planned.addAll(ResourceFacts.planned(primitive)));
    planned.addAll(CollectiveFacts.of(cluster, resource, planned));
    List<Object> previous = running.getOrDefault(resource, List.of());
    if (!Set.copyOf(previous).equals(Set.copyOf(planned))) {
      running.put(resource, planned);
      session.change(previous, planned);
    }
    charge(resource, true);
  }

  /**
   * Updates the capacity that a resource's primitives use. If {@code assigned} is true, charges
   * each primitive's utilization to its assigned node; otherwise releases it.
   */
  private void charge(Resource resource, boolean assigned) {
    if (capacity == null) {
      return;
    }
    for (Primitive primitive : resource.primitives()) {
      Node node = assigned ? primitive.placement.assigned() : null;
      capacity.charge(primitive, node == null ? List.of() : List.of(node));
    }
    capacity.publish(session);
  }

  /** Reports the conclusions that were never applied because they name no known resource. */
  void reportUnknownNames() {
    apply(conclusionsAbout(null));
  }

  @Override
  public void close() {
    session.close();
  }
}

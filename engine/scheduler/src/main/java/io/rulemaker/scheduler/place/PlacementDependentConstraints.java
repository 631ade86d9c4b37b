package io.rulemaker.scheduler.place;

import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySession;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Applies user policy constraints that depend on where other resources run, such as "at most two in
 * a rack". These policies see assigned resources on their planned nodes and unassigned resources on
 * their current nodes. Each constraint is applied just before its resource is assigned. If all
 * constraints were applied up front, they would describe an outdated placement, and resources would
 * move on every scheduler run.
 */
public final class PlacementDependentConstraints implements AutoCloseable {
  private static final Set<Class<?>> PLACING =
      Set.of(LocationScore.class, NodeBan.class, Stickiness.class);

  private final AssignmentRun run;
  private final Cluster cluster;
  private final PolicySession session;
  private final Map<String, List<Running>> running = new HashMap<>();
  private final Set<Resource> applied = new HashSet<>();

  private PlacementDependentConstraints(
      AssignmentRun run, PolicySession session, Collection<?> facts) {
    this.run = run;
    this.cluster = run.cluster;
    this.session = session;
    for (Object fact : facts) {
      if (fact instanceof Running there) {
        running.computeIfAbsent(there.resource(), id -> new ArrayList<>(1)).add(there);
      }
    }
  }

  /** Returns whether a user conclusion is applied during assignment rather than before it. */
  public static boolean appliesDuringAssignment(
      Cluster cluster, Object conclusion, Derivation rule) {
    return PLACING.contains(conclusion.getClass())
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
    List<Object> facts = UserFacts.of(cluster);
    return new PlacementDependentConstraints(run, cluster.policies.openUser(facts), facts);
  }

  /**
   * Returns whether the resource is currently banned from all available nodes. Such a resource is
   * assigned last, because the placement of other resources may lift a ban.
   */
  boolean isBannedEverywhere(Resource resource) {
    Set<String> banned = new HashSet<>();
    for (NodeBan ban : session.conclusions().of(NodeBan.class)) {
      if (ban.resource().equals(resource.id)) {
        banned.add(ban.node());
      }
    }
    return !banned.isEmpty()
        && cluster.nodes.stream().allMatch(node -> !node.available() || banned.contains(node.name));
  }

  /** Applies the current constraints for a top-level resource that is about to be assigned. */
  void before(Resource resource) {
    if (!applied.add(resource)) {
      return;
    }
    Set<String> ids = resource.subtree().stream().map(part -> part.id).collect(Collectors.toSet());
    Conclusions all = session.conclusions();
    Conclusions about = new Conclusions();
    about.addIf(
        all,
        (conclusion, rule) ->
            appliesDuringAssignment(cluster, conclusion, rule)
                && ids.contains(resourceOf(conclusion)));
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

  /** Updates the {@code Running} facts of a top-level resource that has just been assigned. */
  void after(Resource resource) {
    List<Running> gone = new ArrayList<>();
    List<Running> now = new ArrayList<>();
    for (Primitive primitive : resource.primitives()) {
      List<Running> before = running.getOrDefault(primitive.id, List.of());
      List<Running> after = planned(primitive);
      if (!before.equals(after)) {
        gone.addAll(before);
        now.addAll(after);
        running.put(primitive.id, after);
      }
    }
    if (!gone.isEmpty() || !now.isEmpty()) {
      session.change(gone, now);
    }
  }

  private static List<Running> planned(Primitive primitive) {
    if (primitive.placement.assigned() == null || primitive.placement.nextRole() == Role.STOPPED) {
      return List.of();
    }
    ResourceRole role = ResourceFacts.role(primitive.placement.nextRole());
    return List.of(
        new Running(primitive.id, primitive.placement.assigned().name, role, false, false));
  }

  @Override
  public void close() {
    session.close();
  }
}

package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySession;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.fact.NodeCapacity;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.rules.place.Stickiness;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Applies custom policy constraints that depend on where other resources run, such as "at most two
 * in a rack". These policies see assigned resources on their planned nodes and unassigned resources
 * on their current nodes. Each constraint is applied just before its resource is assigned. If all
 * constraints were applied up front, they would describe an outdated placement, and resources would
 * move on every scheduler run.
 *
 * <p>The constraints on a clone are applied to one instance at a time, so that they also take its
 * other instances into account.
 */
public final class PlacementDependentConstraints implements AutoCloseable {
  private static final Set<Class<?>> PLACEMENT_CONCLUSIONS =
      Set.of(LocationScore.class, NodeBan.class, Stickiness.class);

  private final AssignmentRun run;
  private final Cluster cluster;
  private final PolicySession session;
  private final Set<Resource> applied = new HashSet<>();

  /** The {@code Running} facts in the session, by top-level resource. */
  private final Map<Resource, List<Running>> running = new HashMap<>();

  /** The clones whose instances are being assigned. */
  private final Map<Resource, PlannedInstances> clones = new HashMap<>();

  /** The conclusions by top-level resource, as far as requested since the facts last changed. */
  private final Map<Resource, Conclusions> cached = new HashMap<>();

  /** The free capacity of the nodes; null if no custom rule uses it. */
  private final CapacityFacts capacity;

  private PlacementDependentConstraints(AssignmentRun run) {
    this.run = run;
    this.cluster = run.cluster;
    List<Object> facts = UserFacts.of(cluster);
    for (Object fact : facts) {
      if (fact instanceof Running there) {
        running
            .computeIfAbsent(topOf(cluster, there.resource()), top -> new ArrayList<>(1))
            .add(there);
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
  private static Resource topOf(Cluster cluster, String name) {
    Resource target = ResourceNames.target(cluster, name);
    return target == null ? null : target.rootIncludingBundle();
  }

  /**
   * Returns whether a conclusion of a custom rule is applied during assignment rather than before
   * it. A score that several rules draw must count only once, whereas a ban may be repeated.
   */
  public static boolean appliesDuringAssignment(
      Cluster cluster, Conclusions all, Object conclusion, Derivation rule) {
    return dependsOnPlacement(cluster, conclusion, rule)
        && (conclusion instanceof NodeBan
            || all.rulesOf(conclusion).stream()
                .allMatch(each -> dependsOnPlacement(cluster, conclusion, each)));
  }

  private static boolean dependsOnPlacement(Cluster cluster, Object conclusion, Derivation rule) {
    UserPolicies user = cluster.policies.user().orElseThrow();
    return PLACEMENT_CONCLUSIONS.contains(conclusion.getClass())
        && (user.placementDependentRules().contains(rule)
            || (user.instanceDependentRules().contains(rule)
                && topOf(cluster, resourceOf(conclusion)) instanceof Clone));
  }

  /**
   * Creates the constraints for an assignment run, or returns null if no policy depends on where
   * other resources run.
   */
  static PlacementDependentConstraints of(AssignmentRun run) {
    UserPolicies user = run.cluster.policies.user().orElse(null);
    boolean needed =
        user != null
            && (!user.placementDependentRules().isEmpty()
                || (!user.instanceDependentRules().isEmpty()
                    && run.cluster.resources.stream().anyMatch(Clone.class::isInstance)));
    return needed ? new PlacementDependentConstraints(run) : null;
  }

  /**
   * Returns whether the resource is currently banned from all available nodes. Such a resource is
   * assigned last, because the placement of other resources may lift a ban.
   */
  boolean isBannedEverywhere(Resource resource) {
    Set<String> banned = new HashSet<>();
    for (NodeBan ban : session.conclusions().of(NodeBan.class)) {
      if (topOf(cluster, ban.resource()) == resource) {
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
    Conclusions about = conclusionsAbout(resource);
    if (resource instanceof Clone clone) {
      clones.put(
          clone, new PlannedInstances(cluster, clone, running.getOrDefault(clone, List.of())));
      // The clone's own scores allow nodes in an opt-in cluster, and rank the instances for
      // promotion. A ban waits for the instances, because their assignment may lift it.
      applyToCloneOnly(
          clone, filter(about, each -> !isForPromotion(each) && bannedNodes(each).isEmpty()));
    } else {
      apply(about);
    }
  }

  /**
   * Applies the current constraints to the score tables of a clone instance. Does nothing for the
   * parts of a bundle, whose constraints are applied to the whole bundle.
   *
   * @param reserved the nodes that this instance leaves to other instances
   */
  void beforeInstance(Resource instance, List<Node> reserved) {
    PlannedInstances instances = clones.get(instance.parent);
    if (instances != null) {
      publish(instance.parent, instances.before(instance, reserved));
      applyToTables(
          filter(conclusionsAbout(instance.parent), each -> !isForPromotion(each)), instance);
    }
  }

  /**
   * Applies the promotion scores of a clone whose instances are all assigned, and records the
   * conclusions that hold for this placement.
   */
  void afterInstances(Clone clone) {
    PlannedInstances instances = clones.remove(clone);
    if (instances != null) {
      publish(clone, instances.afterAll());
      Conclusions about = conclusionsAbout(clone);
      apply(filter(about, PlacementDependentConstraints::isForPromotion));
      Conclusions others = filter(about, each -> !isForPromotion(each) && !bansAssignedNode(each));
      cluster.userConclusions.addAll(others);
      applyToCloneOnly(clone, filter(others, each -> !bannedNodes(each).isEmpty()));
    }
  }

  private static Conclusions filter(Conclusions all, Predicate<Object> wanted) {
    Conclusions some = new Conclusions();
    some.addIf(all, (conclusion, rule) -> wanted.test(conclusion));
    return some;
  }

  private static boolean isForPromotion(Object conclusion) {
    return conclusion instanceof LocationScore score && score.role() == RoleFilter.PROMOTED;
  }

  /** Returns the names of the nodes that a conclusion bans; an empty name means all nodes. */
  private static List<String> bannedNodes(Object conclusion) {
    if (conclusion instanceof LocationScore location) {
      return location.scores().keySet().stream()
          .filter(node -> location.scores().get(node) <= -Score.INFINITY)
          .toList();
    }
    return conclusion instanceof NodeBan ban ? List.of(ban.node()) : List.of();
  }

  /**
   * Returns whether a ban arose only after an instance was assigned to its node. Such a ban keeps
   * further instances away, and must not be retained if its policy is disabled.
   */
  private boolean bansAssignedNode(Object conclusion) {
    List<String> banned = bannedNodes(conclusion);
    return !banned.isEmpty()
        && ResourceNames.resolve(cluster, resourceOf(conclusion)).stream()
            .flatMap(resource -> resource.primitives().stream())
            .map(primitive -> primitive.placement.assigned())
            .anyMatch(node -> node != null && (banned.contains("") || banned.contains(node.name)));
  }

  /**
   * Applies conclusions to a clone's own score table, and reverts their effect on its instances.
   */
  private void applyToCloneOnly(Clone clone, Conclusions about) {
    Map<Resource, NodeTable> saved = new HashMap<>();
    for (Resource instance : clone.instances) {
      instance.subtree().forEach(part -> saved.put(part, part.placement.allowed().copy()));
      run.recorder.trial(instance);
    }
    applyToTables(about, null);
    saved.forEach((part, table) -> part.placement.allow(table));
    clone.instances.forEach(instance -> run.recorder.tentativePlacementEnded(instance, false));
  }

  /** Changes nothing but score tables, so that restoring them reverts the conclusions. */
  private void applyToTables(Conclusions about, Resource instance) {
    ConclusionApplier applier = new ConclusionApplier(cluster, about, instance);
    LocationEffects effects = new LocationEffects(cluster.placementRecorder);
    for (LocationScore score : Constraints.sorted(about.of(LocationScore.class))) {
      applier.toPreference(score).ifPresent(effects::apply);
    }
    NodeCriteria.applyCustom(cluster, about, applier);
  }

  private Conclusions conclusionsAbout(Resource top) {
    return cached.computeIfAbsent(top, this::collectConclusions);
  }

  private Conclusions collectConclusions(Resource top) {
    Conclusions about = new Conclusions();
    about.addIf(
        session.conclusions(),
        (conclusion, rule) ->
            dependsOnPlacement(cluster, conclusion, rule)
                && topOf(cluster, resourceOf(conclusion)) == top
                && appliesDuringAssignment(cluster, session.conclusions(), conclusion, rule));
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
    NodeCriteria.applyCustom(cluster, about, applier);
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
    List<Running> planned = new ArrayList<>();
    resource.primitives().forEach(primitive -> planned.addAll(ResourceFacts.planned(primitive)));
    publish(resource, planned);
    charge(resource, true);
  }

  /** Replaces the {@code Running} facts of a top-level resource, given those of its primitives. */
  private void publish(Resource top, List<Running> ofPrimitives) {
    Set<Running> added = new LinkedHashSet<>(ofPrimitives);
    CollectiveFacts.of(cluster, top, ofPrimitives).forEach(fact -> added.add((Running) fact));
    // The session removes facts by identity, so keep the objects of the unchanged facts.
    List<Running> kept = new ArrayList<>();
    List<Running> removed = new ArrayList<>();
    for (Running fact : running.getOrDefault(top, List.of())) {
      (added.remove(fact) ? kept : removed).add(fact);
    }
    if (!added.isEmpty() || !removed.isEmpty()) {
      kept.addAll(added);
      running.put(top, kept);
      session.change(removed, added);
      cached.clear();
    }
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
    cached.clear();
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

package io.rulemaker.scheduler.place;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.place.ColocationPreference;
import io.rulemaker.rules.place.LeaveAlone;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.ProbeMode;
import io.rulemaker.rules.place.PromotionPreference;
import io.rulemaker.rules.place.PromotionVeto;
import io.rulemaker.rules.place.RoleFilter;
import io.rulemaker.rules.relate.ColocationSetting;
import io.rulemaker.rules.relate.DependentRole;
import io.rulemaker.rules.relate.Interleave;
import io.rulemaker.rules.relate.MandatoryColocation;
import io.rulemaker.rules.relate.PrimaryRole;
import io.rulemaker.rules.safety.SplitBrainRisk;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Relations;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.RuleSource;
import io.rulemaker.scheduler.request.FenceRequests;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Applies rule conclusions to the working set. Conclusions refer to resources and nodes by name; an
 * unknown name is reported as an error.
 */
final class ConclusionApplier {
  private final Cluster cluster;

  /** The conclusions of custom rules, among which are those to apply. */
  private final Conclusions custom;

  /** The clone instance to which all conclusions are limited; null for no limit. */
  private final Resource instance;

  ConclusionApplier(Cluster cluster) {
    this(cluster, cluster.userConclusions, null);
  }

  ConclusionApplier(Cluster cluster, Conclusions custom, Resource instance) {
    this.cluster = cluster;
    this.custom = custom;
    this.instance = instance;
  }

  /** Like {@link #target}, but reports an error if the resource does not exist. */
  Resource resource(String source, String id) {
    if (ResourceNames.target(cluster, id) == null) {
      reportUnknown(source, "resource", id);
    }
    return target(id);
  }

  /** Returns the resource to which a conclusion about a name applies, or null if there is none. */
  Resource target(String id) {
    return withinInstance(ResourceNames.target(cluster, id));
  }

  private Resource withinInstance(Resource resource) {
    if (instance == null || resource == null || instance.isAncestorOf(resource)) {
      return resource;
    }
    return resource == instance || resource.isAncestorOf(instance) ? instance : null;
  }

  /**
   * Returns the resources that a ban affects. A ban on a member of a cloned group affects only that
   * member's instances, not the whole clone, so that the preceding members can still run.
   */
  List<Resource> banned(String source, String id) {
    Resource resource = resource(source, id);
    if (resource == null) {
      return List.of();
    }
    List<Resource> named = ResourceNames.resolve(cluster, id);
    return named.get(0).parent instanceof Group
        ? named.stream().map(this::withinInstance).filter(Objects::nonNull).toList()
        : List.of(resource);
  }

  /**
   * Returns the clone or instance that receives a resource's promotion score or veto. Reports a
   * warning and returns null if the resource cannot be promoted.
   */
  private Resource promotable(String source, Resource resource) {
    Resource part = resource instanceof Bundle bundle ? bundle.inner() : resource;
    if (part != null && part.isInPromotableClone()) {
      return part.parent instanceof Group ? part.parent : part;
    }
    cluster.warn(
        cluster.ruleSources.containsKey(source) ? Code.IGNORED_CONCLUSION : Code.NOT_PROMOTABLE,
        null,
        "%s affects the promotion of '%s', which is not promotable; the conclusion has no effect"
            .formatted(source, resource),
        "restrict the rule to promotable clones");
    return null;
  }

  /**
   * Returns the node that a conclusion names. Reports an error and returns null if the node does
   * not exist.
   */
  Node node(String source, String name) {
    Node node = cluster.nodes.named(name);
    if (node == null) {
      reportUnknown(source, "node", name);
    }
    return node;
  }

  private void reportUnknown(String source, String what, String name) {
    RuleSource known = cluster.ruleSources.get(source);
    String rule = known == null ? "policy '" + source + "'" : known.rule().toString();
    cluster.reportUnknownName(
        known == null ? Code.UNKNOWN_REFERENCE : Code.IGNORED_CONCLUSION, rule, what, name);
  }

  /**
   * Returns the label under which a conclusion appears in explanations. For a built-in rule, this
   * is {@code given}. For a custom rule, it is the rule's name and file, followed by {@code given}.
   */
  String source(Object conclusion, String given) {
    Derivation derivation = userRule(conclusion);
    if (derivation == null) {
      return given;
    }
    for (Conclusions drawn : List.of(custom, cluster.changedRules)) {
      drawn.rulesOf(conclusion).stream()
          .map(rule -> new RuleSource(rule, given))
          .forEach(source -> cluster.ruleSources.put(source.label(), source));
    }
    return new RuleSource(derivation, given).label();
  }

  /** Returns the custom rule that drew a conclusion, or null if it is a built-in rule. */
  private Derivation userRule(Object conclusion) {
    Derivation rule = custom.derivationOf(conclusion);
    return rule != null ? rule : cluster.changedRules.derivationOf(conclusion);
  }

  /**
   * Requires the {@code EndangersData} annotation on a custom rule that restricts probes, unless
   * the rule only passes on the {@code resource-discovery} setting of a configured constraint.
   */
  private void checkProbes(LocationScore location) {
    Derivation rule = location.probes() == ProbeMode.ALWAYS ? null : userRule(location);
    if (rule != null
        && Constraints.elements(cluster).stream()
            .noneMatch(each -> setsProbeMode(each, location))) {
      cluster
          .policies
          .user()
          .ifPresent(user -> user.requireEndangersData(rule, SplitBrainRisk.SKIPS_PROBES));
    }
  }

  private static boolean setsProbeMode(Element constraint, LocationScore location) {
    return location.source().equals(constraint.id())
        && location.probes().name().equalsIgnoreCase(constraint.get("resource-discovery"));
  }

  /** Adds a location preference (PL-7, PL-8). */
  void addLocation(LocationScore location) {
    toPreference(location).ifPresent(this::add);
  }

  /** Resolves the names in a score. Returns empty if the score applies to nothing. */
  Optional<LocationPreference> toPreference(LocationScore location) {
    checkProbes(location);
    String source = source(location, location.source());
    Resource resource = resource(source, location.resource());
    boolean fromUser = custom.derivationOf(location) != null;
    if (resource != null && fromUser && location.role() == RoleFilter.PROMOTED) {
      resource = promotable(source, resource);
    }
    if (resource == null) {
      return Optional.empty();
    }
    Map<Node, Integer> scores = new LinkedHashMap<>();
    for (Map.Entry<String, Integer> score : location.scores().entrySet()) {
      Node node = node(source, score.getKey());
      if (node != null) {
        scores.put(node, Score.clamp(score.getValue()));
      }
    }
    if (fromUser && location.role() != RoleFilter.PROMOTED) {
      // Custom rules often score every node, but a bundle node may run only its bundle's resources.
      scores.keySet().removeIf(Node::isBundleNode);
    }
    if (scores.isEmpty() && location.probes() != ProbeMode.EXCLUSIVE) {
      return Optional.empty();
    }
    Discovery discovery = Discovery.valueOf(location.probes().name());
    return Optional.of(
        new LocationPreference(source, resource, scores, toRole(location.role()), discovery));
  }

  private void add(LocationPreference location) {
    cluster.prefer(location);
    Resource resource = location.resource();
    if (location.discovery() == Discovery.EXCLUSIVE) {
      resource.placement.enableExclusiveDiscovery();
    }
    if (location.role() == Role.PROMOTED) {
      // The promotable instances of a bundle belong to its inner clone (BR-14).
      boolean inside = resource instanceof Bundle bundle && bundle.inner() != null;
      (inside ? ((Bundle) resource).inner() : resource).placement.locations.add(location);
    }
  }

  /** Adds a colocation (specification chapter 03 §5). */
  void addColocation(ColocationPreference preference) {
    String source = source(preference, preference.source());
    Resource dependent = resource(source, preference.dependent());
    Resource primary = resource(source, preference.primary());
    if (dependent == null || primary == null || preference.score() == 0) {
      return;
    }
    if (dependent == primary) {
      cluster.error(
          Code.SELF_REFERENCE,
          null,
          "'%s' colocates '%s' with itself; the colocation is ignored".formatted(source, dependent),
          "specify two different resources");
      return;
    }
    ColocationLists.store(cluster, interpret(source, dependent, primary, preference));
  }

  /**
   * Asks the policies whether a colocation is mandatory, and which roles and instances it binds.
   */
  private Colocation interpret(
      String source, Resource dependent, Resource primary, ColocationPreference preference) {
    int score = Score.clamp(preference.score());
    ColocationSetting setting =
        new ColocationSetting(
            score > 0,
            Math.abs(score) == Score.INFINITY,
            preference.dependentRole(),
            preference.primaryRole(),
            dependent.kind(),
            primary.kind(),
            Booleans.isTrue(dependent.config.meta("interleave")));
    List<Derivation> rules = new ArrayList<>();
    PolicySet policies = Relations.about(cluster, dependent, rules);
    boolean mandatory = policies.askOne(Phase.RELATE, setting, MandatoryColocation.class) != null;
    DependentRole dependentRole = policies.askOne(Phase.RELATE, setting, DependentRole.class);
    PrimaryRole primaryRole = policies.askOne(Phase.RELATE, setting, PrimaryRole.class);
    int strength = mandatory ? Score.INFINITY : Math.min(Math.abs(score), Score.INFINITY - 1);
    return new Colocation(
        source,
        dependent,
        primary,
        Integer.signum(score) * strength,
        preference.attribute(),
        dependentRole == null ? Role.UNKNOWN : toRole(dependentRole.role()),
        primaryRole == null ? Role.UNKNOWN : toRole(primaryRole.role()),
        preference.influence(),
        true,
        dependent.hasInstances()
            && policies.askOne(Phase.RELATE, setting, Interleave.class) != null,
        rules);
  }

  /** Requests the fencing required by the loss of a ticket (T-4). */
  void fence(FencingDemand demand) {
    Node node = node(demand.reason(), demand.node());
    if (node != null && !node.isKnownDown()) {
      FenceRequests.request(cluster, node, demand.reason(), false);
    }
  }

  /** Makes a resource unmanaged and blocked (T-4). */
  void leaveAlone(LeaveAlone demand) {
    if (resource(source(demand, demand.source()), demand.resource()) == null) {
      return;
    }
    for (Resource resource : ResourceNames.resolve(cluster, demand.resource())) {
      for (Primitive primitive : resource.primitives()) {
        primitive.placement.markUnmanaged();
        primitive.placement.block();
      }
    }
  }

  /** Records a promotion veto, which takes effect during role selection (T-6). */
  void vetoPromotion(PromotionVeto veto) {
    String source = source(veto, veto.source());
    Resource resource = resource(source, veto.resource());
    Resource promotable = resource == null ? null : promotable(source, resource);
    if (promotable != null) {
      promotable.placement.vetoPromotion(source);
    }
  }

  /** Records a preference, which takes effect during role selection. */
  void preferPromotion(PromotionPreference preference) {
    String source = source(preference, preference.source());
    Resource resource = resource(source, preference.resource());
    Resource promotable = resource == null ? null : promotable(source, resource);
    Node node = node(source, preference.node());
    if (promotable != null && node != null) {
      promotable.placement.promotionPreferences.add(
          new LocationPreference(
              source,
              promotable,
              Map.of(node, preference.score()),
              Role.PROMOTED,
              Discovery.ALWAYS));
    }
  }

  private static Role toRole(RoleFilter filter) {
    return Role.parse(filter.name()).orElse(Role.UNKNOWN);
  }
}

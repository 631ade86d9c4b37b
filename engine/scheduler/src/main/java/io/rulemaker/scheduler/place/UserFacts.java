package io.rulemaker.scheduler.place;

import static io.rulemaker.cib.value.InstanceIds.stripInstanceNumber;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.TimeDependence;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.AttributeAge;
import io.rulemaker.rules.fact.ClusterNode;
import io.rulemaker.rules.fact.ClusterOption;
import io.rulemaker.rules.fact.ConditionAge;
import io.rulemaker.rules.fact.LastPromotion;
import io.rulemaker.rules.fact.LastStart;
import io.rulemaker.rules.fact.NodeAttribute;
import io.rulemaker.rules.fact.NodeCapacity;
import io.rulemaker.rules.fact.NodeKind;
import io.rulemaker.rules.fact.NodeUptime;
import io.rulemaker.rules.fact.Quorum;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.fact.TicketState;
import io.rulemaker.rules.place.ColocationConstraint;
import io.rulemaker.rules.place.LocationConstraint;
import io.rulemaker.rules.place.NodeHealth;
import io.rulemaker.rules.place.TicketConstraint;
import io.rulemaker.scheduler.config.ConfigurationReader;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.AttributeAges;
import io.rulemaker.scheduler.status.ConditionAges;
import io.rulemaker.scheduler.status.InterruptedStops;
import io.rulemaker.scheduler.status.LastKnownLocations;
import io.rulemaker.scheduler.status.StatusReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts the state of a cluster to the facts that custom policies match. */
public final class UserFacts {
  /**
   * The fact types from {@link PlaceFacts#constraints}, collected only if a custom rule uses one.
   */
  private static final List<Class<? extends Record>> CONSTRAINTS =
      List.of(
          LocationConstraint.class,
          ColocationConstraint.class,
          TicketConstraint.class,
          NodeHealth.class);

  private final Cluster cluster;
  private final List<Object> facts = new ArrayList<>();

  private final UserPolicies policies;

  /** Whether to collect all facts rather than only the types that custom policies match. */
  private final boolean all;

  private final boolean observed;
  private final LastKnownLocations lastKnown;
  private final InterruptedStops interrupted;
  private final ResourceFacts failures;
  private final ConfigurationFacts configuration;

  /** Which facts to collect. Only {@code ALL} includes the types that no custom policy matches. */
  private enum Scope {
    CONFIGURED,
    OBSERVED,
    ALL
  }

  private UserFacts(Cluster cluster, PolicySet policies, Scope scope) {
    this.policies = policies.user().orElse(null);
    this.all = scope == Scope.ALL || this.policies == null || this.policies.matchConclusions();
    this.cluster = cluster;
    this.observed = scope != Scope.CONFIGURED;
    this.lastKnown = new LastKnownLocations(cluster);
    this.interrupted = new InterruptedStops(cluster);
    this.failures = observed ? new ResourceFacts(cluster) : null;
    this.configuration = new ConfigurationFacts(cluster, this::isUsedByPolicy, facts);
  }

  /** Returns the facts of a cluster for which only the configuration has been read. */
  public static List<Object> ofConfiguration(Cluster cluster) {
    return new UserFacts(cluster, cluster.policies, Scope.CONFIGURED).collect();
  }

  /**
   * Returns the configuration and status facts of a cluster whose status has not been read yet. The
   * status is read into a temporary working set, with custom policies disabled.
   */
  public static List<Object> withPredictedStatus(Cluster cluster) {
    Cluster seen = new Cluster(cluster.cib, cluster.now, cluster.policies.withoutUser());
    ConfigurationReader.read(seen);
    StatusReader.readSharedStatus(seen, cluster);
    return new UserFacts(seen, cluster.policies, Scope.OBSERVED).collect();
  }

  /**
   * Returns the facts for rules that override built-in rules. Overrides affect how the
   * configuration and status are read, so their facts come from a separate pass that uses only the
   * built-in rules.
   */
  public static List<Object> forOverrides(Element cib, long now, PolicySet policies) {
    Cluster seen = new Cluster(cib, now, PolicySet.builtIn());
    ConfigurationReader.read(seen);
    StatusReader.read(seen);
    List<Object> facts = new UserFacts(seen, policies, Scope.OBSERVED).collect();
    UserPolicies user = policies.user().orElse(null);
    if (user != null && user.match(ConditionAge.class)) {
      ConditionAges.of(seen).derive(user, facts, policies::deriveUser);
      facts.addAll(ConditionAges.of(seen).facts());
    }
    return facts;
  }

  /** Returns the facts of a cluster whose configuration and status have been read. */
  public static List<Object> of(Cluster cluster) {
    return new UserFacts(cluster, cluster.policies, Scope.OBSERVED).collect();
  }

  /** Returns all facts of an observed cluster, including those that no policy matches. */
  public static List<Object> all(Cluster cluster) {
    Set<Object> facts =
        new LinkedHashSet<>(new UserFacts(cluster, cluster.policies, Scope.ALL).collect());
    facts.addAll(EventFacts.of(cluster, ClusterEvent.TYPES));
    facts.addAll(AttributeAges.facts(cluster));
    return List.copyOf(facts);
  }

  /**
   * Returns the facts for the built-in placement rules. Those rules receive the constraints
   * separately, and must not take a resource that has already stopped for an active one.
   */
  public static List<Object> withoutConstraints(Cluster cluster) {
    return new UserFacts(cluster, cluster.policies, Scope.ALL).collectCommon(false);
  }

  private List<Object> collect() {
    collectCommon(isUsedByPolicy(Running.class));
    if (observed && (all || CONSTRAINTS.stream().anyMatch(this::isUsedByPolicy))) {
      facts.addAll(PlaceFacts.constraints(cluster));
    }
    return facts;
  }

  private List<Object> collectCommon(boolean withInterrupted) {
    addClusterFacts();
    cluster.nodes.forEach(this::addNode);
    if (observed && policies != null && policies.match(AttributeAge.class)) {
      facts.addAll(AttributeAges.facts(cluster));
    }
    facts.addAll(ConditionAges.of(cluster).facts());
    cluster.resources.forEach(top -> addTree(top, withInterrupted));
    if (observed && isUsedByPolicy(NodeCapacity.class)) {
      facts.addAll(new CapacityFacts(cluster).facts());
    }
    return facts;
  }

  private void addClusterFacts() {
    facts.add(new Quorum(cluster.quorate));
    facts.add(ClockFacts.decisionTime(cluster.now, cluster.zone));
    if (policies != null) {
      facts.addAll(EventFacts.of(cluster, TimeDependence.eventTypes(policies)));
    }
    if (isUsedByPolicy(ClusterOption.class)) {
      cluster.options().texts.forEach((name, value) -> facts.add(new ClusterOption(name, value)));
    }
    facts.addAll(tickets(cluster));
  }

  public static List<TicketState> tickets(Cluster cluster) {
    return cluster.tickets.values().stream()
        .map(ticket -> new TicketState(ticket.id(), ticket.granted(), ticket.standby()))
        .toList();
  }

  private void addNode(Node node) {
    facts.add(node(node));
    if (observed && isUsedByPolicy(NodeUptime.class) && node.online() && node.memberSince() > 1) {
      facts.add(new NodeUptime(node.name, Math.max(0, cluster.now - node.memberSince())));
    }
    if (isUsedByPolicy(NodeAttribute.class)) {
      node.attributes.forEach(
          (name, value) -> facts.add(new NodeAttribute(node.name, name, value)));
    }
  }

  static ClusterNode node(Node node) {
    return new ClusterNode(
        node.name,
        kind(node),
        node.online(),
        node.available(),
        node.standby(),
        node.maintenance(),
        node.unclean());
  }

  private static NodeKind kind(Node node) {
    if (!node.remote) {
      return NodeKind.CLUSTER;
    }
    if (node.isBundleNode()) {
      return NodeKind.BUNDLE;
    }
    return node.isGuest() ? NodeKind.GUEST : NodeKind.REMOTE;
  }

  private void addTree(Resource top, boolean withInterrupted) {
    top.subtree().forEach(configuration::add);
    if (!observed) {
      return;
    }
    int first = facts.size();
    for (Primitive primitive : top.primitives()) {
      facts.addAll(
          isLost(primitive) ? awaitingFencing(primitive) : ResourceFacts.running(primitive));
      addHistoryFacts(primitive, withInterrupted);
    }
    if (top.isCollective() && isUsedByPolicy(LastPromotion.class)) {
      facts.addAll(lastPromotions(top));
    }
    facts.addAll(failures.failuresOfParts(top));
    if (top.isCollective()) {
      facts.addAll(CollectiveFacts.of(cluster, top, facts.subList(first, facts.size())));
    }
  }

  /**
   * Returns whether a primitive is recorded as active, but only on nodes that are offline and not
   * yet fenced.
   */
  private static boolean isLost(Primitive primitive) {
    return primitive.seen.active() && primitive.seen.activeOn.stream().noneMatch(Node::online);
  }

  private static List<Running> awaitingFencing(Primitive primitive) {
    return primitive.seen.activeOn.stream()
        .map(n -> ResourceFacts.lost(primitive, n, primitive.role()))
        .toList();
  }

  private void addHistoryFacts(Primitive primitive, boolean withInterrupted) {
    Node lost = primitive.seen.active() ? null : lastKnown.findLostHost(primitive);
    if (lost != null) {
      facts.add(ResourceFacts.lost(primitive, lost, lastKnown.lostRole(primitive, lost)));
    } else if (withInterrupted && !primitive.seen.active()) {
      Node last = interrupted.claim(primitive);
      if (last != null) {
        facts.add(ResourceFacts.starting(primitive, last, interrupted.hasFailed(primitive, last)));
      }
    }
    LastKnownLocations.StateChange start =
        isUsedByPolicy(LastStart.class) ? lastKnown.lastStart(primitive) : null;
    if (start != null) {
      long ago = Math.max(0, cluster.now - start.since());
      facts.add(new LastStart(primitive.id, start.node().name, ago));
    }
  }

  /** Returns one fact for each promotable primitive that was ever promoted, the oldest first. */
  private List<LastPromotion> lastPromotions(Resource top) {
    Map<String, List<Primitive>> instances = new LinkedHashMap<>();
    for (Primitive primitive : top.primitives()) {
      if (primitive.isInPromotableClone()) {
        String name = primitive.isUnique() ? primitive.id : stripInstanceNumber(primitive.id);
        instances.computeIfAbsent(name, key -> new ArrayList<>()).add(primitive);
      }
    }
    Map<LastPromotion, Long> times = new LinkedHashMap<>();
    instances.forEach(
        (name, parts) -> {
          LastKnownLocations.StateChange last = lastKnown.lastPromotion(parts.get(0));
          // An instance whose promotion failed has the promoted role, but was never the primary.
          List<Node> primaries =
              parts.stream()
                  .filter(part -> part.role() == Role.PROMOTED && !part.hasFailed())
                  .flatMap(part -> part.seen.activeOn.stream())
                  .toList();
          if (!primaries.isEmpty() && (last == null || !primaries.contains(last.node()))) {
            times.put(new LastPromotion(name, primaries.get(0).name, false), Long.MAX_VALUE);
          } else if (last != null) {
            times.put(
                new LastPromotion(name, last.node().name, false),
                primaries.isEmpty() ? last.since() : Long.MAX_VALUE);
          }
        });
    return times.keySet().stream().sorted(Comparator.comparing(times::get)).toList();
  }

  private boolean isUsedByPolicy(Class<? extends Record> fact) {
    return all || policies.match(fact);
  }
}

package io.rulemaker.controller;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.status.ActionNames;
import io.rulemaker.rules.TimeDependence;
import io.rulemaker.rules.fact.LastPromotion;
import io.rulemaker.rules.fact.NodeCapacity;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.WakeUp;
import io.rulemaker.scheduler.config.RecurringDates;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem;
import io.rulemaker.scheduler.model.ResourceConfig;
import io.rulemaker.scheduler.place.ExecutorScope;
import io.rulemaker.scheduler.place.MoveLimits;
import io.rulemaker.scheduler.policy.PolicyReport;
import io.rulemaker.scheduler.policy.ReadAttributes;
import io.rulemaker.scheduler.policy.ReadNames;
import io.rulemaker.scheduler.status.AttributeAges;
import io.rulemaker.scheduler.status.ConditionAges;
import io.rulemaker.scheduler.status.FencingLimit;
import io.rulemaker.scheduler.status.ForcedStops;
import io.rulemaker.scheduler.summary.OperatorHints;
import io.rulemaker.scheduler.transition.TransitionGraph;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Decision} that a leader needs to execute it. Unlike a decision, a plan has
 * no reference to the scheduler's working set, so it can be computed in another process. All
 * components must be plain data that can be converted to JSON and back.
 *
 * @param stopOrder the order in which executors stop resources; empty if there is no executor
 * @param summary the lines of the transition summary
 * @param properties the configured cluster properties, by name
 * @param stoppedWithoutQuorum the ids of the primitives that stop although the policy is to freeze,
 *     and of those that depend on them
 * @param recheckAt the latest time for the next decision, in epoch seconds; 0 if there is none
 * @param timeDependent whether custom policies depend on time or events
 * @param placementDependent whether the capacity, a forced stop or custom policies make the
 *     placement depend on where resources run
 * @param wakeUpAt when a time condition of a custom policy requires a decision, in epoch seconds; 0
 *     if none does within {@link WakeUp#HORIZON_SECONDS}
 * @param attributeAges the stamps that the leader must store, by node and attribute name
 * @param nodes the nodes, by name in lower case
 * @param resourceNames the ids and history ids of all resources
 * @param conditions the timed conditions of custom rules that hold, for the event history
 * @param activeInstances the history ids of the primitives that are active or still need a stop, by
 *     node
 * @param unfencedResources the ids of the primitives that may start before lost nodes are fenced,
 *     because of their {@code requires} setting; empty if fencing is disabled
 * @param resourcesWithoutUnfencing the ids of the primitives that can run on a node that has not
 *     been unfenced; empty if the cluster does not unfence nodes
 * @param parameterReaders for each primitive, the executors that may receive its parameters
 * @param hints the conditions that require an operator, one line each
 * @param readAttributes the node attributes whose change requires a new decision
 */
public record TransitionPlan(
    TransitionGraph graph,
    Dependencies dependencies,
    StopOrder stopOrder,
    List<String> summary,
    Map<String, String> properties,
    boolean fencingEnabled,
    boolean unfencingInUse,
    QuorumPolicy noQuorumPolicy,
    Set<String> stoppedWithoutQuorum,
    long recheckAt,
    boolean timeDependent,
    boolean placementDependent,
    long wakeUpAt,
    Map<String, Map<String, AttributeAges.Stamp>> attributeAges,
    List<String> conditions,
    Map<String, ObservedNode> nodes,
    Set<String> resourceNames,
    Map<String, Set<String>> activeInstances,
    Set<String> unfencedResources,
    Set<String> resourcesWithoutUnfencing,
    Map<String, Set<String>> parameterReaders,
    List<Problem> problems,
    List<String> hints,
    ReadNames readAttributes,
    PolicyReport policies) {

  /**
   * A node as the scheduler saw it.
   *
   * @param remote whether it is an executor or a guest node, rather than a member
   * @param maintenance whether the node or the whole cluster is in maintenance mode
   * @param blocked whether the limit on repeated fencing has blocked a resource on it
   * @param priority the sum of the priorities of its active resources
   */
  public record ObservedNode(
      String name,
      boolean remote,
      boolean online,
      boolean unclean,
      boolean maintenance,
      boolean blocked,
      int priority) {

    private static ObservedNode of(Node node, Cluster cluster) {
      boolean maintenance = node.maintenance() || cluster.options().maintenanceMode;
      boolean blocked =
          FencingLimit.of(cluster).withheld().stream().anyMatch(each -> each.node() == node);
      return new ObservedNode(
          node.name,
          node.remote,
          node.online(),
          node.unclean(),
          maintenance,
          blocked,
          node.prioritySum());
    }
  }

  /**
   * Extracts the plan from a decision. This may evaluate custom policies, so call it directly after
   * the decision, on the same thread.
   */
  public static TransitionPlan of(Decision decision) {
    Cluster cluster = decision.cluster();
    Map<String, ObservedNode> nodes = new LinkedHashMap<>();
    for (Node node : cluster.nodes) {
      nodes.computeIfAbsent(
          key(node.name), name -> ObservedNode.of(cluster.nodes.named(name), cluster));
    }
    TimeDependence dependence = TimeDependence.of(cluster.policies);
    Dependencies dependencies = Dependencies.of(cluster);
    return new TransitionPlan(
        decision.graph(),
        dependencies,
        cluster.nodes.stream().anyMatch(Node::isExecutor) ? StopOrder.of(cluster) : StopOrder.NONE,
        decision.summary().lines(),
        cluster.options().texts,
        cluster.options().fencingEnabled,
        cluster.unfencingInUse(),
        cluster.noQuorumPolicy(),
        stoppedWithoutQuorum(cluster, dependencies),
        RecurringDates.recheckAt(cluster),
        dependence.exists(),
        cluster.options().placementStrategy != Options.Placement.DEFAULT
            || MoveLimits.exist(cluster)
            || ForcedStops.of(cluster).exist()
            || cluster
                .policies
                .user()
                .filter(
                    user ->
                        user.match(Running.class)
                            || user.match(LastPromotion.class)
                            || user.match(NodeCapacity.class))
                .isPresent(),
        WakeUp.after(decision, dependence),
        AttributeAges.updates(cluster),
        List.copyOf(ConditionAges.of(cluster).details()),
        nodes,
        ActionNames.resourceNames(cluster),
        activeInstances(cluster),
        resourceIds(cluster, each -> cluster.options().fencingEnabled && !each.needsFencing()),
        resourceIds(cluster, each -> cluster.unfencingInUse() && !each.needsUnfencing()),
        parameterReaders(cluster),
        List.copyOf(cluster.problems),
        OperatorHints.of(cluster),
        ReadAttributes.of(cluster),
        PolicyReport.of(cluster));
  }

  private static Set<String> stoppedWithoutQuorum(Cluster cluster, Dependencies dependencies) {
    Set<String> ids = new HashSet<>();
    for (Primitive primitive : cluster.primitives()) {
      if (cluster.noQuorumPolicy(primitive) != cluster.noQuorumPolicy()) {
        ids.add(InstanceIds.stripInstanceNumber(primitive.id));
      }
    }
    if (!ids.isEmpty()) {
      Set<String> unprotected = Set.copyOf(ids);
      dependencies.prerequisites().keySet().stream()
          .filter(id -> unprotected.stream().anyMatch(other -> dependencies.dependsOn(id, other)))
          .forEach(ids::add);
    }
    return ids;
  }

  private static Map<String, Set<String>> activeInstances(Cluster cluster) {
    Map<String, Set<String>> instances = new HashMap<>();
    for (Primitive primitive : cluster.primitives()) {
      for (List<Node> nodes : List.of(primitive.seen.activeOn, primitive.seen.danglingSources)) {
        for (Node node : nodes) {
          instances.computeIfAbsent(node.name, name -> new HashSet<>()).add(primitive.historyId());
        }
      }
    }
    return instances;
  }

  /** Returns whether the scheduler considered an instance active on a node. */
  public boolean isActive(String instance, String node) {
    return activeInstances.getOrDefault(node, Set.of()).contains(instance);
  }

  private static Set<String> resourceIds(Cluster cluster, Predicate<ResourceConfig> filter) {
    Set<String> ids = new HashSet<>();
    for (Primitive primitive : cluster.primitives()) {
      if (filter.test(primitive.config)) {
        ids.add(InstanceIds.stripInstanceNumber(primitive.id));
      }
    }
    return ids;
  }

  /** Returns whether a resource instance may be activated only after lost nodes are fenced. */
  public boolean needsFencing(String instance) {
    return fencingEnabled && !unfencedResources.contains(InstanceIds.stripInstanceNumber(instance));
  }

  private static Map<String, Set<String>> parameterReaders(Cluster cluster) {
    Map<String, Set<String>> readers = new HashMap<>();
    List<Node> executors = cluster.nodes.stream().filter(Node::isExecutor).toList();
    for (Primitive primitive : cluster.primitives()) {
      String id = InstanceIds.stripInstanceNumber(primitive.id);
      for (Node node : executors) {
        if (!ExecutorScope.excludes(cluster, primitive, node)) {
          readers.computeIfAbsent(id, any -> new HashSet<>()).add(key(node.name));
        }
      }
    }
    return readers;
  }

  /** Returns whether an executor may receive the parameters of a resource instance. */
  public boolean mayReceiveParameters(String executor, String instance) {
    String id = InstanceIds.stripInstanceNumber(instance);
    return parameterReaders.getOrDefault(id, Set.of()).contains(key(executor));
  }

  /** Returns the node with the given name, ignoring case, or null if there is none. */
  public @Nullable ObservedNode node(@Nullable String name) {
    return name == null ? null : nodes.get(key(name));
  }

  private static String key(String node) {
    return node.toLowerCase(Locale.ROOT);
  }
}

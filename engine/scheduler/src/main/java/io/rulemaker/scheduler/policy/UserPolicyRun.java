package io.rulemaker.scheduler.policy;

import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Conflict;
import io.rulemaker.rules.IncrementalEvaluator;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.FencingHold;
import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.safety.SplitBrainRisk;
import io.rulemaker.scheduler.config.OptionsReader;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.place.PlacementDependentConstraints;
import io.rulemaker.scheduler.place.UserFacts;
import io.rulemaker.scheduler.request.FenceRequests;
import io.rulemaker.scheduler.status.ConditionAges;
import io.rulemaker.scheduler.status.FencingLimit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs custom policies at two points in a scheduler run: after reading the configuration and after
 * reading the status. Conclusions are sorted by content before they are applied, so the order of
 * rules and facts does not matter.
 */
public final class UserPolicyRun {
  private final Cluster cluster;
  private final Conclusions conclusions;

  private UserPolicyRun(Cluster cluster, Conclusions conclusions) {
    this.cluster = cluster;
    this.conclusions = conclusions;
  }

  private static Conclusions deriveWithAges(
      Cluster cluster, IncrementalEvaluator rules, List<Object> facts) {
    return ConditionAges.of(cluster)
        .derive(cluster.policies.user().orElseThrow(), facts, rules::derive);
  }

  /**
   * Applies the custom policies' quorum, failure and capacity settings before the status is read.
   */
  public static void afterConfiguration(Cluster cluster) {
    if (cluster.policies.user().isEmpty()) {
      return;
    }
    boolean needsStatus = cluster.policies.user().get().needsStatusPass();
    IncrementalEvaluator rules = UserRules.of(cluster).afterConfiguration();
    UserPolicyRun run =
        new UserPolicyRun(
            cluster,
            needsStatus
                ? deriveWithAges(cluster, rules, UserFacts.withPredictedStatus(cluster))
                : rules.derive(UserFacts.ofConfiguration(cluster)));
    run.applyQuorum();
    ResourceDemands demands = new ResourceDemands(cluster, run.conclusions);
    run.safest(FailureLimit.class, cluster::report).forEach(demands::apply);
    run.safest(CapacityDemand.class, cluster::report).forEach(demands::apply);
    run.safest(OnFailDemand.class, cluster::report).forEach(demands::apply);
  }

  /**
   * Runs the custom policies after the status is read. Applies their fencing conclusions and stores
   * the other conclusions for later phases.
   */
  public static void afterStatus(Cluster cluster) {
    RetainedBans.apply(cluster);
    if (cluster.policies.user().isEmpty()) {
      return;
    }
    List<Object> facts = new ArrayList<>(UserFacts.of(cluster));
    // Add the retained bans of disabled files as facts, because some rules derive bans from other
    // bans.
    cluster.userConclusions.each((ban, rule) -> facts.add(ban));
    UserPolicyRun run =
        new UserPolicyRun(
            cluster, deriveWithAges(cluster, UserRules.of(cluster).afterStatus(), facts));
    cluster.userConclusions.addIf(
        run.conclusions,
        (demand, rule) ->
            !PlacementDependentConstraints.appliesDuringAssignment(
                cluster, run.conclusions, demand, rule));
    run.each(FencingHold.class, run::applyFencingHold);
    run.applyFencing();
  }

  private <T> void each(Class<T> type, Consumer<T> apply) {
    conclusions.of(type).stream().sorted(Comparator.comparing(Object::toString)).forEach(apply);
  }

  /**
   * Returns the safest conclusion of a type for each setting.
   *
   * @throws PolicyFailure if a returned conclusion can cause split brain, but its rule lacks the
   *     {@code EndangersData} annotation
   */
  private <T> List<T> safest(Class<T> type, Consumer<Conflict> conflicts) {
    List<T> winners = Conflict.resolve(conclusions.of(type), conclusions::derivationOf, conflicts);
    UserPolicies user = cluster.policies.user().orElseThrow();
    for (T each : winners) {
      SplitBrainRisk.of(each)
          .ifPresent(risk -> user.requireEndangersData(conclusions.derivationOf(each), risk));
    }
    return winners;
  }

  private void applyQuorum() {
    List<Conflict> conflicts = new ArrayList<>();
    for (QuorumDemand demand : safest(QuorumDemand.class, conflicts::add)) {
      // If policies conflict and fencing is disabled, use "stop". No other value prevents both
      // partitions from running the same resources.
      boolean onlyStopIsSafe = !conflicts.isEmpty() && !cluster.options().fencingEnabled;
      String policy = onlyStopIsSafe ? "stop" : demand.policy().toLowerCase(Locale.ROOT);
      OptionsReader.applyQuorumPolicy(cluster, policy, false);
      for (Conflict each : conflicts) {
        cluster.report(
            each.saferValue().equals(policy)
                ? each
                : each.withOutcome("stop, because neither prevents split brain without fencing"));
      }
    }
  }

  private void applyFencingHold(FencingHold hold) {
    Node node = cluster.nodes.named(hold.node());
    if (node == null) {
      unknown(hold, "node", hold.node());
    } else {
      cluster.fencingHeld.add(node);
    }
  }

  /**
   * Requests the fencing that policies demand, unless at least half of the online nodes would be
   * fenced. Fencing a single node is always allowed. Without this limit, a rule with a missing
   * condition could reset the whole cluster.
   */
  private void applyFencing() {
    Set<String> up =
        cluster.nodes.stream()
            .filter(node -> !node.remote && node.isOnlineAndClean())
            .map(node -> node.name)
            .collect(Collectors.toCollection(TreeSet::new));
    Set<String> requested = new TreeSet<>(up);
    requested.retainAll(
        conclusions.of(FencingDemand.class).stream()
            .map(demand -> cluster.nodes.named(demand.node()))
            .filter(Objects::nonNull)
            .map(node -> node.name)
            .toList());
    int limit = Math.max(1, (up.size() - 1) / 2);
    if (requested.size() <= limit) {
      each(FencingDemand.class, this::applyFencing);
      return;
    }
    Object first = conclusions.of(FencingDemand.class).get(0);
    cluster.error(
        Code.IGNORED_CONCLUSION,
        null,
        ("%s requests fencing of %s, but policies may fence at most %s of %s nodes at once;"
                + " the request is ignored")
            .formatted(conclusions.derivationOf(first), requested, limit, up.size()),
        "restrict the rule to specific nodes, or fence the nodes manually");
  }

  private void applyFencing(FencingDemand demand) {
    Node node = cluster.nodes.named(demand.node());
    if (node == null) {
      unknown(demand, "node", demand.node());
    } else if (FencingLimit.of(cluster).withholdsDemand(node)) {
      cluster.warn(
          Code.IGNORED_CONCLUSION,
          null,
          "%s still requests fencing of %s after repeated fencing, so the node stays up for now"
              .formatted(conclusions.derivationOf(demand), node.name),
          "remove the condition that the rule matches, or put the node in standby");
    } else if (!node.isKnownDown()) {
      boolean healthy = node.isOnlineAndClean();
      FenceRequests.request(cluster, node, demand.reason(), false);
      if (healthy && node.unclean() && cluster.options().isRulemakerCluster()) {
        FenceRequests.operation(cluster, node, null, true, null, false)
            .meta
            .put(FencingLimit.DEMANDED, "true");
      }
      reportHolds(demand, node);
      if (!cluster.options().fencingEnabled || !cluster.fencingAvailable()) {
        cluster.warn(
            Code.IGNORED_CONCLUSION,
            null,
            conclusions.derivationOf(demand)
                + " requests fencing of "
                + node.name
                + ", but fencing is unavailable; the node stays up, and no resources can start on it",
            "configure a fence device, and set stonith-enabled=true");
      }
    }
  }

  /**
   * Reports a conflict for each {@link FencingHold} on a node that another rule wants fenced. The
   * hold takes precedence, because fencing cannot be undone.
   */
  private void reportHolds(FencingDemand demand, Node node) {
    for (FencingHold hold : conclusions.of(FencingHold.class)) {
      if (cluster.nodes.named(hold.node()) == node) {
        cluster.report(
            new Conflict(
                "node " + node.name,
                conclusions.derivationOf(hold),
                "hold",
                conclusions.derivationOf(demand),
                "fence"));
      }
    }
  }

  private void unknown(Object conclusion, String kind, String name) {
    cluster.reportUnknownName(
        Code.IGNORED_CONCLUSION, String.valueOf(conclusions.derivationOf(conclusion)), kind, name);
  }
}

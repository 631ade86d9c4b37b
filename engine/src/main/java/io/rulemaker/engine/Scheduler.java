package io.rulemaker.engine;

import io.rulemaker.engine.act.RemoteConnections;
import io.rulemaker.engine.act.ResourceActions;
import io.rulemaker.engine.config.ConfigurationReader;
import io.rulemaker.engine.fence.FencingActions;
import io.rulemaker.engine.graph.GraphBuilder;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.PlacementRecorder;
import io.rulemaker.engine.order.ImplicitOrderings;
import io.rulemaker.engine.order.OrderingFixpoint;
import io.rulemaker.engine.order.PlanFinalizer;
import io.rulemaker.engine.place.Assignment;
import io.rulemaker.engine.place.Constraints;
import io.rulemaker.engine.place.NodeCriteria;
import io.rulemaker.engine.place.ScoreListener;
import io.rulemaker.engine.policy.UserPolicyRun;
import io.rulemaker.engine.policy.UserRules;
import io.rulemaker.engine.report.TransitionSummary;
import io.rulemaker.engine.status.ConfigurationChanges;
import io.rulemaker.engine.status.StatusReader;
import io.rulemaker.engine.transition.TransitionGraph.Synapse;
import io.rulemaker.rules.PolicySet;
import java.util.function.Consumer;

/**
 * A pure function from a cluster snapshot to a decision: no clock, no I/O, no randomness. The
 * phases are observe → place → act → fence → order → graph, as listed in chapter 03 §2 of the
 * specification.
 */
public final class Scheduler {
  private final PolicySet policies;

  public Scheduler(PolicySet policies) {
    this.policies = policies;
  }

  /** Reads the configuration and status without making any decisions. */
  public Cluster observe(ClusterSnapshot snapshot) {
    return observe(snapshot, PlacementRecorder.NONE);
  }

  /**
   * Like {@link #observe(ClusterSnapshot)}, but with a recorder for placement reasons, the first of
   * which arise while failures are read.
   */
  public Cluster observe(ClusterSnapshot snapshot, PlacementRecorder recorder) {
    Cluster cluster = newCluster(snapshot, recorder);
    observe(cluster);
    return cluster;
  }

  /** Returns the user rules, which the caller reuses across decisions. */
  UserRules userRules() {
    return new UserRules(policies);
  }

  /** Creates the empty working set for a decision. */
  Cluster newCluster(ClusterSnapshot snapshot, PlacementRecorder recorder) {
    return new Cluster(snapshot.cib(), snapshot.now(), policies, recorder);
  }

  /** Fills a working set from configuration and status. */
  void observe(Cluster cluster) {
    ChangedRuleGuard.run(
        cluster,
        () -> {
          read(cluster);
          return cluster;
        });
  }

  private static void read(Cluster cluster) {
    ConfigurationReader.read(cluster);
    UserPolicyRun.afterConfiguration(cluster);
    StatusReader.read(cluster);
    UserPolicyRun.afterStatus(cluster);
  }

  /** Computes a decision only to test whether it succeeds. Exceptions are propagated unchanged. */
  void attempt(ClusterSnapshot snapshot) {
    Cluster cluster = newCluster(snapshot, PlacementRecorder.NONE);
    read(cluster);
    plan(cluster, ScoreListener.NONE);
    GraphBuilder.build(cluster);
  }

  /** Computes the decision for a snapshot. */
  public Decision schedule(ClusterSnapshot snapshot) {
    return decide(observe(snapshot), ScoreListener.NONE);
  }

  /** Computes the decision for an observed cluster. The cluster cannot be reused afterwards. */
  public Decision decide(Cluster cluster, ScoreListener scores) {
    return ChangedRuleGuard.run(
        cluster,
        () -> {
          TransitionSummary summary = plan(cluster, scores);
          return new Decision(cluster, GraphBuilder.build(cluster), summary);
        });
  }

  /**
   * Computes the decision for an observed cluster, streaming the transition graph because it may
   * not fit in memory.
   *
   * @param synapses receives the synapses one at a time, in order; the graph of the returned
   *     decision has none
   */
  public Decision decide(Cluster cluster, ScoreListener scores, Consumer<Synapse> synapses) {
    return ChangedRuleGuard.run(
        cluster,
        () -> {
          TransitionSummary summary = plan(cluster, scores);
          return new Decision(cluster, GraphBuilder.build(cluster, synapses), summary);
        });
  }

  private TransitionSummary plan(Cluster cluster, ScoreListener scores) {
    Constraints.read(cluster);
    NodeCriteria.apply(cluster);
    ImplicitOrderings.add(cluster);
    ConfigurationChanges.check(cluster);
    Assignment.assignAll(cluster, scores);
    ConfigurationChanges.checkDeferred(cluster);
    ResourceActions.create(cluster);
    RemoteConnections.order(cluster);
    FencingActions.schedule(cluster);
    OrderingFixpoint.apply(cluster);
    PlanFinalizer.apply(cluster);
    return TransitionSummary.of(cluster);
  }
}

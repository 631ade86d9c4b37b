package io.rulemaker.scheduler;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.act.RemoteConnections;
import io.rulemaker.scheduler.act.ResourceActions;
import io.rulemaker.scheduler.config.ConfigurationReader;
import io.rulemaker.scheduler.config.ExecutorNodes;
import io.rulemaker.scheduler.fence.FencingActions;
import io.rulemaker.scheduler.graph.GraphBuilder;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.order.ImplicitOrderings;
import io.rulemaker.scheduler.order.OrderingFixpoint;
import io.rulemaker.scheduler.order.PlanFinalizer;
import io.rulemaker.scheduler.place.Assignment;
import io.rulemaker.scheduler.place.Constraints;
import io.rulemaker.scheduler.place.HolderBans;
import io.rulemaker.scheduler.place.MoveLimits;
import io.rulemaker.scheduler.place.NodeCriteria;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.place.UserFacts;
import io.rulemaker.scheduler.policy.UserPolicyRun;
import io.rulemaker.scheduler.policy.UserRules;
import io.rulemaker.scheduler.status.ConfigurationChanges;
import io.rulemaker.scheduler.status.StatusReader;
import io.rulemaker.scheduler.summary.TransitionSummary;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A pure function from a cluster snapshot to a decision: no clock, no I/O, no randomness. The
 * phases are observe → place → act → fence → order → graph, as listed in chapter 03 §2 of the
 * specification.
 */
public final class Scheduler {
  private final PolicySet policies;
  private final boolean sanitizedInput;

  public Scheduler(PolicySet policies) {
    this(policies, false);
  }

  private Scheduler(PolicySet policies, boolean sanitizedInput) {
    this.policies = policies;
    this.sanitizedInput = sanitizedInput;
  }

  /**
   * Returns a scheduler that ignores changes to private parameters, as {@code crm_simulate} does,
   * because passwords may have been masked in its input (AC-27, F-30). Do not use it to control a
   * cluster.
   */
  public Scheduler forSanitizedInput() {
    return new Scheduler(policies, true);
  }

  /** Reads the configuration and status without making any decisions. */
  public Cluster observe(ClusterSnapshot snapshot) {
    return observe(snapshot, PlacementRecorder.NONE);
  }

  /**
   * Like {@link #observe(ClusterSnapshot)}, but records placement reasons. The recorder is needed
   * in this phase because failures in the status can ban a resource from nodes.
   */
  public Cluster observe(ClusterSnapshot snapshot, PlacementRecorder recorder) {
    return observe(newCluster(snapshot, recorder));
  }

  /** Creates custom rule evaluators that the caller can reuse across decisions. */
  UserRules userRules() {
    return new UserRules(policies);
  }

  /** Creates the empty working set for a decision. */
  Cluster newCluster(ClusterSnapshot snapshot, PlacementRecorder recorder) {
    PolicySet informed =
        policies.withClusterFacts(
            () -> UserFacts.forOverrides(snapshot.cib(), snapshot.now(), policies));
    return new Cluster(snapshot.cib(), snapshot.now(), informed, recorder, sanitizedInput);
  }

  /** Reads only the configuration, without applying the conclusions of custom policies. */
  public Cluster readConfiguration(ClusterSnapshot snapshot) {
    Cluster cluster = newCluster(snapshot, PlacementRecorder.NONE);
    ConfigurationReader.read(cluster);
    return cluster;
  }

  /** Reads the configuration and status into an empty working set, and returns it. */
  Cluster observe(Cluster cluster) {
    return ChangedRuleGuard.run(cluster, () -> read(cluster));
  }

  private static Cluster read(Cluster cluster) {
    ConfigurationReader.read(cluster);
    UserPolicyRun.afterConfiguration(cluster);
    StatusReader.read(cluster);
    UserPolicyRun.afterStatus(cluster);
    return cluster;
  }

  /** Computes a decision only to test whether it succeeds. Exceptions are propagated unchanged. */
  void attempt(ClusterSnapshot snapshot) {
    plan(
        read(newCluster(snapshot, PlacementRecorder.NONE)),
        ScoreListener.NONE,
        GraphBuilder::build);
  }

  public Decision schedule(ClusterSnapshot snapshot) {
    return decide(observe(snapshot), ScoreListener.NONE);
  }

  /** Computes the decision for an observed cluster. The cluster cannot be reused afterwards. */
  public Decision decide(Cluster cluster, ScoreListener scores) {
    return ChangedRuleGuard.run(cluster, () -> plan(cluster, scores, GraphBuilder::build));
  }

  /**
   * Computes the decision for an observed cluster, streaming the transition graph because it may
   * not fit in memory.
   *
   * @param synapses receives the synapses one at a time, in order; they are omitted from the
   *     returned decision
   */
  public Decision decide(Cluster cluster, ScoreListener scores, Consumer<Synapse> synapses) {
    return ChangedRuleGuard.run(
        cluster, () -> plan(cluster, scores, planned -> GraphBuilder.build(planned, synapses)));
  }

  /** Assigns the resources of a new working set with the same input, to see what would move. */
  private static Cluster trial(Cluster original, Consumer<Cluster> preparation) {
    Cluster copy = new Cluster(original.cib, original.now, original.policies);
    copy.part(UserRules.class, c -> UserRules.of(original));
    preparation.accept(read(copy));
    place(copy, ScoreListener.NONE);
    return copy;
  }

  private static ConfigurationChanges place(Cluster cluster, ScoreListener scores) {
    ExecutorNodes.hideConnections(cluster);
    Constraints.read(cluster);
    NodeCriteria.apply(cluster);
    ImplicitOrderings.add(cluster);
    HolderBans.protectPrerequisites(cluster);
    ConfigurationChanges changes = ConfigurationChanges.check(cluster);
    Assignment.assignAll(cluster, scores);
    return changes;
  }

  private static Decision plan(
      Cluster cluster, ScoreListener scores, Function<Cluster, TransitionGraph> graphBuilder) {
    MoveLimits.apply(cluster, preparation -> trial(cluster, preparation), Scheduler::planActions);
    ConfigurationChanges changes = place(cluster, scores);
    changes.checkDeferred();
    planActions(cluster);
    PlanFinalizer.apply(cluster);
    return new Decision(cluster, graphBuilder.apply(cluster), TransitionSummary.of(cluster));
  }

  private static void planActions(Cluster cluster) {
    ResourceActions.create(cluster);
    RemoteConnections.order(cluster);
    FencingActions.schedule(cluster);
    OrderingFixpoint.apply(cluster);
  }
}

package io.rulemaker.scheduler;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.place.ScoreListener;
import io.rulemaker.scheduler.policy.UserRules;
import io.rulemaker.scheduler.status.RecordedHistories;
import java.util.Map;

/**
 * Computes successive decisions for one cluster as it changes. Each result equals that of {@link
 * Scheduler#schedule}, but unchanged parts of the CIB are not parsed again.
 *
 * <p>Between decisions, the CIB may be modified in place or replaced by one that shares parts with
 * it. Not thread-safe.
 */
public final class SchedulerSession {
  private final Scheduler scheduler;
  private final RecordedHistories histories = new RecordedHistories();
  private final UserRules rules;
  private final Map<String, Integer> omittedLoad;

  public SchedulerSession(Scheduler scheduler) {
    this(scheduler, Map.of());
  }

  /**
   * Creates a session for an excerpt of a cluster.
   *
   * @param omittedLoad how many omitted resources count as assigned to each node, by node name,
   *     when a tie between nodes is broken (PL-39)
   */
  public SchedulerSession(Scheduler scheduler, Map<String, Integer> omittedLoad) {
    this.omittedLoad = Map.copyOf(omittedLoad);
    this.scheduler = scheduler;
    this.rules = scheduler.userRules();
  }

  public Decision decide(ClusterSnapshot snapshot) {
    return decide(observe(snapshot, PlacementRecorder.NONE), ScoreListener.NONE);
  }

  /**
   * Computes the decision for a cluster that was observed in this session. The cluster cannot be
   * reused afterwards.
   */
  public Decision decide(Cluster cluster, ScoreListener scores) {
    cluster.nodes.forEach(node -> node.adjustAssignedCount(omittedLoad.getOrDefault(node.name, 0)));
    return scheduler.decide(cluster, scores);
  }

  /**
   * Reads a snapshot like {@link Scheduler#observe(ClusterSnapshot, PlacementRecorder)}, but reuses
   * this session's cached histories and rules.
   */
  public Cluster observe(ClusterSnapshot snapshot, PlacementRecorder recorder) {
    Cluster cluster = scheduler.newCluster(snapshot, recorder);
    histories.begin();
    cluster.part(RecordedHistories.class, c -> histories);
    cluster.part(UserRules.class, c -> rules);
    return scheduler.observe(cluster);
  }
}

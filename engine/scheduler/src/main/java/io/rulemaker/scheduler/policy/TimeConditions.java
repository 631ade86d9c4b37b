package io.rulemaker.scheduler.policy;

import io.rulemaker.rules.IncrementalEvaluator;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.place.ClockFacts;
import java.util.List;
import java.util.Set;

/**
 * Predicts how the conclusions of custom policies will change over time after a decision. Valid
 * only until the scheduler session begins its next decision.
 */
public final class TimeConditions {
  private final Cluster cluster;
  private final List<IncrementalEvaluator> evaluators;

  public TimeConditions(Cluster cluster) {
    this.cluster = cluster;
    UserRules rules = UserRules.of(cluster);
    this.evaluators = List.of(rules.afterConfiguration(), rules.afterStatus());
  }

  /**
   * Returns when a time window, a temporal operator or an effective date can next change a
   * conclusion, in epoch seconds. Returns a time in the distant future if no timer is pending.
   */
  public long nextTimer() {
    long timeMs =
        evaluators.stream().mapToLong(IncrementalEvaluator::nextTimerMs).min().orElseThrow();
    return Math.max(cluster.now + 1, -Math.floorDiv(-timeMs, 1000));
  }

  /** Returns the conclusions at a time in epoch seconds, which must precede {@link #nextTimer}. */
  public List<Set<Object>> conclusionsAt(long time) {
    return evaluators.stream()
        .map(rules -> rules.preview(fact -> ClockFacts.at(fact, cluster, time)))
        .toList();
  }
}

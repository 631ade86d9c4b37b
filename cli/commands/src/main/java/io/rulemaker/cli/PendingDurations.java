package io.rulemaker.cli;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.fact.ConditionAge;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.status.ConditionAges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Shows how long the timed conditions have held, and how long the rules that wait for them still
 * wait. A rule can compute its duration in any way, so this repeats the decision at later times.
 */
@NullMarked
final class PendingDurations {
  private static final long HORIZON_SECONDS = Duration.ofDays(400).toSeconds();

  private final Element cib;
  private final long now;
  private final SchedulerSession session;

  /** The number of conclusions of each rule, by the seconds from now. */
  private final Map<Long, Map<Derivation, Integer>> counts = new HashMap<>();

  private PendingDurations(Cluster cluster) {
    this.cib = ConditionAges.of(cluster).recordedIn(cluster.cib);
    this.now = cluster.now;
    this.session = new SchedulerSession(new Scheduler(cluster.policies));
  }

  /** Returns one line for each condition that holds, and one for each rule that waits. */
  static List<String> of(Cluster decided, UserPolicies policies) {
    List<String> lines = new ArrayList<>();
    for (ConditionAge age : ConditionAges.of(decided).facts()) {
      String subject = age.subject().isEmpty() ? "" : " of " + age.subject();
      lines.add("'%s'%s has held for %d s".formatted(age.name(), subject, age.seconds()));
    }
    if (!lines.isEmpty()) {
      PendingDurations pending = new PendingDurations(decided);
      for (Derivation rule : policies.rulesMatching(ConditionAge.class)) {
        pending
            .remainingSeconds(rule)
            .ifPresent(
                seconds -> lines.add("%d s remain until %s concludes".formatted(seconds, rule)));
      }
    }
    return lines;
  }

  private OptionalLong remainingSeconds(Derivation rule) {
    long early = 0;
    long late = 60;
    while (!concludesMore(rule, late)) {
      if (late > HORIZON_SECONDS) {
        return OptionalLong.empty();
      }
      early = late;
      late *= 4;
    }
    while (late - early > 1) {
      long middle = (early + late) / 2;
      if (concludesMore(rule, middle)) {
        late = middle;
      } else {
        early = middle;
      }
    }
    return OptionalLong.of(late);
  }

  private boolean concludesMore(Derivation rule, long seconds) {
    return countsAfter(seconds).getOrDefault(rule, 0) > countsAfter(0).getOrDefault(rule, 0);
  }

  private Map<Derivation, Integer> countsAfter(long seconds) {
    return counts.computeIfAbsent(
        seconds,
        key -> {
          Map<Derivation, Integer> byRule = new HashMap<>();
          session
              .decide(new ClusterSnapshot(cib, now + seconds))
              .cluster()
              .userConclusions
              .each((conclusion, rule) -> byRule.merge(rule, 1, Integer::sum));
          return byRule;
        });
  }
}

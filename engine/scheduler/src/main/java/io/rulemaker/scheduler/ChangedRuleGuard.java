package io.rulemaker.scheduler;

import io.rulemaker.rules.BuiltInChange;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;
import java.util.function.Supplier;

/**
 * Identifies the overridden built-in rule that caused a scheduler phase to fail. The phases rely on
 * the conclusions of the built-in rules, but a rule that an operator changed may produce invalid
 * conclusions or none.
 */
final class ChangedRuleGuard {
  private ChangedRuleGuard() {}

  /**
   * Runs the given scheduler phases and returns their result.
   *
   * @throws PolicyFailure if a phase fails because of a changed rule
   */
  static <T> T run(Cluster cluster, Supplier<T> steps) {
    try {
      return steps.get();
    } catch (PolicyFailure e) {
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      ClusterSnapshot snapshot = new ClusterSnapshot(cluster.cib, cluster.now);
      BuiltInChange culprit =
          cluster
              .policies
              .findFailingOverride(policies -> canSchedule(policies, snapshot))
              .orElse(null);
      if (culprit == null) {
        throw e; // No changed rule is at fault, so this is a bug in Rulemaker.
      }
      throw new PolicyFailure(
          culprit.file(),
          culprit.rule().line(),
          culprit.rule().name(),
          culprit.rule().enabled()
              ? " produces conclusions that the scheduler cannot use; compare it with"
                  + " the built-in rules (see 'rulemaker policy rules')"
              : " is required for scheduling but is disabled; enable it or write a"
                  + " replacement",
          e);
    }
  }

  private static boolean canSchedule(PolicySet policies, ClusterSnapshot snapshot) {
    try {
      new Scheduler(policies).attempt(snapshot);
      return true;
    } catch (RuntimeException | StackOverflowError e) {
      return false;
    }
  }
}

package io.rulemaker.scheduler.policy;

import io.rulemaker.rules.IncrementalEvaluator;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;

/**
 * Holds the evaluators that run custom rules after the configuration is read and after the status
 * is read. An instance can be reused for the next scheduler run with the same policies, so that
 * only changed facts are matched again.
 */
public final class UserRules {
  private final PolicySet policies;
  private IncrementalEvaluator afterConfiguration;
  private IncrementalEvaluator afterStatus;

  public UserRules(PolicySet policies) {
    this.policies = policies;
  }

  /** Returns the evaluators that a scheduler run uses. */
  public static UserRules of(Cluster cluster) {
    return cluster.part(UserRules.class, c -> new UserRules(c.policies));
  }

  IncrementalEvaluator afterConfiguration() {
    if (afterConfiguration == null) {
      afterConfiguration = policies.newUserEvaluator();
    }
    return afterConfiguration;
  }

  IncrementalEvaluator afterStatus() {
    if (afterStatus == null) {
      afterStatus = policies.newUserEvaluator();
    }
    return afterStatus;
  }
}

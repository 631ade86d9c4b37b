package io.rulemaker.scheduler.policy;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.StandingPolicies;
import io.rulemaker.scheduler.model.Cluster;

/**
 * The user rules for the two points at which they run during scheduling. An instance can be reused
 * for the next scheduler run with the same policies, so that only changed facts are matched again.
 */
public final class UserRules {
  private final PolicySet policies;
  private StandingPolicies afterConfiguration;
  private StandingPolicies afterStatus;

  /** Creates an instance whose rules have not run yet. */
  public UserRules(PolicySet policies) {
    this.policies = policies;
  }

  static UserRules of(Cluster cluster) {
    return cluster.part(UserRules.class, c -> new UserRules(c.policies));
  }

  StandingPolicies afterConfiguration() {
    if (afterConfiguration == null) {
      afterConfiguration = policies.standingUser();
    }
    return afterConfiguration;
  }

  StandingPolicies afterStatus() {
    if (afterStatus == null) {
      afterStatus = policies.standingUser();
    }
    return afterStatus;
  }
}

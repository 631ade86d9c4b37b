package io.rulemaker.admin.change;

import io.rulemaker.admin.analysis.Analysis;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.guard.OscillationDetector;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Reply;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.Optional;

/**
 * Predicts whether a configuration change would make the leader disable a policy file. The result
 * is an error message, or null if no file would be disabled. If the change does not edit the
 * policies and they already fail without it, the result is also null. A new policy that does not
 * compile causes an {@link AdminException}.
 *
 * @param changed the CIB after the change, upgraded to the newest schema
 */
record PolicyValidator(Reply.State state, Element changed) implements Analysis<String> {

  @Override
  public String run() {

    if (!ConfiguredPolicies.of(changed).equals(ConfiguredPolicies.of(state.cib()))) {
      return failure(EffectivePolicies.after(state, changed), changed)
          .map(Throwable::getMessage)
          .orElse(null);
    }
    PolicySet active;
    try {
      active = EffectivePolicies.of(state.policies());
    } catch (AdminException e) {
      return null; // This client cannot compile the policies, but the member can.
    }
    return failure(active, changed)
        .filter(failure -> failure(active, Cibs.upgraded(state.cib())).isEmpty())
        .map(each -> "the change would disable policy " + each.file() + ": " + each.getMessage())
        .orElse(null);
  }

  private static Optional<PolicyFailure> failure(PolicySet policies, Element cib) {
    if (policies.user().isEmpty()) {
      return Optional.empty();
    }
    ClusterSnapshot snapshot = new ClusterSnapshot(cib.copy(), Cibs.nowSeconds());
    try {
      new OscillationDetector(policies).check(snapshot, new Scheduler(policies).schedule(snapshot));
      return Optional.empty();
    } catch (PolicyFailure e) {
      return Optional.of(e);
    }
  }
}

package io.rulemaker.admin.analysis;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.configuration.Access;
import io.rulemaker.membership.configuration.CibValidator;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;

/**
 * Validates and schedules a proposed configuration with the built-in policies before it is sent to
 * the leader. The trial runs with time and memory limits, so that a configuration that is too
 * expensive to process never reaches the other members. The result is the reply that rejects the
 * change, or null if the change may proceed.
 *
 * @param cib the current CIB
 * @param requester the user whose ACLs apply; null if none do
 */
public record TrialDecision(Element cib, Element configuration, Command.OnBehalfOf requester)
    implements Analysis<Reply> {

  /**
   * Returns whether the change affects anything besides the policies. A change to the policies
   * alone skips the trial, so that a failing policy can always be removed.
   */
  public boolean isNeeded() {
    Element current = cib.child("configuration");
    return current == null
        || !ConfiguredPolicies.isPlain(configuration)
        || !ConfiguredPolicies.without(current)
            .contentEquals(ConfiguredPolicies.without(configuration));
  }

  @Override
  public Reply run() {
    long now = Cibs.nowSeconds();
    Element proposed;
    try {
      proposed =
          Cibs.with(
              cib,
              requester == null
                  ? configuration
                  : new Access(requester, cib, now * 1000).authorize(configuration));
    } catch (Access.CommandDeniedException e) {
      return e.reply();
    }
    CibValidator.problem(proposed); // Run only to test its cost; the leader reports errors.
    try {
      new Scheduler(PolicySet.builtIn())
          .schedule(new ClusterSnapshot(Cibs.upgraded(proposed), now));
    } catch (RuntimeException | StackOverflowError e) {
      return null; // Accept the change: a scheduler bug must not block a configuration fix.
    }
    return null;
  }
}

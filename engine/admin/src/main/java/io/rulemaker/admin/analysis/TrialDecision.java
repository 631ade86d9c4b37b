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
 * Validates and schedules a proposed configuration with the built-in policies, before the leader
 * sees it. Run with limits on time and memory, it proves that every member can afford to read the
 * configuration. The result is the rejection of the change, or null if it may proceed.
 *
 * @param cib the current CIB
 * @param requester the user whose ACLs apply; null if none do
 */
public record TrialDecision(Element cib, Element configuration, Command.OnBehalfOf requester)
    implements Analysis<Reply> {

  /**
   * Returns whether a trial is necessary. It is not if only the policies change, so that a failing
   * policy can always be removed.
   */
  public boolean isNeeded() {
    Element current = cib.child("configuration");
    return current == null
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
    CibValidator.problem(proposed); // Only the cost matters here; the leader reports the problem.
    try {
      new Scheduler(PolicySet.builtIn())
          .schedule(new ClusterSnapshot(Cibs.upgraded(proposed), now));
    } catch (RuntimeException | StackOverflowError e) {
      return null; // The trial ended within the limits, and a scheduler bug must not block repairs.
    }
    return null;
  }
}

package io.rulemaker.scheduler.policy;

import io.rulemaker.rules.Conflict;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import java.util.Map;

/**
 * The effects of the custom policies on one decision, which the leader stores in the CIB.
 *
 * @param bans the bans by policy file, in the format of {@link RetainedBans}
 * @param conflicts the conflicting conclusions, one line each
 * @param unsafeRules the rules that are annotated with {@code EndangersData}, one line each
 */
public record PolicyReport(
    Map<String, String> bans, List<String> conflicts, List<String> unsafeRules) {
  /** The maximum number of conflicts in a report. */
  private static final int MAX_CONFLICTS = 10;

  public static final PolicyReport NONE = new PolicyReport(Map.of(), List.of(), List.of());

  public PolicyReport {
    bans = Map.copyOf(bans);
    conflicts = conflicts.stream().limit(MAX_CONFLICTS).map(PolicyRecord::oneLine).toList();
    unsafeRules = unsafeRules.stream().map(PolicyRecord::oneLine).toList();
  }

  /** Creates the report for the working set of a completed decision. */
  public static PolicyReport of(Cluster cluster) {
    UserPolicies user = cluster.policies.user().orElse(null);
    return user == null
        ? NONE
        : new PolicyReport(
            RetainedBans.of(cluster, user),
            cluster.conflicts().stream().map(Conflict::toString).toList(),
            user.unsafeRules());
  }

  PolicyReport withBans(Map<String, String> replaced) {
    return new PolicyReport(replaced, conflicts, unsafeRules);
  }
}

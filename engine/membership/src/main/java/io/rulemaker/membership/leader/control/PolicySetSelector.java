package io.rulemaker.membership.leader.control;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.PolicyRecord;
import io.rulemaker.controller.PolicyRecord.SetAside;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.MemberContext;
import java.util.Collection;
import java.util.Objects;

/**
 * Chooses the user policy set for a leader's decisions: the newest set that has not caused a
 * decision to fail. A failed set is retried with exponential backoff, because the cause may have
 * been an attribute value, a slow machine or a power failure rather than the policies.
 */
public final class PolicySetSelector {
  /** The backoff after the first failure of a policy set, in ms. */
  public static final long BACKOFF_MS = 10 * 60_000;

  /**
   * The backoff if the leader crashed during a decision, in ms. It is long because a retry could
   * crash another node.
   */
  static final long CRASH_BACKOFF_MS = 24 * 60 * 60_000;

  private static final int MAX_BACKOFF_DOUBLINGS = 10;

  /**
   * Once a policy set has failed more than this many times, a cleanup no longer ends its backoff.
   */
  private static final int MAX_MANUAL_RETRIES = 3;

  private final LocalNode self;
  private final LocalPolicies localPolicies;
  private PolicyRecord known;

  /**
   * Creates a selector from the policy record in a CIB. {@code alive} lists the service instances
   * known to be running.
   */
  public PolicySetSelector(MemberContext member, Element cib, Collection<String> alive) {
    this.self = member.self();
    this.localPolicies = member.localPolicies();
    this.known = PolicyRecord.of(cib);
    if (known.tried() != null && !alive.contains(known.triedBy())) {
      quarantine(
          known.tried(), CRASH_BACKOFF_MS, "the leader was lost while it evaluated these policies");
    }
  }

  /** Returns the policy record, for replication. */
  public PolicyRecord known() {
    return known;
  }

  /** Returns the policy set for the next decision, or null to use only the built-in policies. */
  String next() {
    for (String policies : localPolicies.loaded().sets()) {
      SetAside failure = known.setAside(policies);
      if (policies.isEmpty()) {
        return null; // The operator removed all policies.
      }
      if (failure == null || failure.untilMs() <= self.wallMs()) {
        return policies;
      }
    }
    return null;
  }

  /** Records why a member cannot use the configured policies. A null problem clears the entry. */
  public void usableBy(String node, String problem) {
    known = known.usableBy(node, problem);
  }

  /**
   * Records this node's own policy problem, and drops the problems of nodes that are no longer
   * followers.
   */
  public void refreshProblems(Collection<String> followers) {
    usableBy(self.name(), localPolicies.loaded().problem());
    for (String node : known.unusableBy().keySet()) {
      if (!followers.contains(node)) {
        known = known.usableBy(node, null);
      }
    }
  }

  void recordDecisionStart(String policies) {
    if (policies != null && !policies.equals(known.good())) {
      known = known.trying(policies, self.instance());
    }
  }

  /**
   * Records the policy set of a slow decision, so that the next leader disables the set if this
   * service crashes.
   */
  void recordSlowDecision(String policies) {
    if (policies != null) {
      known = known.trying(policies, self.instance());
    }
  }

  void recordDecisionSuccess(String policies) {
    known = known.decided(policies);
    if (Objects.equals(newestSet(), policies == null ? "" : policies)) {
      known = known.withFailuresCleared(policies);
    }
  }

  /**
   * Ends the backoff of the newest policy set after an operator's cleanup. Has no effect on a set
   * that has failed repeatedly, because a script that runs cleanups continuously would otherwise
   * prevent all decisions.
   */
  public void retryNewest() {
    SetAside last = known.setAside(newestSet());
    if (last != null && last.times() <= MAX_MANUAL_RETRIES) {
      known = known.failed(new SetAside(last.policies(), last.times(), self.wallMs(), last.why()));
    }
  }

  private String newestSet() {
    return localPolicies.loaded().sets().stream().findFirst().orElse(null);
  }

  /** Records that a decision failed. Returns true if the operator must be notified. */
  boolean failed(String policies, String reason) {
    if (policies != null) {
      quarantine(policies, BACKOFF_MS, reason);
      return true;
    }
    String before = known.undecided();
    known = known.undecided(reason);
    return !known.undecided().equals(before);
  }

  private void quarantine(String policies, long backoffMs, String reason) {
    SetAside before = known.setAside(policies);
    int times = before == null ? 0 : before.times();
    long untilMs = self.wallMs() + (backoffMs << Math.min(times, MAX_BACKOFF_DOUBLINGS));
    known = known.failed(new SetAside(policies, times + 1, untilMs, reason));
  }
}

package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage.CheckPolicies;
import io.rulemaker.membership.MemberMessage.CheckPoliciesResponse;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.lease.Followers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks that all members can use new policies before they are committed. A member running a
 * different version may lack a fact or function, and would apply different rules as leader. The
 * leader checks the policies itself first and queries the others only if that succeeds.
 */
public final class PolicyAgreement {
  /** The timeout for a member's response, in ms. */
  static final long TIMEOUT_MS = 10_000;

  private final LocalNode self;
  private final Outbox out;
  private final LocalPolicies localPolicies;
  private final long term;
  private final Followers followers;
  private final Map<Long, PendingCheck> open = new TreeMap<>();
  private long numbers;

  private record PendingCheck(
      CheckPolicies message, Set<String> awaited, long sinceMs, Consumer<String> callback) {}

  public PolicyAgreement(
      LocalNode self, Outbox out, LocalPolicies localPolicies, long term, Followers followers) {
    this.self = self;
    this.out = out;
    this.localPolicies = localPolicies;
    this.term = term;
    this.followers = followers;
  }

  /**
   * Checks the policies on all members.
   *
   * @param policies the policies element from a configuration
   * @param callback receives a one-line message naming the member that cannot use them and why;
   *     null if all can
   */
  void check(Element policies, Consumer<String> callback) {
    localPolicies.check(
        policies,
        problem -> {
          if (problem != null) {
            callback.accept(problem);
            return;
          }
          CheckPolicies message = new CheckPolicies(term, ++numbers, policies);
          Set<String> others = new TreeSet<>(followers.others());
          open.put(message.number(), new PendingCheck(message, others, self.nowMs(), callback));
          out.sendAll(others, message);
          checkPending();
        });
  }

  /** Handles a member's response. */
  public void handleResponse(String node, CheckPoliciesResponse answer) {
    PendingCheck check = open.get(answer.number());
    if (check != null && check.awaited().remove(node)) {
      if (answer.problem() != null) {
        end(check, node + " cannot use these policies: " + answer.problem());
      }
      checkPending();
    }
  }

  /** Completes the checks that are fully answered or have timed out, and resends the others. */
  public void checkPending() {
    Collection<String> members = followers.names();
    for (PendingCheck check : List.copyOf(open.values())) {
      check.awaited().retainAll(members);
      long waitsMs = self.nowMs() - check.sinceMs();
      if (check.awaited().isEmpty()) {
        end(check, null);
      } else if (waitsMs >= TIMEOUT_MS) {
        end(
            check,
            String.join(", ", check.awaited())
                + " did not confirm within "
                + TIMEOUT_MS / 1000
                + " s that it supports these policies; if it runs an older version, upgrade it"
                + " first");
      } else if (waitsMs >= self.leaseMs()) {
        out.sendAll(check.awaited(), check.message());
      }
    }
  }

  private void end(PendingCheck check, String problem) {
    open.remove(check.message().number());
    check.callback().accept(problem);
  }
}

package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage.CheckPolicies;
import io.rulemaker.membership.MemberMessage.CheckPoliciesResponse;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.LocalPolicies;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.lease.Followers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that all members can use new policies before they are committed. A member running a
 * different version may lack a fact or function, and would apply different rules as leader. The
 * leader checks the policies itself first and queries the others only if that succeeds.
 */
public final class PolicyAgreement {
  /** The timeout for a member's response, in ms. It includes compiling the policies. */
  static final long TIMEOUT_MS = 40_000;

  private final LocalNode self;
  private final Outbox out;
  private final LocalPolicies localPolicies;
  private final long term;
  private final Followers followers;
  private final Map<Long, PendingCheck> pending = new TreeMap<>();
  private long lastNumber;

  private record PendingCheck(
      CheckPolicies message,
      Set<String> awaited,
      long sinceMs,
      Consumer<@Nullable String> callback) {}

  PolicyAgreement(LeaderContext leader) {
    this.self = leader.member().self();
    this.out = leader.member().out();
    this.localPolicies = leader.member().localPolicies();
    this.term = leader.term().number();
    this.followers = leader.term().followers();
  }

  /** Checks policies on all members; the callback receives the first problem, or null. */
  void check(Element policies, Consumer<@Nullable String> callback) {
    localPolicies.check(
        policies,
        problem -> {
          if (problem == null) {
            askFollowers(policies, callback);
          } else {
            callback.accept(problem);
          }
        });
  }

  private void askFollowers(Element policies, Consumer<@Nullable String> callback) {
    CheckPolicies message = new CheckPolicies(term, ++lastNumber, policies);
    Set<String> others = new TreeSet<>(followers.others());
    pending.put(message.number(), new PendingCheck(message, others, self.nowMs(), callback));
    out.sendAll(others, message);
    checkPending();
  }

  public void handleResponse(String node, CheckPoliciesResponse response) {
    PendingCheck check = pending.get(response.number());
    if (check != null && check.awaited().remove(node)) {
      if (response.problem() != null) {
        complete(check, node + " cannot use these policies: " + response.problem());
      }
      checkPending();
    }
  }

  /**
   * Completes the checks that are fully answered or have timed out, and resends the remaining
   * checks.
   */
  public void checkPending() {
    Collection<String> members = followers.names();
    for (PendingCheck check : List.copyOf(pending.values())) {
      check.awaited().retainAll(members);
      long elapsedMs = self.nowMs() - check.sinceMs();
      if (check.awaited().isEmpty()) {
        complete(check, null);
      } else if (elapsedMs >= TIMEOUT_MS) {
        String problem =
            "%s did not confirm within %d s that it supports these policies; check its log";
        complete(check, problem.formatted(String.join(", ", check.awaited()), TIMEOUT_MS / 1000));
      } else if (elapsedMs >= self.leaseMs()) {
        out.sendAll(check.awaited(), check.message());
      }
    }
  }

  private void complete(PendingCheck check, @Nullable String problem) {
    pending.remove(check.message().number());
    check.callback().accept(problem);
  }
}

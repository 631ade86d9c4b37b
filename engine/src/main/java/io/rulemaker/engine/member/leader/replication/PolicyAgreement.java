package io.rulemaker.engine.member.leader.replication;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.member.MemberMessage.CheckPolicies;
import io.rulemaker.engine.member.MemberMessage.PoliciesChecked;
import io.rulemaker.engine.member.core.LocalNode;
import io.rulemaker.engine.member.core.LocalPolicies;
import io.rulemaker.engine.member.core.Outbox;
import io.rulemaker.engine.member.lease.Followers;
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
  static final long PATIENCE_MS = 10_000;

  private final LocalNode self;
  private final Outbox out;
  private final LocalPolicies localPolicies;
  private final long epoch;
  private final Followers followers;
  private final Map<Long, Question> open = new TreeMap<>();
  private long numbers;

  private record Question(
      CheckPolicies message, Set<String> awaited, long sinceMs, Consumer<String> whenKnown) {}

  public PolicyAgreement(
      LocalNode self, Outbox out, LocalPolicies localPolicies, long epoch, Followers followers) {
    this.self = self;
    this.out = out;
    this.localPolicies = localPolicies;
    this.epoch = epoch;
    this.followers = followers;
  }

  /**
   * Checks the policies on all members.
   *
   * @param policies the policies element from a configuration
   * @param whenKnown receives a one-line message naming the member that cannot use them and why;
   *     null if all can
   */
  void ask(Element policies, Consumer<String> whenKnown) {
    localPolicies.check(
        policies,
        problem -> {
          if (problem != null) {
            whenKnown.accept(problem);
            return;
          }
          CheckPolicies message = new CheckPolicies(epoch, ++numbers, policies);
          Set<String> others = new TreeSet<>(followers.others());
          open.put(message.number(), new Question(message, others, self.nowMs(), whenKnown));
          out.sendAll(others, message);
          look();
        });
  }

  /** Handles a member's response. */
  public void answered(String node, PoliciesChecked answer) {
    Question question = open.get(answer.number());
    if (question != null && question.awaited().remove(node)) {
      if (answer.problem() != null) {
        end(question, node + " cannot use these policies: " + answer.problem());
      }
      look();
    }
  }

  /** Completes the checks that are fully answered or have timed out, and resends the others. */
  public void look() {
    Collection<String> there = followers.names();
    for (Question question : List.copyOf(open.values())) {
      question.awaited().retainAll(there);
      long waitsMs = self.nowMs() - question.sinceMs();
      if (question.awaited().isEmpty()) {
        end(question, null);
      } else if (waitsMs >= PATIENCE_MS) {
        end(
            question,
            String.join(", ", question.awaited())
                + " did not say within "
                + PATIENCE_MS / 1000
                + " s whether it can use these policies; if an older version runs there, upgrade it"
                + " first");
      } else if (waitsMs >= self.leaseMs()) {
        out.sendAll(question.awaited(), question.message());
      }
    }
  }

  private void end(Question question, String problem) {
    open.remove(question.message().number());
    question.whenKnown().accept(problem);
  }
}

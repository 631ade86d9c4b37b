package io.rulemaker.node.https;

import io.rulemaker.admin.status.StatusView;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists the active user policies and their current conclusions. */
final class PolicyReport {
  private PolicyReport() {}

  /**
   * A user policy.
   *
   * @param name the file name
   * @param text the source text; null for users who may not see it, because rules may contain
   *     parameter values
   */
  record Policy(String name, String text, List<Rule> rules) {}

  /**
   * A rule of a user policy.
   *
   * @param conclusions the facts that the rule currently concludes
   */
  record Rule(String name, List<String> conclusions) {}

  /** Returns all policies, sorted by name. */
  static List<Policy> of(StatusView view, PolicySet policies, UserRole role) {
    Optional<UserPolicies> user = policies.user();
    if (user.isEmpty()) {
      return List.of();
    }
    Map<Derivation, Set<String>> concluded = new TreeMap<>(PolicyReport::compare);
    user.get().rules().forEach(rule -> concluded.put(rule, new TreeSet<>()));
    new Scheduler(policies)
        .schedule(new ClusterSnapshot(view.cluster().cib.copy(), view.cluster().now))
        .cluster()
        .userConclusions
        .each(
            (fact, rule) ->
                concluded.computeIfAbsent(rule, any -> new TreeSet<>()).add(fact.toString()));
    List<Policy> all = new ArrayList<>();
    for (PolicySource source : user.get().sources()) {
      List<Rule> rules = new ArrayList<>();
      concluded.forEach(
          (rule, facts) -> {
            if (rule.policy().equals(source.file())) {
              rules.add(new Rule(rule.rule(), List.copyOf(facts)));
            }
          });
      all.add(new Policy(source.file(), role == UserRole.OPERATOR ? source.text() : null, rules));
    }
    return all;
  }

  private static int compare(Derivation left, Derivation right) {
    int byPolicy = left.policy().compareTo(right.policy());
    return byPolicy != 0 ? byPolicy : left.rule().compareTo(right.rule());
  }
}

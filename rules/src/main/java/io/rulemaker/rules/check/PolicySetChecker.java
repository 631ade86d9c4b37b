package io.rulemaker.rules.check;

import com.google.common.collect.Sets;
import com.google.common.graph.Traverser;
import io.rulemaker.rules.check.PolicySummary.Conclusion;
import io.rulemaker.rules.check.PolicySummary.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks policies that are valid individually for mistakes that can span files: duplicate
 * overrides, and rules that would fire forever. It works on summaries and parses nothing.
 */
public final class PolicySetChecker {
  private static final String NON_TERMINATING =
      "rule '%s' may never terminate: its conclusion '%s' affects its own conditions;"
          + " match configured or observed facts instead of '%s'";

  /** For each type, the types that are concluded by a rule that matches it. */
  private final Map<Fact, Set<Fact>> consequences = new HashMap<>();

  /**
   * A fact type, qualified by the scope in which its facts are visible.
   *
   * @param scope the file, if the policy declares the type; otherwise the package, if the policy
   *     overrides built-in rules; otherwise empty
   */
  private record Fact(String scope, String type) {
    static Fact of(String file, PolicySummary policy, String type) {
      if (policy.declaredTypes().contains(type)) {
        return new Fact("file " + file, type);
      }
      return new Fact(policy.overridesBuiltIn() ? policy.packageName() : "", type);
    }
  }

  private PolicySetChecker() {}

  /**
   * Returns the errors of a set of policies, as {@code file:line: problem; remedy}.
   *
   * @param policies the summary of each file, by file name
   */
  public static List<String> problems(Map<String, PolicySummary> policies) {
    List<String> problems = duplicateNames(policies);
    if (problems.isEmpty()) {
      PolicySetChecker checker = new PolicySetChecker();
      policies.forEach(checker::add);
      policies.forEach((file, policy) -> problems.addAll(checker.endlessRules(file, policy)));
    }
    return problems;
  }

  private static List<String> duplicateNames(Map<String, PolicySummary> policies) {
    List<String> problems = new ArrayList<>();
    Map<String, String> known = new HashMap<>();
    policies.forEach(
        (file, policy) -> {
          for (Rule rule : policy.rules()) {
            String place = file + ":" + rule.line();
            // Only overrides share their names with other files, because they replace by name.
            String scope = policy.overridesBuiltIn() ? policy.packageName() : "file " + file;
            String earlier = known.putIfAbsent(scope + "/" + rule.name(), place);
            if (earlier != null) {
              problems.add(
                  "%s: rule '%s' is already defined at %s; rename it or use another package"
                      .formatted(place, rule.name(), earlier));
            }
          }
        });
    return problems;
  }

  private void add(String file, PolicySummary policy) {
    for (Rule rule : policy.enabledRules()) {
      for (String matched : rule.matches()) {
        Set<Fact> concluded =
            consequences.computeIfAbsent(Fact.of(file, policy, matched), type -> new HashSet<>());
        rule.concludes().forEach(type -> concluded.add(Fact.of(file, policy, type)));
      }
    }
  }

  /**
   * Reports each rule whose conclusion triggers the rule again with a new value, or invalidates the
   * rule's own conditions.
   */
  private List<String> endlessRules(String file, PolicySummary policy) {
    List<String> problems = new ArrayList<>();
    for (Rule rule : policy.enabledRules()) {
      for (Conclusion conclusion : rule.conclusions()) {
        Set<Fact> derivable = derivable(Fact.of(file, policy, conclusion.type()));
        Set<String> causes =
            rule.matches().stream()
                .filter(
                    type ->
                        rule.negates().contains(type)
                            ? conclusion.logical()
                            : conclusion.computed())
                .filter(type -> derivable.contains(Fact.of(file, policy, type)))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!causes.isEmpty()) {
          String problem =
              NON_TERMINATING.formatted(rule.name(), conclusion.type(), String.join(", ", causes));
          problems.add(new Diagnostic(conclusion.line(), problem).in(file));
        }
      }
    }
    return problems;
  }

  /** Returns a type and all types that can be derived from it, directly or indirectly. */
  private Set<Fact> derivable(Fact type) {
    return Sets.newHashSet(
        Traverser.<Fact>forGraph(each -> consequences.getOrDefault(each, Set.of()))
            .breadthFirst(type));
  }
}

package io.rulemaker.rules.language;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.language.Syntax.Accumulate;
import io.rulemaker.rules.language.Syntax.Condition;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Group;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.Member;
import io.rulemaker.rules.language.Syntax.Name;
import io.rulemaker.rules.language.Syntax.RuleText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Detects rules that would fire forever: a rule whose conclusion triggers the rule again with a new
 * value, or invalidates the rule's own conditions.
 */
public final class RecursionDetector {
  private static final String NON_TERMINATING =
      "%s:%s: rule '%s' may never terminate: its conclusion '%s' affects its own conditions;"
          + " match configured or observed facts instead of '%s'";

  private final Map<RuleText, String> files = new LinkedHashMap<>();

  private RecursionDetector(Collection<CompiledPolicy> policies) {
    policies.forEach(
        policy -> policy.enabledRules().forEach(rule -> files.put(rule, policy.file())));
  }

  /** Returns an error for each non-terminating rule, as {@code file:line: problem; remedy}. */
  public static List<String> problems(Collection<CompiledPolicy> policies) {
    // Rules that override built-in ones see only the conclusions of their own package.
    Map<String, List<CompiledPolicy>> groups = new TreeMap<>();
    for (CompiledPolicy policy : policies) {
      String group = policy.overridesBuiltIn() ? policy.packageName() : "";
      groups.computeIfAbsent(group, name -> new ArrayList<>()).add(policy);
    }
    return groups.values().stream()
        .flatMap(group -> new RecursionDetector(group).problems().stream())
        .toList();
  }

  private List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (RuleText rule : files.keySet()) {
      for (Syntax.Conclusion conclusion : rule.conclusions()) {
        String type = Vocabulary.simpleName(conclusion.call().type());
        Set<String> derivable = derivableTypes(type);
        Set<String> feedback = new HashSet<>(matched(rule.conditions()));
        feedback.retainAll(derivable);
        boolean grows =
            !feedback.isEmpty()
                && conclusion.call().arguments().stream()
                    .anyMatch(value -> isNew(value, rule.conditions()));
        Set<String> negated = new HashSet<>(matched(negatedConditions(rule.conditions())));
        negated.retainAll(derivable);
        if (grows || !negated.isEmpty()) {
          String causes =
              (grows ? feedback : negated).stream().sorted().collect(Collectors.joining(", "));
          problems.add(
              NON_TERMINATING.formatted(
                  files.get(rule), conclusion.line(), rule.name(), type, causes));
        }
      }
    }
    return problems;
  }

  /** Returns a type and all types that can be derived from it, directly or indirectly. */
  private Set<String> derivableTypes(String type) {
    Set<String> known = new HashSet<>(Set.of(type));
    boolean more = true;
    while (more) {
      more = false;
      for (RuleText rule : files.keySet()) {
        if (matched(rule.conditions()).stream().anyMatch(known::contains)) {
          for (Syntax.Conclusion conclusion : rule.conclusions()) {
            more |= known.add(Vocabulary.simpleName(conclusion.call().type()));
          }
        }
      }
    }
    return known;
  }

  private static Set<String> matched(List<Condition> conditions) {
    return Syntax.patterns(conditions)
        .map(pattern -> Vocabulary.simpleName(pattern.type()))
        .collect(Collectors.toSet());
  }

  /** Returns the conditions that a new fact can make false. */
  private static List<Condition> negatedConditions(List<Condition> conditions) {
    List<Condition> negatedConditions = new ArrayList<>();
    for (Condition condition : conditions) {
      if (condition instanceof Accumulate) {
        negatedConditions.add(condition);
      } else if (condition instanceof Group group) {
        boolean negates = group.word() == Group.Word.NOT || group.word() == Group.Word.FORALL;
        negatedConditions.addAll(
            negates ? group.conditions() : negatedConditions(group.conditions()));
      }
    }
    return negatedConditions;
  }

  /** Returns whether an expression may produce a value that does not already occur in a fact. */
  private static boolean isNew(Expression value, List<Condition> conditions) {
    if (value instanceof Name name) {
      return Syntax.patterns(conditions)
          .flatMap(pattern -> pattern.constraints().stream())
          .filter(constraint -> name.name().equals(constraint.binding()))
          .anyMatch(constraint -> isNew(constraint.bound(), List.of()));
    }
    return !(value instanceof Literal || value instanceof Member);
  }
}

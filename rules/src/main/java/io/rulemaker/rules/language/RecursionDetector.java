package io.rulemaker.rules.language;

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
 * Detects rules that would fire forever, because their conclusions either trigger them again with a
 * new value each time or invalidate their own conditions.
 */
public final class RecursionDetector {
  private final Map<RuleText, String> files = new LinkedHashMap<>();

  private RecursionDetector(Collection<CompiledPolicy> policies) {
    policies.forEach(policy -> policy.inForce().forEach(rule -> files.put(rule, policy.file())));
  }

  /** Returns an error for each non-terminating rule, as {@code file:line: problem; remedy}. */
  public static List<String> problems(Collection<CompiledPolicy> policies) {
    // Rules that override built-in ones see only the conclusions of their own package.
    return policies.stream()
        .collect(
            Collectors.groupingBy(
                policy -> policy.overridesBuiltIn() ? policy.packageName() : "",
                TreeMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .flatMap(together -> new RecursionDetector(together).problems().stream())
        .toList();
  }

  private List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (RuleText rule : files.keySet()) {
      for (Syntax.Conclusion conclusion : rule.conclusions()) {
        String type = simple(conclusion.demand().type());
        Set<String> led = derivableTypes(type);
        Set<String> back = new HashSet<>(matched(rule.conditions()));
        back.retainAll(led);
        boolean grows =
            !back.isEmpty()
                && conclusion.demand().arguments().stream()
                    .anyMatch(value -> isNew(value, rule.conditions()));
        Set<String> denied = new HashSet<>(matched(denials(rule.conditions())));
        denied.retainAll(led);
        if (grows || !denied.isEmpty()) {
          problems.add(
              files.get(rule)
                  + ":"
                  + conclusion.line()
                  + ": rule '"
                  + rule.name()
                  + "' may never terminate: its conclusion '"
                  + type
                  + "' affects its own conditions; match configured or observed facts instead of '"
                  + (grows ? back : denied).stream().sorted().collect(Collectors.joining(", "))
                  + "'");
        }
      }
    }
    return problems;
  }

  /**
   * Returns all types that can be derived, directly or indirectly, from a fact of this type,
   * including the type itself.
   */
  private Set<String> derivableTypes(String type) {
    Set<String> known = new HashSet<>(Set.of(type));
    boolean more = true;
    while (more) {
      more = false;
      for (RuleText rule : files.keySet()) {
        if (matched(rule.conditions()).stream().anyMatch(known::contains)) {
          for (Syntax.Conclusion conclusion : rule.conclusions()) {
            more |= known.add(simple(conclusion.demand().type()));
          }
        }
      }
    }
    return known;
  }

  private static Set<String> matched(List<Condition> conditions) {
    return RuleLint.patterns(conditions)
        .map(pattern -> simple(pattern.type()))
        .collect(Collectors.toSet());
  }

  /** Returns the conditions that a new fact can make false. */
  private static List<Condition> denials(List<Condition> conditions) {
    List<Condition> denials = new ArrayList<>();
    for (Condition condition : conditions) {
      if (condition instanceof Accumulate) {
        denials.add(condition);
      } else if (condition instanceof Group group) {
        boolean denies = group.word() == Group.Word.NOT || group.word() == Group.Word.FORALL;
        denials.addAll(denies ? group.conditions() : denials(group.conditions()));
      }
    }
    return denials;
  }

  /** Returns whether an expression may produce a value that does not already occur in a fact. */
  private static boolean isNew(Expression value, List<Condition> conditions) {
    if (value instanceof Name name) {
      return RuleLint.patterns(conditions)
          .flatMap(pattern -> pattern.constraints().stream())
          .filter(constraint -> name.name().equals(constraint.binding()))
          .anyMatch(constraint -> isNew(constraint.bound(), List.of()));
    }
    return !(value instanceof Literal || value instanceof Member);
  }

  private static String simple(String type) {
    return type.substring(type.lastIndexOf('.') + 1);
  }
}

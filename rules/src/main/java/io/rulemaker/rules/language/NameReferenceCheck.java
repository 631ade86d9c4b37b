package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Conclusion;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.Name;
import io.rulemaker.rules.language.Syntax.Pattern;
import io.rulemaker.rules.language.Syntax.RuleText;
import io.rulemaker.rules.language.Syntax.Values;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds string literals in a rule that name nodes or resources that do not exist in the cluster.
 */
final class NameReferenceCheck {
  private final Map<String, Collection<String>> known;
  private final List<Refusal> unknown = new ArrayList<>();

  /**
   * Creates a checker for one cluster.
   *
   * @param known the names that exist in the cluster, under the keys {@code node} and {@code
   *     resource}
   */
  NameReferenceCheck(Map<String, Collection<String>> known) {
    this.known = known;
  }

  /** Returns a diagnostic for each unknown name in a rule, with a suggested correction. */
  List<Refusal> findUnknownNames(RuleText rule) {
    RuleLint.patterns(rule.conditions()).forEach(this::inspectPattern);
    rule.conclusions().forEach(this::inspectPattern);
    return unknown;
  }

  private void inspectPattern(Pattern pattern) {
    Optional<Class<? extends Record>> type = Vocabulary.named(simple(pattern.type()));
    pattern.constraints().stream()
        .filter(constraint -> type.isPresent() && constraint.test() != null)
        .forEach(constraint -> inspectPattern(type.get(), constraint.test()));
  }

  private void inspectPattern(Class<?> fact, Expression test) {
    if (!(test instanceof Binary previousLeftOperand)) {
      return;
    }
    if (previousLeftOperand.operator().equals("&&")
        || previousLeftOperand.operator().equals("||")) {
      inspectPattern(fact, previousLeftOperand.left());
      inspectPattern(fact, previousLeftOperand.right());
    } else if (previousLeftOperand.left() instanceof Name component) {
      String meaning = TypeResolver.meaning(fact, component.name());
      List<Expression> values =
          previousLeftOperand.right() instanceof Values all
              ? all.values()
              : List.of(previousLeftOperand.right());
      if (List.of("==", "!=", "in").contains(previousLeftOperand.operator())) {
        values.forEach(value -> lookUp(meaning, value));
      }
    }
  }

  private void inspectPattern(Conclusion conclusion) {
    List<Expression> values = conclusion.demand().arguments();
    Class<?> type = Vocabulary.named(simple(conclusion.demand().type())).orElse(null);
    for (Constructor<?> made : type == null ? new Constructor<?>[0] : type.getConstructors()) {
      for (int i = 0; made.getParameterCount() == values.size() && i < values.size(); i++) {
        lookUp(TypeResolver.meaning(type, made.getParameters()[i].getName()), values.get(i));
      }
    }
  }

  private void lookUp(String meaning, Expression value) {
    Collection<String> names = known.get(meaning == null ? "" : meaning);
    if (names != null
        && value instanceof Literal literal
        && literal.value() instanceof String name
        && !name.isEmpty()
        && names.stream().noneMatch(name::equalsIgnoreCase)) {
      String others = names.stream().sorted().limit(10).reduce((a, b) -> a + ", " + b).orElse("");
      unknown.add(
          new Refusal(
              value.line(),
              "the cluster has no "
                  + meaning
                  + " '"
                  + name
                  + "'; "
                  + WordSuggester.proposal(
                      name,
                      names,
                      others.isEmpty() ? "configure it first" : "configured: " + others)));
    }
  }

  private static String simple(String type) {
    return type.substring(type.lastIndexOf('.') + 1);
  }
}

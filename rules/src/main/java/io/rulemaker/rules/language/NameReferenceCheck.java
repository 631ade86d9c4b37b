package io.rulemaker.rules.language;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.check.WordSuggester;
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

/**
 * Finds string literals in a rule that name nodes or resources that do not exist in the cluster.
 *
 * @param known the existing names, under the keys {@code node} and {@code resource}
 * @param unknown collects the diagnostics
 */
record NameReferenceCheck(Map<String, Collection<String>> known, List<Diagnostic> unknown) {
  /** Returns a diagnostic for each unknown name in a rule, with a suggested correction. */
  static List<Diagnostic> unknownNames(RuleText rule, Map<String, Collection<String>> known) {
    NameReferenceCheck check = new NameReferenceCheck(known, new ArrayList<>());
    rule.patterns().forEach(check::inspectPattern);
    rule.conclusions().forEach(check::inspectConclusion);
    return check.unknown;
  }

  private void inspectPattern(Pattern pattern) {
    Vocabulary.named(Vocabulary.simpleName(pattern.type()))
        .ifPresent(type -> pattern.constraints().forEach(each -> inspectTest(type, each.test())));
  }

  private void inspectTest(Class<?> fact, Expression test) {
    if (!(test instanceof Binary binary)) {
      return;
    }
    if (binary.operator().equals("&&") || binary.operator().equals("||")) {
      inspectTest(fact, binary.left());
      inspectTest(fact, binary.right());
    } else if (binary.left() instanceof Name component
        && List.of("==", "!=", "in").contains(binary.operator())) {
      List<Expression> values =
          binary.right() instanceof Values all ? all.values() : List.of(binary.right());
      values.forEach(value -> lookUp(TypeResolver.meaning(fact, component.name()), value));
    }
  }

  private void inspectConclusion(Conclusion conclusion) {
    List<Expression> values = conclusion.call().arguments();
    Class<?> type = Vocabulary.named(Vocabulary.simpleName(conclusion.call().type())).orElse(null);
    for (Constructor<?> constructor :
        type == null ? new Constructor<?>[0] : type.getConstructors()) {
      for (int i = 0; constructor.getParameterCount() == values.size() && i < values.size(); i++) {
        lookUp(TypeResolver.meaning(type, constructor.getParameters()[i].getName()), values.get(i));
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
      String examples = String.join(", ", names.stream().sorted().limit(10).toList());
      String fallback = examples.isEmpty() ? "configure it first" : "configured: " + examples;
      String remedy = WordSuggester.proposal(name, names, fallback);
      unknown.add(
          new Diagnostic(
              value.line(), "the cluster has no %s '%s'; %s".formatted(meaning, name, remedy)));
    }
  }
}

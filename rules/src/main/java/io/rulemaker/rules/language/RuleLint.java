package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;

import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.OrderDemand;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.LastStart;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.language.Syntax.Conclusion;
import io.rulemaker.rules.language.Syntax.Constraint;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.Name;
import io.rulemaker.rules.language.Syntax.Pattern;
import io.rulemaker.rules.language.Syntax.RuleText;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Detects rules that are valid but probably do not do what the author intended. */
final class RuleLint {
  /** Fact types that describe a resource on a node. */
  private static final List<Class<?>> RESOURCE_FACT_TYPES =
      List.of(Running.class, FailCount.class, LastStart.class);

  private final RuleText rule;
  private final TypeResolver vocabulary;
  private final List<Diagnostic> warnings = new ArrayList<>();
  private final List<String> words;

  private RuleLint(RuleText rule, TypeResolver vocabulary) {
    this.rule = rule;
    this.vocabulary = vocabulary;
    this.words = List.of(rule.body().split(" then ", 2)[0].split(" "));
  }

  /**
   * Returns the warnings for a rule that compiled successfully.
   *
   * @throws Diagnostic if the rule creates an ordering cycle
   */
  static List<Diagnostic> warnings(RuleText rule, TypeResolver vocabulary) {
    RuleLint lint = new RuleLint(rule, vocabulary);
    lint.checkConclusions();
    rule.patterns().forEach(lint::lintPattern);
    return lint.warnings;
  }

  private void warn(int line, String what) {
    warnings.add(CompiledPolicy.warning(line, rule, what));
  }

  private void checkConclusions() {
    for (Token attribute : rule.ignored()) {
      warn(
          attribute.line(),
          "uses '"
              + attribute
              + "', which has no effect because results do not depend on"
              + " firing order; remove it");
    }
    if (rule.conclusions().isEmpty()) {
      warn(rule.line(), "has no conclusion; add one with insertLogical, or remove the rule");
    }
    for (Conclusion conclusion : rule.conclusions()) {
      if (!conclusion.logical()) {
        warn(
            conclusion.line(),
            "inserts a conclusion that is never retracted; use insertLogical instead of insert");
      }
      Class<?> type = vocabulary.find(conclusion.call().type());
      checkConclusionScope(type, conclusion);
      checkNodeSource(conclusion);
      if (type == OrderDemand.class) {
        checkOrderingCycle(conclusion);
      }
    }
  }

  private void checkConclusionScope(Class<?> type, Conclusion conclusion) {
    List<Expression> values = conclusion.call().arguments();
    boolean ban =
        type == NodeBan.class
            || type == LocationScore.class
                && values.get(2) instanceof Literal score
                && score.value() instanceof Number number
                && number.longValue() <= -1000000;
    if (ban && isUnconstrained(values.get(0)) && isUnconstrained(values.get(1))) {
      warn(
          conclusion.line(),
          "bans every resource from every node, so nothing can run; restrict the"
              + " resources or nodes");
    }
    if (type == FencingDemand.class && isUnconstrained(values.get(0))) {
      String node = sourceOf(values.get(0));
      warn(
          conclusion.line(),
          "fences every node whenever its other conditions match; add a constraint on '"
              + node
              + "', such as NodeAttribute( node == "
              + node
              + ", … )");
    }
  }

  /**
   * Warns if a conclusion about one resource takes its node from a pattern that is not restricted
   * to that resource.
   */
  private void checkNodeSource(Conclusion conclusion) {
    List<Expression> values = conclusion.call().arguments();
    if (values.size() < 2
        || !(values.get(0) instanceof Name resource)
        || !(values.get(1) instanceof Name node)) {
      return;
    }
    Pattern where = binding(node.name());
    if (where != null
        && where.binding() == null
        && RESOURCE_FACT_TYPES.contains(vocabulary.find(where.type()))
        && where != binding(resource.name())
        && where.constraints().stream().noneMatch(RuleLint::namesResource)) {
      warn(
          where.line(),
          ("matches '%1$s' for any resource, not only %2$s; write %1$s( resource == %2$s, … ),"
                  + " or bind $other : resource if that is intended")
              .formatted(where.type(), resource.name()));
    }
  }

  private static boolean namesResource(Constraint constraint) {
    return Stream.of(constraint.bound(), constraint.test())
        .anyMatch(each -> each != null && sourceOf(each).matches(".*\\bresource\\b.*"));
  }

  /** Returns whether a variable matches every fact of its type because it has no constraint. */
  private boolean isUnconstrained(Expression value) {
    Pattern pattern = value instanceof Name name ? binding(name.name()) : null;
    return pattern != null
        && pattern.constraints().stream()
            .allMatch(
                each -> each.test() == null && Collections.frequency(words, each.binding()) == 1);
  }

  private static boolean binds(Pattern pattern, String name) {
    return pattern.constraints().stream().anyMatch(each -> name.equals(each.binding()));
  }

  /**
   * Rejects an ordering whose two resources come from equivalent patterns. Such patterns match each
   * pair of resources in both directions, which creates a cycle.
   */
  private void checkOrderingCycle(Conclusion conclusion) {
    List<Expression> values = conclusion.call().arguments();
    if (!(values.get(0) instanceof Name first)
        || !(values.get(values.size() == 5 ? 2 : 1) instanceof Name then)
        || values.size() == 5 && !sourceOf(values.get(1)).equals(sourceOf(values.get(3)))) {
      return;
    }
    Pattern one = binding(first.name());
    Pattern other = binding(then.name());
    if (one == null || other == null || one == other || !one.type().equals(other.type())) {
      return;
    }
    Pattern later = rule.conditions().indexOf(one) < rule.conditions().indexOf(other) ? other : one;
    Pattern earlier = later == one ? other : one;
    List<String> ownTests = new ArrayList<>(tests(later));
    ownTests.removeAll(symmetricTests(earlier));
    if (ownTests.equals(tests(earlier))) {
      throw new Diagnostic(
          conclusion.line(),
          ("rule '%s' orders each pair of resources in both directions, so neither"
                  + " can start; break the tie, for example with 'id > %s'")
              .formatted(rule.name(), (later == other ? first : then).name()));
    }
  }

  /** Returns all {@code ==} and {@code !=} tests between a bound field and its variable. */
  private static List<String> symmetricTests(Pattern pattern) {
    List<String> tests = new ArrayList<>();
    for (Constraint constraint : pattern.constraints()) {
      if (constraint.binding() != null) {
        String field = sourceOf(constraint.bound());
        for (String operator : List.of(" == ", " != ")) {
          tests.add(field + operator + constraint.binding());
          tests.add(constraint.binding() + operator + field);
        }
      }
    }
    return tests;
  }

  private static List<String> tests(Pattern pattern) {
    return pattern.constraints().stream()
        .filter(each -> each.test() != null)
        .map(each -> sourceOf(each.test()))
        .sorted()
        .toList();
  }

  private Pattern binding(String name) {
    return rule.conditions().stream()
        .filter(Pattern.class::isInstance)
        .map(Pattern.class::cast)
        .filter(pattern -> binds(pattern, name))
        .findFirst()
        .orElse(null);
  }

  private void lintPattern(Pattern pattern) {
    Class<?> type = pattern.source() == null ? vocabulary.find(pattern.type()) : null;
    if (type != null
        && !Vocabulary.FACTS.contains(type)
        && !Vocabulary.CONCLUSION_TYPES.contains(type)) {
      warn(
          pattern.line(),
          "can never match: '"
              + pattern.type()
              + "' is not available to custom rules; see docs/reference/vocabulary.md");
    }
    new PatternLint(type, this::warn).check(pattern);
  }
}

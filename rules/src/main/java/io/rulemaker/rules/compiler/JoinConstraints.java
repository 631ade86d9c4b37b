package io.rulemaker.rules.compiler;

import io.rulemaker.rules.sandbox.EvaluationBudget;
import io.rulemaker.rules.sandbox.RuleSite;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.model.AccumulatePattern;
import org.drools.model.Binding;
import org.drools.model.Condition;
import org.drools.model.Constraint;
import org.drools.model.DSL;
import org.drools.model.Index;
import org.drools.model.Query;
import org.drools.model.Rule;
import org.drools.model.Variable;
import org.drools.model.constraints.AbstractSingleConstraint;
import org.drools.model.constraints.ReactivitySpecs;
import org.drools.model.constraints.SingleConstraint2;
import org.drools.model.patterns.CompositePatterns;
import org.drools.model.patterns.PatternImpl;
import org.drools.model.patterns.QueryCallPattern;

/**
 * Prepares the conditions of a custom rule or query in the executable model, before Drools builds
 * its network.
 *
 * <p>A join without constraints runs no code of the policy, so instrumentation cannot see it. Each
 * pattern therefore gets a last constraint that is always true and charges the combination to the
 * {@link EvaluationBudget}. That constraint refers to the first pattern of the rule or a parameter
 * of the query, the <i>anchor</i>, so that Drools evaluates it for each combination instead of once
 * for each fact.
 */
final class JoinConstraints {
  /** Names no property, so that the added constraint does not react to {@code modify}. */
  private static final ReactivitySpecs NO_PROPERTY = new ReactivitySpecs(null, "(none)");

  /** The queries that no rule has called so far, by name. */
  private final Map<String, Query> queries = new HashMap<>();

  /** The number of added constraints and patterns, which makes their names unique. */
  private int added;

  /** Creates an editor for the rules of a policy that has the given queries. */
  JoinConstraints(List<Query> queries) {
    queries.forEach(query -> this.queries.put(query.getName(), query));
  }

  /** Edits a rule in place. A query is charged to the first rule that calls it. */
  void addTo(Rule rule, RuleSite site) {
    CompositePatterns all = (CompositePatterns) rule.getView();
    removeIndexes(all);
    if (!startsWithAnchor(all)) {
      all.addCondition(0, checkpoint());
    }
    Variable<?> anchor = ((PatternImpl<?>) all.getSubConditions().get(0)).getPatternVariable();
    count(all, Condition.Type.AND, anchor, site);
  }

  /** Edits a query in place, so that its results and its calls count as well as its joins. */
  private void addTo(Query query, RuleSite site) {
    CompositePatterns all = (CompositePatterns) query.getView();
    removeIndexes(all);
    for (Condition group : descendants(all).filter(CompositePatterns.class::isInstance).toList()) {
      group
          .getSubConditions()
          .replaceAll(
              each ->
                  each instanceof QueryCallPattern
                      ? new CompositePatterns(Condition.Type.AND, List.of(checkpoint(), each))
                      : each);
    }
    all.addCondition(checkpoint());
    Variable<?> anchor =
        Stream.of(query.getArguments())
            .filter(each -> patterns(all).noneMatch(one -> one.getPatternVariable() == each))
            .findFirst()
            .orElseThrow();
    count(all, Condition.Type.AND, anchor, site);
  }

  /** Returns whether the first condition is a pattern whose variable nothing else binds. */
  private static boolean startsWithAnchor(CompositePatterns all) {
    return all.getSubConditions().get(0) instanceof PatternImpl<?> first
        && descendants(all)
            .filter(each -> each != first)
            .filter(each -> each instanceof PatternImpl || each instanceof AccumulatePattern)
            .flatMap(each -> Stream.of(each.getBoundVariables()))
            .noneMatch(variable -> variable.getName().equals(first.getPatternVariable().getName()));
  }

  /** Returns a pattern that matches once for each combination that reaches it. */
  private Condition checkpoint() {
    return new PatternImpl<>(
        DSL.declarationOf(Boolean.class, "$$checkpoint" + added++, DSL.from(() -> true)));
  }

  /** Adds a counting constraint to each pattern in a condition, except to the anchor. */
  private void count(
      Condition condition, Condition.Type parent, Variable<?> anchor, RuleSite site) {
    if (condition instanceof QueryCallPattern call) {
      Query query = queries.remove(call.getQuery().getName());
      if (query != null) {
        addTo(query, site);
      }
    } else if (!(condition instanceof PatternImpl<?> pattern)) {
      children(condition).forEach(child -> count(child, condition.getType(), anchor, site));
    } else if (parent == Condition.Type.FORALL && pattern.hasConstraints()) {
      // Drools negates the only pattern of a forall, and the counter belongs to the negated form.
      pattern.negate().addConstraint(counter(pattern, anchor, site, false));
      pattern.negate();
    } else if (parent != Condition.Type.FORALL && pattern.getPatternVariable() != anchor) {
      boolean kept = parent != Condition.Type.NOT && parent != Condition.Type.EXISTS;
      pattern.addConstraint(counter(pattern, anchor, site, kept));
    }
  }

  private Constraint counter(
      PatternImpl<?> pattern, Variable<?> anchor, RuleSite site, boolean kept) {
    // Drools shares constraints with equal identifiers, even between files.
    AbstractSingleConstraint constraint =
        new SingleConstraint2<>(
            "count " + added++ + " in " + site.file(),
            pattern.getPatternVariable(),
            anchor,
            (fact, first) -> EvaluationBudget.countCombination(site, kept));
    constraint.setReactivitySpecs(NO_PROPERTY);
    return constraint;
  }

  /**
   * Removes two kinds of index that give wrong results. The index of a comparison with a constant
   * assumes that rules share equal constraints. The index of a join with a variable bound in an
   * {@code or} reads the facts of every branch as the type of the first branch.
   */
  private static void removeIndexes(Condition all) {
    Set<Variable<?>> alternatives =
        descendants(all)
            .filter(each -> each.getType() == Condition.Type.OR)
            .flatMap(JoinConstraints::patterns)
            .flatMap(pattern -> pattern.getBindings().stream())
            .<Variable<?>>map(Binding::getBoundVariable)
            .collect(Collectors.toSet());
    patterns(all)
        .flatMap(pattern -> comparisons(pattern.getConstraint()))
        .filter(each -> each.getIndex() != null)
        .filter(
            each ->
                each.getIndex().getIndexType() == Index.IndexType.ALPHA
                    || Stream.of(each.getVariables()).anyMatch(alternatives::contains))
        .forEach(each -> each.setIndex(null));
  }

  private static Stream<AbstractSingleConstraint> comparisons(Constraint constraint) {
    return constraint instanceof AbstractSingleConstraint single
        ? Stream.of(single)
        : constraint.getChildren().stream().flatMap(JoinConstraints::comparisons);
  }

  private static Stream<PatternImpl<?>> patterns(Condition root) {
    return descendants(root)
        .filter(PatternImpl.class::isInstance)
        .map(each -> (PatternImpl<?>) each);
  }

  private static Stream<Condition> descendants(Condition root) {
    return Stream.concat(
        Stream.of(root), children(root).stream().flatMap(JoinConstraints::descendants));
  }

  private static List<Condition> children(Condition condition) {
    return condition instanceof AccumulatePattern<?> accumulate
        ? List.of(accumulate.getCondition())
        : condition.getSubConditions();
  }
}

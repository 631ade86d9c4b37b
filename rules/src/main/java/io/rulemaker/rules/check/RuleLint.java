package io.rulemaker.rules.check;

import com.github.javaparser.ast.expr.Expression;
import io.rulemaker.rules.check.RuleAnalysis.Insertion;
import io.rulemaker.rules.check.RuleAnalysis.Match;
import io.rulemaker.rules.check.Scope.Variable;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.OrderDemand;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.LastPromotion;
import io.rulemaker.rules.fact.LastStart;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.rules.place.LocationScore;
import io.rulemaker.rules.place.NodeBan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AttributeDescr;
import org.drools.drl.ast.descr.RuleDescr;

/** Detects supplementary rules that are valid but probably do not do what the author intended. */
record RuleLint(RuleDescr descriptor, RuleAnalysis rule, List<String> body) {
  /** Fact types that describe a resource on a node. */
  private static final List<Class<?>> RESOURCE_FACT_TYPES =
      List.of(Running.class, FailCount.class, LastStart.class, LastPromotion.class);

  private static final int NO_BREAK_SPACE = 0xA0;

  private static final List<String> FIRING_ORDER_ATTRIBUTES =
      List.of("salience", "no-loop", "lock-on-active");

  /**
   * Adds warnings to the analysis; throws a {@link Mistake} if the rule creates an ordering cycle.
   *
   * @param orderMatters whether the result of any rule in the file depends on the firing order
   */
  void check(boolean orderMatters) {
    Map<String, AttributeDescr> attributes = descriptor.getAttributes();
    for (String name : FIRING_ORDER_ATTRIBUTES) {
      if (!orderMatters
          && attributes.containsKey(name)
          && !attributes.containsKey("activation-group")) {
        rule.warn(
            attributes.get(name).getLine(),
            "uses '%s', which has no effect because results do not depend on firing order; remove"
                + " it",
            name);
      }
    }
    body.stream()
        .flatMapToInt(String::codePoints)
        .filter(
            character ->
                Character.getType(character) == Character.FORMAT || character == NO_BREAK_SPACE)
        .findFirst()
        .ifPresent(
            character ->
                rule.warn(
                    descriptor.getLine(),
                    "has the invisible character %s in a string, which then differs from the same text without it; retype the string",
                    Character.getName(character)));
    boolean isParent =
        rule.names.rules().values().stream()
            .anyMatch(other -> descriptor.getName().equals(other.getParentName()));
    if (rule.insertions.isEmpty() && rule.changedTypes.isEmpty() && !isParent) {
      rule.warn(
          descriptor.getLine(),
          "has no conclusion; add one with insertLogical, or remove the rule");
    }
    new LookalikeLint(rule, this::usesInConditions).check();
    for (Insertion insertion : rule.insertions) {
      if (!insertion.conclusion().logical() && insertion.type().declared() == null) {
        rule.warn(
            insertion.conclusion().line(),
            "inserts a conclusion that is never retracted; use insertLogical instead of insert");
      }
      checkScope(insertion);
      checkNodeSource(insertion);
      if (insertion.type().raw() == OrderDemand.class) {
        checkOrderingCycle(insertion);
      }
    }
  }

  /** Returns the required pattern that binds the variable passed for a parameter, or null. */
  private Match origin(Insertion insertion, String parameter) {
    Variable variable = rule.scope.get(variableName(insertion, parameter));
    return variable != null
            && variable.field() != null
            && variable.match().required()
            && rule.matches.contains(variable.match())
        ? variable.match()
        : null;
  }

  private static String variableName(Insertion insertion, String parameter) {
    Expression argument = insertion.arguments().get(parameter);
    return argument == null ? null : Expressions.name(argument);
  }

  private void checkScope(Insertion insertion) {
    Class<?> type = insertion.type().raw();
    int line = insertion.conclusion().line();
    boolean ban =
        type == NodeBan.class
            || type == LocationScore.class
                && "-1000000".equals(insertion.conclusion().constants().get("score"));
    if (ban && isUnconstrained(insertion, "resource") && isUnconstrained(insertion, "node")) {
      rule.warn(
          line,
          "bans every resource from every node, so nothing can run; restrict the resources or"
              + " nodes");
    }
    if (type == FencingDemand.class && isUnconstrained(insertion, "node")) {
      rule.warn(
          line,
          "fences every node whenever its other conditions match; add a constraint on '%1$s', such"
              + " as NodeAttribute( node == %1$s, … )",
          variableName(insertion, "node"));
    }
  }

  /** Returns whether an argument ranges over all facts of a type, because nothing restricts it. */
  private boolean isUnconstrained(Insertion insertion, String parameter) {
    Match match = origin(insertion, parameter);

    return match != null
        && Vocabulary.FACTS.contains(match.type().raw())
        && !ClusterEvent.class.isAssignableFrom(match.type().raw())
        && match.tests().isEmpty()
        && match.pattern().getIdentifier() == null
        && !body.contains("if")
        && !descriptor.hasParent()
        && match.bindings().keySet().stream().allMatch(name -> usesInConditions(name) == 1);
  }

  /**
   * Warns if a conclusion about one resource takes its node from a pattern that is not restricted
   * to that resource.
   */
  private void checkNodeSource(Insertion insertion) {
    String resource = variableName(insertion, "resource");
    Match where = origin(insertion, "node");
    if (resource != null
        && where != null
        && where.pattern().getIdentifier() == null
        && RESOURCE_FACT_TYPES.contains(where.type().raw())
        && where.pattern().getDescrs().stream()
            .noneMatch(constraint -> constraint.getText().matches("(?s).*\\bresource\\b.*"))) {
      rule.warn(
          where.pattern().getLine(),
          "matches '%1$s' for any resource, not only %2$s; write %1$s( resource == %2$s, … ), or"
              + " bind $other : resource if that is intended",
          where.type().name(),
          resource);
    }
  }

  /**
   * Rejects an ordering whose two resources come from equivalent patterns. Such patterns match each
   * pair of resources in both directions, which creates a cycle.
   */
  private void checkOrderingCycle(Insertion insertion) {
    Match first = origin(insertion, "first");
    Match then = origin(insertion, "then");
    Map<String, String> constants = insertion.conclusion().constants();
    if (first == null
        || then == null
        || first == then
        || !first.type().equals(then.type())
        || !Objects.equals(constants.get("firstAction"), constants.get("thenAction"))
        || "Serialize".equalsIgnoreCase(constants.get("kind"))
        || isRestrictedElsewhere(first, then)) {
      return;
    }
    boolean inOrder = rule.matches.indexOf(first) < rule.matches.indexOf(then);
    Match earlier = inOrder ? first : then;
    List<String> ownTests = new ArrayList<>(tests(inOrder ? then : first));
    earlier
        .bindings()
        .forEach(
            (name, field) ->
                ownTests.removeAll(
                    List.of(
                        field + " == " + name,
                        field + " != " + name,
                        name + " == " + field,
                        name + " != " + field)));
    if (ownTests.equals(tests(earlier))) {
      throw rule.mistake(
          insertion.conclusion().line(),
          "orders each pair of resources in both directions, so neither can start; break the tie,"
              + " for example with 'id > %s'",
          variableName(insertion, inOrder ? "first" : "then"));
    }
  }

  /** Returns whether other code uses the two patterns' variables, which can prevent a cycle. */
  private boolean isRestrictedElsewhere(Match first, Match then) {

    List<String> own =
        Stream.of(first, then)
            .flatMap(match -> match.pattern().getDescrs().stream())
            .flatMap(constraint -> Stream.of(constraint.getText().split("[^\\w$]+")))
            .toList();
    return body.contains("if")
        || Stream.of(first, then).anyMatch(match -> match.pattern().getIdentifier() != null)
        || Stream.of(first, then)
            .flatMap(match -> match.bindings().keySet().stream())
            .anyMatch(name -> usesInConditions(name) != Collections.frequency(own, name));
  }

  private long usesInConditions(String variable) {
    return body.stream().takeWhile(word -> !word.equals("then")).filter(variable::equals).count();
  }

  private static List<String> tests(Match match) {
    return match.tests().stream().map(Expressions::source).sorted().toList();
  }
}

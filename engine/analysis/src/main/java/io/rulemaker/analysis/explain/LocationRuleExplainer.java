package io.rulemaker.analysis.explain;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.config.CibRuleEvaluator;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.LocationRule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Explains why the rule of a location constraint does or does not match a node. */
record LocationRuleExplainer(Cluster cluster, Resource resource, Node node) {
  /**
   * Returns the conditions that decided the result of a constraint's rules, each with the actual
   * value of its attribute. Of several rules, these are the ones that ban the node, or else those
   * that apply to it. Returns an empty list if the source is not a constraint with a rule.
   */
  List<String> decidingConditions(String source) {
    // A constraint on one member of a group also contributes to the group.
    List<LocationRule> rules =
        LocationRule.of(cluster, location -> source.equals(location.id())).stream()
            .filter(rule -> rule.resource().rootIncludingBundle() == resource.rootIncludingBundle())
            .toList();
    List<LocationRule> closest = preferring(rules, this::concerns);
    rules = preferring(closest, rule -> rule.resource() == closest.get(0).resource());
    rules = preferring(rules, rule -> rule.score(node).isPresent());
    rules = preferring(rules, rule -> rule.score(node).orElse(0) <= -Score.INFINITY);
    return rules.stream().flatMap(rule -> decidingConditions(rule).stream()).toList();
  }

  /** Returns the rules that satisfy a condition, or all rules if none does. */
  private static List<LocationRule> preferring(
      List<LocationRule> rules, Predicate<LocationRule> condition) {
    List<LocationRule> matching = rules.stream().filter(condition).toList();
    return matching.isEmpty() ? rules : matching;
  }

  /** Returns the deciding conditions as a clause such as " because 'x lt 1' is true (…)". */
  String because(String source) {
    return because(decidingConditions(source));
  }

  private static String because(List<String> conditions) {
    return conditions.isEmpty() ? "" : " because " + String.join(" and ", conditions);
  }

  /** Explains each of the resource's constraints whose rule does not match the node. */
  List<String> unmatchedRules() {
    return LocationRule.of(cluster, location -> true).stream()
        .filter(each -> concerns(each) && !each.passes(each.rule(), node))
        .filter(each -> !each.rule().get("score", "").startsWith("-"))
        .map(
            each ->
                "'%s' does not apply to %s%s"
                    .formatted(each.constraint().id(), node, because(decidingConditions(each))))
        .toList();
  }

  private boolean concerns(LocationRule rule) {
    return FiredRules.concerns(rule.resource().id, resource);
  }

  private List<String> decidingConditions(LocationRule rule) {
    List<String> conditions = new ArrayList<>();
    addConditions(rule, rule.rule(), conditions);
    Node source = rule.scoreSource(node);
    if (rule.scoreAttribute() != null && source != null && rule.passes(rule.rule(), node)) {
      String value = value(source, rule.scoreAttribute());
      conditions.add("its score is taken from a node attribute (" + value + ")");
    }
    return conditions;
  }

  private void addConditions(LocationRule rule, Element part, List<String> conditions) {
    boolean result = rule.passes(part, node);
    for (Element child : part.children()) {
      Element alone = new Element("rule");
      alone.add(child.copy());
      if (rule.passes(alone, node) != result) {
        continue;
      }
      // A nested reference is not followed, because references may form a cycle.
      if (child.is("rule") && !child.has("id-ref")) {
        addConditions(rule, child, conditions);
      } else if (!"#uname".equals(child.get("attribute"))) {
        conditions.add(describe(child, rule.matches(), result));
      }
    }
  }

  private String describe(Element condition, List<String> matches, boolean result) {
    if (!condition.is("expression")) {
      String kind = condition.is("date_expression") ? "time condition" : "condition";
      return "the %s '%s' is %s".formatted(kind, condition.get("id-ref", condition.id()), result);
    }
    String attribute = CibRuleEvaluator.substitute(condition.get("attribute"), matches);
    String operation = condition.get("operation");
    String text =
        condition.has("value")
            ? attribute + " " + operation + " " + condition.get("value")
            : operation + " " + attribute;
    return "'%s' is %s (%s)".formatted(text, result, value(node, attribute));
  }

  private static String value(Node on, String attribute) {
    String value = on.attribute(attribute);
    return attribute + (value == null ? " is not set" : " is '" + value + "'") + " on " + on.name;
  }
}

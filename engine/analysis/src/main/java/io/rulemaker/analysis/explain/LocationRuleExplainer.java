package io.rulemaker.analysis.explain;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.CibRuleEvaluator;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.config.RuleInput;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ResourcePattern;
import java.util.ArrayList;
import java.util.List;

/** Explains why the rule of a location constraint does or does not match a node. */
record LocationRuleExplainer(Cluster cluster, Resource resource, Node node) {
  /**
   * Returns the conditions that decided the result of a constraint's rule, each with the actual
   * value of its attribute. Returns an empty list if the source is not a constraint with a rule.
   */
  List<String> decidingConditions(String source) {
    List<String> conditions = new ArrayList<>();
    for (Element location : locations()) {
      if (source.equals(location.id()) && location.child("rule") != null) {
        addRule(location.child("rule"), input(location), conditions);
      }
    }
    return conditions;
  }

  /** Returns the deciding conditions as a clause such as " because 'x lt 1' is true (…)". */
  String because(String source) {
    List<String> conditions = decidingConditions(source);
    return conditions.isEmpty() ? "" : " because " + String.join(" and ", conditions);
  }

  /** Explains each of the resource's constraints whose rule does not match the node. */
  List<String> unmatchedRules() {
    return locations().stream()
        .filter(location -> FiredRules.concerns(location.get("rsc"), resource))
        .filter(location -> location.child("rule") != null)
        .filter(each -> !CibRuleEvaluator.passes(cluster, each.child("rule"), input(each)))
        .filter(each -> !each.child("rule").get("score", "").startsWith("-"))
        .map(each -> "'%s' does not apply to %s%s".formatted(each.id(), node, because(each.id())))
        .toList();
  }

  private void addRule(Element written, RuleInput input, List<String> conditions) {
    Element rule = cluster.document.resolve(written);
    if (rule == null) {
      return;
    }
    boolean result = CibRuleEvaluator.passes(cluster, rule, input);
    for (Element child : rule.children()) {
      Element alone = new Element("rule");
      alone.add(child.copy());
      if (CibRuleEvaluator.passes(cluster, alone, input) != result) {
        continue;
      }
      // A nested reference is not followed, because references may form a cycle.
      if (child.is("rule") && !child.has("id-ref")) {
        addRule(child, input, conditions);
      } else if (!"#uname".equals(child.get("attribute"))) {
        conditions.add(describe(child, input, result));
      }
    }
    if (result && rule.has("score-attribute")) {
      String attribute = CibRuleEvaluator.substitute(rule.get("score-attribute"), input.matches());
      conditions.add("its score is taken from a node attribute (" + value(attribute) + ")");
    }
  }

  private String describe(Element condition, RuleInput input, boolean result) {
    if (!condition.is("expression")) {
      String kind = condition.is("date_expression") ? "time condition" : "condition";
      return "the %s '%s' is %s".formatted(kind, condition.get("id-ref", condition.id()), result);
    }
    String attribute = CibRuleEvaluator.substitute(condition.get("attribute"), input.matches());
    String operation = condition.get("operation");
    String text =
        condition.has("value")
            ? attribute + " " + operation + " " + condition.get("value")
            : operation + " " + attribute;
    return "'%s' is %s (%s)".formatted(text, result, value(attribute));
  }

  private String value(String attribute) {
    String value = node.attribute(attribute);
    return attribute + (value == null ? " is not set" : " is '" + value + "'") + " on " + node.name;
  }

  private RuleInput input(Element location) {
    String text = location.get("rsc-pattern");
    ResourcePattern pattern = text == null ? null : ResourcePattern.compile(text);
    return new RuleInput(
        node.attributes::get,
        name -> Parameters.of(cluster, resource, node).get(name),
        resource.config.meta()::get,
        resource.config.agent(),
        null,
        null,
        pattern == null ? null : pattern.match(resource.rootIncludingBundle().id));
  }

  private List<Element> locations() {
    Element section = cluster.document.configuration("constraints");
    return section == null ? List.of() : section.children("rsc_location");
  }
}

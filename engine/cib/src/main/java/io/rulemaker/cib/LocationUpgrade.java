package io.rulemaker.cib;

import java.util.ArrayList;
import java.util.List;

/**
 * Upgrades location constraints from schema series 3: a constraint with several rules is split into
 * several constraints, and a lifetime becomes a condition of the rule (CF-15).
 */
record LocationUpgrade(Element constraints, UpgradeIdGenerator ids) {
  private static final List<String> TOP_LEVEL_ATTRIBUTES =
      List.of("score", "score-attribute", "role");

  void apply() {
    if (constraints.children().stream().noneMatch(LocationUpgrade::needsUpgrade)) {
      return;
    }
    List<Element> original = List.copyOf(constraints.children());
    constraints.removeChildren(child -> true);
    for (Element constraint : original) {
      Element lifetime = constraint.child("lifetime");
      constraint.removeChildren(child -> child.is("lifetime"));
      if (constraint.is("rsc_location")) {
        split(constraint, lifetime).forEach(constraints::add);
      } else {
        constraints.add(constraint);
      }
    }
  }

  private static boolean needsUpgrade(Element constraint) {
    return constraint.child("lifetime") != null
        || constraint.is("rsc_location") && constraint.children("rule").size() > 1;
  }

  private List<Element> split(Element constraint, Element lifetime) {
    List<Element> rules = constraint.children("rule");
    if (rules.isEmpty()) {
      if (lifetime != null && constraint.has("node")) {
        constraint.add(combineWithLifetime(nodeRule(constraint), lifetime));
        constraint.set("node", null).set("score", null).set("role", null);
      }
      return List.of(constraint);
    }
    List<Element> result = new ArrayList<>();
    for (Element rule : rules) {
      Element single = rules.size() == 1 ? constraint : withoutRules(constraint, rule);
      single.removeChildren(child -> child.is("rule"));
      single.add(lifetime == null ? rule : combineWithLifetime(rule, lifetime));
      result.add(single);
    }
    return result;
  }

  private Element withoutRules(Element constraint, Element rule) {
    Element single = constraint.copyWithoutChildren();
    constraint.children().stream()
        .filter(child -> !child.is("rule"))
        .forEach(child -> single.add(child.copy()));
    return single.set("id", ids.of(constraint.id() + "-" + rule.get("id", rule.get("id-ref"))));
  }

  /** Creates a rule equivalent to a constraint that specifies a node. */
  private Element nodeRule(Element constraint) {
    Element rule =
        new Element("rule")
            .set("id", ids.of(constraint.id() + "-rule"))
            .set("score", constraint.get("score"))
            .set("role", constraint.get("role"));
    rule.add("expression", ids.of(constraint.id() + "-node"))
        .set("attribute", "#uname")
        .set("operation", "eq")
        .set("value", constraint.get("node"));
    return rule;
  }

  /**
   * Returns the conjunction of a rule and a lifetime. If the lifetime has several rules, at least
   * one of them must match.
   */
  private Element combineWithLifetime(Element rule, Element lifetime) {
    Element both = new Element("rule").set("id", ids.of(rule.get("id", "rule") + "-limited"));
    for (String attribute : TOP_LEVEL_ATTRIBUTES) {
      both.set(attribute, rule.get(attribute));
      rule.set(attribute, null);
    }
    both.set("boolean-op", "and");
    both.add(rule);
    List<Element> limits = lifetime.children("rule");
    Element time =
        limits.size() > 1
            ? both.add("rule", ids.of(both.id() + "-lifetime")).set("boolean-op", "or")
            : both;
    for (Element limit : limits) {
      Element copy = limit.copy();
      TOP_LEVEL_ATTRIBUTES.forEach(attribute -> copy.set(attribute, null));
      copy.walk(part -> part.set("id", part.has("id") ? ids.of(part.id() + "-limit") : null));
      time.add(copy);
    }
    return both;
  }
}

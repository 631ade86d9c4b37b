package io.rulemaker.cib;

import java.util.List;

/** Rewrites the forms of a location constraint that schema 4.0 forbids (CF-15). */
record LocationUpgrade(Element configuration, UpgradeIdGenerator ids) {
  private static final List<String> TOP_LEVEL_ATTRIBUTES =
      List.of("score", "score-attribute", "role");

  /** Moves each rule after the first of a constraint to a constraint of its own. */
  void splitRules() {
    for (Element location : configuration.childrenOf("constraints", "rsc_location")) {
      for (Element rule : location.children("rule").stream().skip(1).toList()) {
        Element own = location.copyWithoutChildren().set("id", ids.of(location.id()));
        for (Element set : location.children("resource_set")) {
          own.add(set.copy().set("id", set.has("id") ? ids.of(set.id()) : null));
        }
        rule.detach();
        own.add(rule);
        location.parent().add(own);
      }
    }
  }

  /** Converts the lifetime of a constraint to a condition of each of its rules. */
  void apply() {
    for (Element location : configuration.childrenOf("constraints", "rsc_location")) {
      Element lifetime = location.child("lifetime");
      if (lifetime != null) {
        location.removeChildren(child -> child.is("lifetime"));
        limit(location, lifetime);
      }
    }
  }

  private void limit(Element location, Element lifetime) {
    List<Element> rules = location.children("rule");
    if (rules.isEmpty() && location.has("node")) {
      rules = List.of(nodeRule(location));
      location.set("node", null).set("score", null).set("role", null);
    }
    location.removeChildren(child -> child.is("rule"));
    rules.forEach(rule -> location.add(combineWithLifetime(rule, lifetime)));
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

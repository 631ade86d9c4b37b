package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;

/** Reads the expiry time of a constraint from its rule. */
public final class Lifetime {
  private Lifetime() {}

  /**
   * Returns the unparsed end date of a constraint's rule, or null unless the constraint has exactly
   * one rule and that rule has an end date.
   */
  public static String end(Element constraint) {
    Element rule = constraint.child("rule");
    return rule == null || constraint.children("rule").size() > 1 ? null : ruleExpiry(rule);
  }

  private static String ruleExpiry(Element rule) {
    if (rule.get("boolean-op", "and").equalsIgnoreCase("or") && rule.children().size() > 1) {
      return null;
    }
    for (Element condition : rule.children()) {
      String end = condition.is("rule") ? ruleExpiry(condition) : null;
      if (condition.is("date_expression") && !"gt".equals(condition.get("operation"))) {
        end = condition.get("end");
      }
      if (end != null) {
        return end;
      }
    }
    return null;
  }
}

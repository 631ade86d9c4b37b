package io.rulemaker.harness.generate;

import static io.rulemaker.harness.generate.CibBuilder.add;

import io.rulemaker.cib.Element;

/** Generates random rules with conditions on node attributes, dates, resources and operations. */
record RandomRules(RandomCluster draft) {
  /** Adds a rule with a {@code score} or {@code score-attribute} to a location constraint. */
  Element addLocationRule(Element location, String score) {
    Element rule = rule(location);
    if (draft.percent(15)) {
      rule.set("score-attribute", draft.pick("preference", "site"));
    } else {
      rule.set("score", score);
    }
    conditions(rule, true);
    return rule;
  }

  /** Adds a rule that has only date conditions to an attribute block. */
  void addDateRule(Element block) {
    Element rule = rule(block);
    rule.set("score", "0");
    date(rule);
    if (draft.percent(30)) {
      rule.set("boolean-op", "or");
      date(rule);
    }
  }

  /** Adds a rule with a resource expression to a block of resource defaults. */
  void addResourceDefaultsRule(Element block) {
    Element rule = rule(block);
    Element expression = add(rule, "rsc_expression", "id", draft.cib.id("rexpr"));
    expression.set("class", "ocf").set("provider", draft.pick("heartbeat", "pacemaker"));
    draft.maybeSetAny(50, expression, "type", "Dummy", "Stateful", "remote");
  }

  /** Adds a rule with an operation expression to a block of operation defaults. */
  void addOperationDefaultsRule(Element block) {
    Element rule = rule(block);
    Element expression = add(rule, "op_expression", "id", draft.cib.id("oexpr"));
    expression.set("name", draft.pick("monitor", "start", "stop"));
    draft.maybeSetAny(40, expression, "interval", "10s", "0", "11s");
  }

  private Element rule(Element owner) {
    return owner.insert(0, new Element("rule").set("id", draft.cib.id("rule")));
  }

  private void conditions(Element rule, boolean nested) {
    int count = 1 + draft.upTo(2);
    if (count > 1 && draft.percent(50)) {
      rule.set("boolean-op", "or");
    }
    for (int i = 0; i < count; i++) {
      if (draft.percent(20)) {
        date(rule);
      } else if (nested && draft.percent(10)) {
        conditions(
            add(rule, "rule", "id", draft.cib.id("rule"), "boolean-op", draft.pick("and", "or")),
            false);
      } else {
        attribute(rule);
      }
    }
  }

  private void attribute(Element rule) {
    String operation = draft.pick("eq", "ne", "defined", "not_defined", "lt", "gte");
    boolean compares = operation.equals("lt") || operation.equals("gte");
    Element expression = add(rule, "expression", "id", draft.cib.id("expr"));
    String attribute =
        compares ? "preference" : draft.pick("site", "#uname", "#kind", "preference");
    expression.set("attribute", attribute).set("operation", operation);
    if (compares) {
      expression.set("value", draft.pick("10", "20", "5.5"));
      draft.maybeSetAny(50, expression, "type", "string", "integer", "number", "version");
    } else if (!operation.contains("defined")) {
      expression.set("value", draft.pick("a", "b", draft.randomNodeName(), "remote", "cluster"));
    }
  }

  private void date(Element rule) {
    Element date = add(rule, "date_expression", "id", draft.cib.id("date"));
    switch (draft.upTo(4)) {
      case 0 -> date.set("operation", "gt").set("start", draft.pick("2023-01-01", "2024-06-01"));
      case 1 -> date.set("operation", "lt").set("end", draft.pick("2023-01-01", "2024-06-01"));
      case 2 -> {
        date.set("operation", "in_range").set("start", draft.pick("2023-11-01", "2023-12-01"));
        if (draft.percent(50)) {
          date.set("end", "2024-01-01");
        } else {
          add(date, "duration", "id", draft.cib.id("dur"), draft.pick("days", "months"), "2");
        }
      }
      default -> {
        Element spec =
            add(date.set("operation", "date_spec"), "date_spec", "id", draft.cib.id("spec"));
        // The date values are chosen around the decision time, Tuesday 2023-11-14 22:13 UTC.
        spec.set("hours", draft.pick("0-8", "9-23", "22"));
        draft.maybeSetAny(50, spec, "weekdays", "1-5", "6-7", "2");
      }
    }
  }
}

package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.Set;

/**
 * Parses rules: {@code rule [$id=] [$role=] [SCORE:] EXPRESSION [and|or EXPRESSION]…}. Also accepts
 * the pcs forms {@code ( EXPRESSION … )}, {@code resource CLASS:PROVIDER:TYPE} and {@code op NAME}.
 */
record RuleReader(StatementCursor words, UniqueIdGenerator ids) {
  static final Set<String> COMPARISONS = Set.of("eq", "ne", "lt", "gt", "lte", "gte");
  static final Set<String> CALENDAR =
      Set.of(
          "seconds",
          "minutes",
          "hours",
          "monthdays",
          "weekdays",
          "yeardays",
          "yearsdays",
          "days",
          "months",
          "weeks",
          "years",
          "weekyears",
          "moon");

  private static final Set<String> TYPES = Set.of("integer", "number", "string", "version");

  /**
   * Parses a rule whose leading keyword has already been consumed.
   *
   * @param defaultScore the default score; null for no default
   */
  Element read(String owner, String defaultScore) throws EditException {
    Element rule = new Element("rule");
    String id = null;
    String role = null;
    while (words.peek().startsWith("$") || words.peek().startsWith("role=")) {
      StatementCursor.Pair pair = words.nextPair();
      switch (pair.name()) {
        case "$id-ref" -> {
          return rule.set("id-ref", pair.value());
        }
        case "$id" -> id = pair.value();
        case "$role", "role" -> role = pair.value();
        default -> throw words.error("unexpected '" + pair.name() + "' in a rule");
      }
    }
    rule.set("id", ids.of(id == null ? owner + "-rule" : id)).set("role", role);
    readScore(rule, defaultScore);
    readExpressions(rule);
    return rule;
  }

  /** Parses the score: a number, or the name of an attribute that holds the score. */
  private void readScore(Element rule, String defaultScore) {
    String label = words.takeLabel();
    String score = label == null ? defaultScore : Scores.read(label);
    rule.set("score", score).set("score-attribute", score == null ? label : null);
  }

  private void readExpressions(Element rule) throws EditException {
    String operator = null;
    rule.add(expression(rule.id()));
    while (words.peek().equals("and") || words.peek().equals("or")) {
      String next = words.next("'and' or 'or'");
      if (operator != null && !operator.equals(next)) {
        throw words.error("a rule cannot mix 'and' and 'or'; write two rules");
      }
      operator = next;
      rule.add(expression(rule.id()));
    }
    if ("or".equals(operator)) {
      rule.set("boolean-op", "or");
    }
    Element first = rule.children().get(0);
    // The whole expression is in parentheses, so remove the redundant nested rule.
    if (operator == null && first.is("rule")) {
      first.detach();
      rule.set("boolean-op", first.get("boolean-op"));
      first.children().forEach(child -> rule.add(child.copy()));
    }
  }

  private Element expression(String rule) throws EditException {
    if (words.take("(")) {
      Element inner = new Element("rule").set("id", ids.of(rule + "-rule")).set("score", "0");
      readExpressions(inner);
      if (!words.take(")")) {
        throw words.error("missing ')' in the rule");
      }
      return inner.children().size() > 1 ? inner : inner.children().get(0).copy();
    }
    String id = ids.of(rule + "-expression");
    String word = words.next("the expression of the rule");
    boolean isAttributeName = COMPARISONS.contains(words.peek());
    if (word.equals("resource") && !isAttributeName) {
      return agent(words.next("CLASS:PROVIDER:TYPE")).set("id", id);
    }
    if (word.equals("op") && !isAttributeName) {
      return new Element("op_expression")
          .set("name", words.next("the operation"))
          .set("interval", words.takePair("interval"))
          .set("id", id);
    }
    if (word.equals("defined") || word.equals("not_defined")) {
      return new Element("expression")
          .set("operation", word)
          .set("attribute", words.next("the attribute"))
          .set("id", id);
    }
    if (word.equals("date")) {
      return date(id);
    }
    String operation = words.next("a comparison");
    int colon = operation.indexOf(':');
    String comparison = operation.substring(colon + 1);
    if (!COMPARISONS.contains(comparison)) {
      throw words.error(
          "invalid comparison '" + operation + "'; expected ATTRIBUTE eq|ne|lt|gt|lte|gte VALUE");
    }
    String type = colon < 0 ? null : operation.substring(0, colon);
    String value = words.next("the value");
    boolean ends = !words.has() || Set.of("and", "or", ")").contains(words.peek());
    if (TYPES.contains(value) && !ends && !words.atPair()) {
      type = value;
      value = words.next("the value");
    }
    return new Element("expression")
        .set("attribute", word)
        .set("operation", comparison)
        .set("value", value)
        .set("type", type)
        .set("id", id);
  }

  /** Builds an expression that matches resources by agent; empty parts match anything. */
  private static Element agent(String name) {
    String[] parts = name.split(":", -1);
    Element expression = new Element("rsc_expression");
    String[] names = {"class", "provider", "type"};
    for (int i = 0; i < parts.length && i < names.length; i++) {
      expression.set(
          names[parts.length == 2 && i == 1 ? 2 : i], parts[i].isEmpty() ? null : parts[i]);
    }
    return expression;
  }

  private Element date(String id) throws EditException {
    String operation = words.next("lt, gt, in or spec");
    Element date = new Element("date_expression");
    switch (operation) {
      case "lt" -> date.set("operation", "lt").set("end", words.next("the time"));
      case "gt" -> date.set("operation", "gt").set("start", words.next("the time"));
      case "in", "in_range" -> inRange(date, id);
      case "spec", "date_spec" -> {
        date.set("operation", "date_spec");
        calendar(date.add("date_spec", ids.of(id + "-date_spec")));
      }
      default ->
          throw words.error(
              "invalid date operation '" + operation + "'; expected date lt|gt|in|spec …");
    }
    return date.set("id", id);
  }

  /** Parses {@code start=A end=B} or pcs's {@code A to B}. A duration may replace the end. */
  private void inRange(Element date, String id) throws EditException {
    date.set("operation", "in_range");
    String start = words.takePair("start");
    if (start == null && words.has() && !words.atPair() && !words.peek().equals("to")) {
      start = words.next("the time");
    }
    date.set("start", start);
    String end = words.takePair("end");
    if (end == null && words.take("to") && !words.take("duration")) {
      end = words.next("the time");
    }
    date.set("end", end);
    if (end == null) {
      calendar(date.add("duration", ids.of(id + "-duration")));
    }
  }

  private void calendar(Element spec) throws EditException {
    boolean any = false;
    while (words.atPair() && CALENDAR.contains(words.peek().split("=", 2)[0])) {
      StatementCursor.Pair pair = words.nextPair();
      spec.set(pair.name(), pair.value());
      any = true;
    }
    if (!any) {
      throw words.error("a date expression requires values such as hours=9-17 or end=2027-01-01");
    }
  }
}

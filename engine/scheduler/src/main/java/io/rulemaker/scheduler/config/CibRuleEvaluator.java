package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates the rule language of the CIB (CF-20 to CF-23). */
public final class CibRuleEvaluator {
  /** The maximum nesting depth of rules, including references. */
  private static final int MAX_DEPTH = 100;

  private static final Pattern PLACEHOLDER = Pattern.compile("%([0-9])");

  private CibRuleEvaluator() {}

  /**
   * Returns whether a {@code <rule>} passes. Also requests a scheduler recheck for the time when a
   * date condition may change the result.
   */
  public static boolean passes(Cluster cluster, Element rule, RuleInput input) {
    return rule(cluster, rule, input, 0);
  }

  /**
   * Replaces the placeholders {@code %0} to {@code %9} with regular expression groups. A
   * placeholder for a missing group is removed (CF-21).
   *
   * @param matches the matched groups, starting with the whole match; null leaves the text
   *     unchanged
   */
  public static String substitute(String text, List<String> matches) {
    if (text == null || matches == null || text.indexOf('%') < 0) {
      return text;
    }
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(
            placeholder -> {
              int index = Integer.parseInt(placeholder.group(1));
              String match = index < matches.size() ? matches.get(index) : null;
              return match == null ? "" : Matcher.quoteReplacement(match);
            });
  }

  /** Reports the malformed conditions of a rule, without following references to other rules. */
  public static void check(Cluster cluster, Element rule) {
    if (rule.has("id-ref")) {
      return;
    }
    operator(cluster, rule);
    for (Element child : rule.children()) {
      if (child.is("rule")) {
        check(cluster, child);
      } else {
        condition(cluster, child, RuleInput.none(), 0);
      }
    }
  }

  private static boolean rule(Cluster cluster, Element written, RuleInput input, int depth) {
    Element rule = cluster.document.resolve(written);
    if (rule == null || depth > MAX_DEPTH) {
      return malformed(
          cluster, written, "id-ref '" + written.get("id-ref") + "' cannot be resolved");
    }
    Boolean or = operator(cluster, rule);
    if (or == null) {
      return false;
    }
    boolean passes = true;
    for (Element child : rule.children()) {
      passes = condition(cluster, child, input, depth);
      if (passes == or) {
        return passes;
      }
    }
    return passes;
  }

  /** Returns true for {@code or}, false for {@code and}, and null for an invalid operator. */
  private static Boolean operator(Cluster cluster, Element rule) {
    String operator = rule.get("boolean-op", "and");
    boolean or = operator.equalsIgnoreCase("or");
    if (!or && !operator.equalsIgnoreCase("and")) {
      malformed(cluster, rule, "invalid boolean-op '" + operator + "', expected 'and' or 'or'");
      return null;
    }
    return or;
  }

  private static boolean condition(Cluster cluster, Element child, RuleInput input, int depth) {
    return switch (child.name()) {
      case "rule" -> rule(cluster, child, input, depth + 1);
      case "expression" -> AttributeCondition.passes(cluster, child, input);
      case "date_expression" -> DateCondition.passes(cluster, child);
      case "rsc_expression" ->
          matches(child.get("class"), input.agent().agentClass())
              && matches(child.get("provider"), input.agent().provider())
              && matches(child.get("type"), input.agent().type());
      case "op_expression" -> operation(cluster, child, input);
      default -> malformed(cluster, child, "<" + child.name() + "> is not allowed in a rule");
    };
  }

  private static boolean matches(String wanted, String actual) {
    return wanted == null || wanted.equals(actual);
  }

  private static boolean operation(Cluster cluster, Element condition, RuleInput input) {
    String name = condition.get("name");
    if (name == null) {
      return malformed(cluster, condition, "the attribute 'name' is missing");
    }
    String text = condition.get("interval");
    OptionalLong interval = Durations.interval(text);
    if (text != null && interval.isEmpty()) {
      return malformed(cluster, condition, "invalid interval '" + text + "'");
    }
    return name.equals(input.operation())
        && (text == null
            || (input.intervalMs() != null && input.intervalMs() == interval.getAsLong()));
  }

  static boolean malformed(Cluster cluster, Element condition, String why) {
    cluster.error(
        Code.INVALID_CONDITION,
        condition,
        why + "; the condition evaluates to false",
        "correct the rule");
    return false;
  }
}

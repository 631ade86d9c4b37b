package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Cluster;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates an {@code <expression>} condition on a node attribute (CF-21). */
final class AttributeCondition {
  private static final Pattern NUMBER =
      Pattern.compile("\\s*([+-]?(?:\\d+\\.?\\d*|\\.\\d+)(?:[eE][+-]?\\d+)?)");

  private static final Set<String> SOURCES = Set.of("literal", "param", "meta");
  private static final Set<String> TYPES = Set.of("string", "integer", "number", "version");

  private AttributeCondition() {}

  static boolean passes(Cluster cluster, Element condition, RuleInput input) {
    String attribute = condition.get("attribute");
    String operation = condition.get("operation", "").toLowerCase(Locale.ROOT);
    if (attribute == null) {
      return CibRuleEvaluator.malformed(cluster, condition, "the expression has no 'attribute'");
    }
    String name = CibRuleEvaluator.substitute(attribute, input.matches());
    String actual = input.nodeAttribute() == null ? null : input.nodeAttribute().apply(name);
    switch (operation) {
      case "defined", "not_defined":
        if (condition.has("value")) {
          return CibRuleEvaluator.malformed(cluster, condition, operation + " takes no value");
        }
        return (actual != null) == operation.equals("defined");
      case "eq", "ne", "lt", "lte", "gt", "gte":
        return compares(cluster, condition, operation, actual, input);
      default:
        return CibRuleEvaluator.malformed(
            cluster, condition, "unknown operation '" + operation + "'");
    }
  }

  private static boolean compares(
      Cluster cluster, Element condition, String operation, String actual, RuleInput input) {
    String why = findSyntaxError(condition);
    if (why != null) {
      return CibRuleEvaluator.malformed(cluster, condition, why);
    }
    String reference = reference(condition, input);
    boolean equality = operation.equals("eq") || operation.equals("ne");
    if (!equality && (actual == null || reference == null)) {
      return false;
    }
    String type = condition.get("type", defaultType(equality, actual, reference));
    return holds(operation, compare(type.toLowerCase(Locale.ROOT), actual, reference));
  }

  /** Returns why a comparison is malformed, or null if it is valid. */
  private static String findSyntaxError(Element condition) {
    if (!condition.has("value")) {
      return "the expression has no 'value'";
    }
    String source = condition.get("value-source", "literal");
    if (!SOURCES.contains(source.toLowerCase(Locale.ROOT))) {
      return "unknown value-source '" + source + "'";
    }
    String type = condition.get("type", "string");
    if (!TYPES.contains(type.toLowerCase(Locale.ROOT))) {
      return "unknown type '" + type + "'";
    }
    return null;
  }

  private static String reference(Element condition, RuleInput input) {
    UnaryOperator<String> source =
        switch (condition.get("value-source", "literal").toLowerCase(Locale.ROOT)) {
          case "param" -> input.parameter();
          case "meta" -> input.meta();
          default -> UnaryOperator.identity();
        };
    return source == null ? null : source.apply(condition.get("value"));
  }

  private static String defaultType(boolean equality, String actual, String reference) {
    if (equality) {
      return "string";
    }
    return actual.indexOf('.') >= 0 || reference.indexOf('.') >= 0 ? "number" : "integer";
  }

  private static boolean holds(String operation, int order) {
    return switch (operation) {
      case "eq" -> order == 0;
      case "ne" -> order != 0;
      case "lt" -> order < 0;
      case "lte" -> order <= 0;
      case "gt" -> order > 0;
      default -> order >= 0;
    };
  }

  /**
   * Compares two values as the given type, or as text if either cannot be parsed. A null value
   * sorts first.
   */
  private static int compare(String type, String actual, String reference) {
    if (actual == null || reference == null) {
      return Boolean.compare(actual != null, reference != null);
    }
    Integer order =
        switch (type) {
          case "integer" -> compareIntegers(actual, reference);
          case "number" -> compareNumbers(actual, reference);
          case "version" -> Versions.compare(actual, reference);
          default -> null;
        };
    return order != null ? order : actual.compareToIgnoreCase(reference);
  }

  private static Integer compareIntegers(String a, String b) {
    OptionalLong x = Integers.parse(a);
    OptionalLong y = Integers.parse(b);
    return x.isEmpty() || y.isEmpty() ? null : Long.compare(x.getAsLong(), y.getAsLong());
  }

  private static Integer compareNumbers(String a, String b) {
    Matcher x = NUMBER.matcher(a);
    Matcher y = NUMBER.matcher(b);
    return x.lookingAt() && y.lookingAt()
        ? Double.compare(Double.parseDouble(x.group(1)), Double.parseDouble(y.group(1)))
        : null;
  }
}

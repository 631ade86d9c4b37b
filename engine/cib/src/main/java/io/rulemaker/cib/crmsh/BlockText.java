package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Typography;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Formats attribute blocks and rules in crmsh syntax.
 *
 * @param referenced the IDs that other elements refer to, which must therefore be printed
 */
record BlockText(Set<String> referenced) {
  /** The separator that continues a statement on the next line. */
  static final String CONTINUATION = " \\\n\t";

  /** Formats a block, preceded by its keyword. */
  String of(String keyword, Element block) {
    if (block.has("id-ref")) {
      return keyword + " " + pair("$id-ref", block.get("id-ref"));
    }
    return keyword + idIfReferenced(block) + contents(block, false);
  }

  /**
   * Formats the score, rule and values of a block, each preceded by a space.
   *
   * @param valuesOnly whether to omit the score
   */
  String contents(Element block, boolean valuesOnly) {
    StringBuilder out = new StringBuilder();
    if (block.has("score") && !valuesOnly) {
      out.append(' ').append(Scores.show(block.get("score"))).append(':');
    }
    for (Element child : block.children()) {
      if (child.is("rule")) {
        out.append(" rule").append(rule(child));
      } else if (child.has("id-ref")) {
        String name = child.has("name") ? ":" + child.get("name") : "";
        out.append(" @").append(child.get("id-ref")).append(name);
      } else {
        String name = child.get("name", "");
        String id = referenced.contains(child.id()) ? "$" + child.id() + ":" : "";
        out.append(' ').append(pair(id + name, child.get("value", "")));
      }
    }
    return out.toString();
  }

  /**
   * Returns {@code $id=ID} with a leading space, or an empty string if nothing refers to the
   * element.
   */
  String idIfReferenced(Element element) {
    return element.id() != null && referenced.contains(element.id())
        ? " " + pair("$id", element.id())
        : "";
  }

  /** Formats a rule without the {@code rule} keyword. The result starts with a space. */
  String rule(Element rule) {
    if (rule.has("id-ref")) {
      return " " + pair("$id-ref", rule.get("id-ref"));
    }
    StringBuilder out = new StringBuilder(idIfReferenced(rule));
    if (rule.has("role")) {
      out.append(' ').append(pair("$role", rule.get("role")));
    }
    if (rule.has("score") || rule.has("score-attribute")) {
      String score =
          rule.has("score") ? Scores.show(rule.get("score")) : rule.get("score-attribute");
      out.append(' ').append(quoted(score)).append(':');
    }
    List<String> expressions = new ArrayList<>();
    rule.children().forEach(child -> expressions.add(expression(child)));
    return out + " " + String.join(" " + rule.get("boolean-op", "and") + " ", expressions);
  }

  private static String expression(Element expression) {
    String operation = expression.get("operation", "");
    if (expression.is("date_expression")) {
      return date(expression, operation);
    }
    String attribute = quoted(expression.get("attribute", ""));
    if (operation.equals("defined") || operation.equals("not_defined")) {
      return operation + " " + attribute;
    }
    String type = expression.has("type") ? expression.get("type") + ":" : "";
    return attribute + " " + type + operation + " " + quoted(expression.get("value", ""));
  }

  private static String date(Element expression, String operation) {
    return switch (operation) {
      case "lt" -> "date lt " + quoted(expression.get("end", ""));
      case "gt" -> "date gt " + quoted(expression.get("start", ""));
      case "date_spec" -> "date spec" + calendar(expression.child("date_spec"));
      default ->
          "date in"
              + optional(expression, "start")
              + optional(expression, "end")
              + calendar(expression.child("duration"));
    };
  }

  private static String calendar(Element spec) {
    return spec == null ? "" : attributes(spec, Set.of("id"));
  }

  /** Formats the attributes of an element, each preceded by a space. */
  static String attributes(Element element, Set<String> excluded) {
    StringBuilder out = new StringBuilder();
    element.forEachAttribute(
        (name, value) -> {
          if (!excluded.contains(name)) {
            out.append(' ').append(pair(name, value));
          }
        });
    return out.toString();
  }

  /**
   * Returns {@code NAME=VALUE} with a leading space, or an empty string if the attribute is absent.
   */
  static String optional(Element element, String attribute) {
    return element.has(attribute) ? " " + pair(attribute, element.get(attribute)) : "";
  }

  static String pair(String name, String value) {
    return name + "=" + quoted(value);
  }

  /** Returns a word, quoted if necessary. */
  static String quoted(String word) {
    boolean plain =
        !word.isEmpty() && word.chars().noneMatch(BlockText::needsQuotes) && !word.equals("#");
    return plain ? word : '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns whether the lexer could take a character for syntax, or reject it. */
  private static boolean needsQuotes(int c) {
    String syntax =
        "\"'\\" + Typography.DOUBLE_QUOTES + Typography.SINGLE_QUOTES + Typography.DASHES;
    return c <= ' '
        || syntax.indexOf(c) >= 0
        || Character.isSpaceChar(c)
        || Character.isISOControl(c)
        || Character.getType(c) == Character.FORMAT;
  }
}

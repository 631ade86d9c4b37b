package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Call;
import io.rulemaker.rules.language.Syntax.Cast;
import io.rulemaker.rules.language.Syntax.Choice;
import io.rulemaker.rules.language.Syntax.Element;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.Member;
import io.rulemaker.rules.language.Syntax.Name;
import io.rulemaker.rules.language.Syntax.New;
import io.rulemaker.rules.language.Syntax.Unary;
import io.rulemaker.rules.language.Syntax.Values;
import java.util.List;

/** Formats expressions in source syntax for use in messages. */
final class ExpressionFormatter {
  private ExpressionFormatter() {}

  static String sourceOf(Expression expression) {
    if (expression instanceof Literal literal) {
      return literal.value() instanceof String text
          ? "\"" + PolicyStrings.abbreviate(text) + "\""
          : String.valueOf(literal.value());
    } else if (expression instanceof Name name) {
      return name.name();
    } else if (expression instanceof Member member) {
      return sourceOf(member.of()) + "." + member.name();
    } else if (expression instanceof Call call) {
      String begin = call.of() == null ? "" : sourceOf(call.of()) + ".";
      return begin + call.name() + list(call.arguments());
    } else if (expression instanceof Binary binary) {
      return sourceOf(binary.left()) + " " + binary.operator() + " " + sourceOf(binary.right());
    } else if (expression instanceof Unary unary) {
      return unary.operator() + sourceOf(unary.of());
    } else if (expression instanceof Element element) {
      return sourceOf(element.of()) + "[" + sourceOf(element.key()) + "]";
    } else if (expression instanceof Values values) {
      return list(values.values());
    } else if (expression instanceof Cast cast) {
      return "(" + cast.type() + ") " + sourceOf(cast.of());
    } else if (expression instanceof Choice choice) {
      return sourceOf(choice.condition()) + " ? …";
    }
    return "new " + ((New) expression).type();
  }

  private static String list(List<Expression> values) {
    return values.isEmpty()
        ? "()"
        : "( "
            + String.join(", ", values.stream().map(ExpressionFormatter::sourceOf).toList())
            + " )";
  }
}

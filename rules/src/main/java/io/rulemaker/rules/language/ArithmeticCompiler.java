package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;

import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import java.util.function.BiConsumer;

/** Type-checks and compiles arithmetic and string concatenation. */
record ArithmeticCompiler(ExpressionCompiler expressions, BiConsumer<Integer, String> warnings) {

  CompiledExpression number(Expression expression, Scope scope, Frame frame, String operator) {
    CompiledExpression code = expressions.compile(expression, scope, frame);
    if (code.type().fits(Type.NUMBER)) {
      return code;
    }
    String source = sourceOf(expression);
    String remedy =
        code.type().is(Type.TEXT)
            ? "convert it with number( " + source + ", 0 )"
            : "use a numeric value";
    throw new Diagnostic(
        expression.line(),
        "operator '%s' requires numbers, but '%s' is %s; %s"
            .formatted(operator, source, code.type(), remedy));
  }

  CompiledExpression arithmetic(Binary binary, Scope scope, Frame frame) {
    String operator = binary.operator();
    if (operator.equals("+")) {
      CompiledExpression left = expressions.compile(binary.left(), scope, frame);
      CompiledExpression right = expressions.compile(binary.right(), scope, frame);
      if (left.type().is(Type.TEXT) || right.type().is(Type.TEXT)) {
        warnOnConcatenation(binary);
        return new CompiledExpression(
            Type.TEXT, facts -> concatenate(left.value(facts), right.value(facts)));
      }
    }
    CompiledExpression left = number(binary.left(), scope, frame, operator);
    CompiledExpression right = number(binary.right(), scope, frame, operator);
    return new CompiledExpression(
        Type.NUMBER,
        facts ->
            left.value(facts) instanceof Number a && right.value(facts) instanceof Number b
                ? applyOperator(a, operator, b)
                : null);
  }

  /**
   * Warns when a number is added to a string, because the result is a concatenation: "7" + 1 is
   * "71".
   */
  private void warnOnConcatenation(Binary binary) {
    if (!(binary.left() instanceof Literal)
        && binary.right() instanceof Literal literal
        && literal.value() instanceof Number) {
      String text = sourceOf(binary.left());
      warnings.accept(
          binary.line(),
          "appends %1$s to the string '%2$s'; to add numbers, write number( %2$s )"
              .formatted(literal.value(), text));
    }
  }

  private static Object concatenate(Object a, Object b) {
    return a == null || b == null
        ? null
        : Functions.named("text.concat").get(0).call(new Object[] {a.toString(), b.toString()});
  }

  private static Number applyOperator(Number a, String operator, Number b) {
    boolean whole = Numbers.whole(a) && Numbers.whole(b);
    if (whole && b.longValue() == 0 && (operator.equals("/") || operator.equals("%"))) {
      throw new EvaluationException("division by zero; check the divisor in an earlier condition");
    }
    return switch (operator) {
      case "+" -> Numbers.add(a, b);
      case "-" -> Numbers.subtract(a, b);
      case "*" -> Numbers.multiply(a, b);
      case "/" ->
          whole ? a.longValue() / b.longValue() : (Number) (a.doubleValue() / b.doubleValue());
      default ->
          whole ? a.longValue() % b.longValue() : (Number) (a.doubleValue() % b.doubleValue());
    };
  }
}

package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import java.util.function.BiConsumer;

/** Type-checks and compiles arithmetic and string concatenation. */
final class ArithmeticCompiler {
  private final ExpressionCompiler expressions;
  private final BiConsumer<Integer, String> warnings;

  /** Creates a compiler for the arithmetic expressions of one rule. */
  ArithmeticCompiler(ExpressionCompiler expressions, BiConsumer<Integer, String> warnings) {
    this.expressions = expressions;
    this.warnings = warnings;
  }

  CompiledExpression number(Expression expression, Scope scope, Frame frame, String operator) {
    CompiledExpression code = expressions.compile(expression, scope, frame);
    if (code.type().is(Type.TEXT)) {
      throw new Refusal(
          expression.line(),
          "operator '"
              + operator
              + "' requires numbers, but '"
              + ExpressionFormatter.shown(expression)
              + "' is a string; convert it with number( "
              + ExpressionFormatter.shown(expression)
              + ", 0 )");
    }
    if (!code.type().fits(Type.NUMBER)) {
      throw new Refusal(
          expression.line(),
          "operator '"
              + operator
              + "' requires numbers, but '"
              + ExpressionFormatter.shown(expression)
              + "' is "
              + code.type()
              + "; use a numeric value");
    }
    return code;
  }

  CompiledExpression arithmetic(Binary binary, Scope scope, Frame frame) {
    String operator = binary.operator();
    if (operator.equals("+")) {
      CompiledExpression left = expressions.compile(binary.left(), scope, frame);
      CompiledExpression right = expressions.compile(binary.right(), scope, frame);
      if (left.type().is(Type.TEXT) || right.type().is(Type.TEXT)) {
        warnOnConcatenation(binary);
        return new CompiledExpression(
            Type.TEXT, facts -> joined(left.value(facts), right.value(facts)));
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

  /** Warns when a number is added to a string, which concatenates them: "7" + 1 is "71". */
  private void warnOnConcatenation(Binary binary) {
    if (!(binary.left() instanceof Literal)
        && binary.right() instanceof Literal literal
        && literal.value() instanceof Number) {
      String text = ExpressionFormatter.shown(binary.left());
      warnings.accept(
          binary.line(),
          "appends "
              + literal.value()
              + " to the string '"
              + text
              + "'; to add numbers, write number( "
              + text
              + " )");
    }
  }

  private static Object joined(Object a, Object b) {
    return a == null || b == null
        ? null
        : Functions.named("text.concat").get(0).call(new Object[] {a.toString(), b.toString()});
  }

  private static Number applyOperator(Number a, String operator, Number b) {
    boolean whole = Numbers.whole(a) && Numbers.whole(b);
    if (whole && b.longValue() == 0 && (operator.equals("/") || operator.equals("%"))) {
      throw new Fault("division by zero; check the divisor in an earlier condition");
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

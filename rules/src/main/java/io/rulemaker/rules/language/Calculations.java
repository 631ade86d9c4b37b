package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import java.util.function.BiConsumer;

/** Type-checks and compiles arithmetic and string concatenation. */
final class Calculations {
  private final Expressions expressions;
  private final BiConsumer<Integer, String> warnings;

  /** Creates a compiler for the arithmetic expressions of one rule. */
  Calculations(Expressions expressions, BiConsumer<Integer, String> warnings) {
    this.expressions = expressions;
    this.warnings = warnings;
  }

  Code number(Expression expression, Scope scope, Frame frame, String operator) {
    Code code = expressions.compile(expression, scope, frame);
    if (code.type().is(Type.TEXT)) {
      throw new Refusal(
          expression.line(),
          "["
              + operator
              + "] needs numbers, and ["
              + Wording.shown(expression)
              + "] is a text; write number( "
              + Wording.shown(expression)
              + ", 0 )");
    }
    if (!code.type().fits(Type.NUMBER)) {
      throw new Refusal(
          expression.line(),
          "["
              + operator
              + "] needs numbers, and ["
              + Wording.shown(expression)
              + "] is "
              + code.type()
              + "; change it");
    }
    return code;
  }

  Code arithmetic(Binary binary, Scope scope, Frame frame) {
    String operator = binary.operator();
    if (operator.equals("+")) {
      Code left = expressions.compile(binary.left(), scope, frame);
      Code right = expressions.compile(binary.right(), scope, frame);
      if (left.type().is(Type.TEXT) || right.type().is(Type.TEXT)) {
        warnOfJoining(binary);
        return new Code(Type.TEXT, facts -> joined(left.value(facts), right.value(facts)));
      }
    }
    Code left = number(binary.left(), scope, frame, operator);
    Code right = number(binary.right(), scope, frame, operator);
    return new Code(
        Type.NUMBER,
        facts ->
            left.value(facts) instanceof Number a && right.value(facts) instanceof Number b
                ? calculated(a, operator, b)
                : null);
  }

  /** Warns when a number is added to a string, which concatenates them: "7" + 1 is "71". */
  private void warnOfJoining(Binary binary) {
    if (!(binary.left() instanceof Literal)
        && binary.right() instanceof Literal literal
        && literal.value() instanceof Number) {
      String text = Wording.shown(binary.left());
      warnings.accept(
          binary.line(),
          "writes "
              + literal.value()
              + " behind the text ["
              + text
              + "]; write number( "
              + text
              + " ) to add it");
    }
  }

  private static Object joined(Object a, Object b) {
    return a == null || b == null
        ? null
        : Functions.named("text.concat").get(0).call(new Object[] {a.toString(), b.toString()});
  }

  private static Number calculated(Number a, String operator, Number b) {
    boolean whole = Numbers.whole(a) && Numbers.whole(b);
    if (whole && b.longValue() == 0 && (operator.equals("/") || operator.equals("%"))) {
      throw new Fault("division by 0; ask for another value first");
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

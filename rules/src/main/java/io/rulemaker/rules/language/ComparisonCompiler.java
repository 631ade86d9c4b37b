package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;

import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Call;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.Values;
import java.util.List;
import java.util.function.BiConsumer;

/** Type-checks and compiles comparisons, whose operands must have compatible types. */
record ComparisonCompiler(
    ExpressionCompiler expressions, CallCompiler calls, BiConsumer<Integer, String> warnings) {
  private static final List<String> RELATIONAL_OPERATORS = List.of("<", ">", "<=", ">=");

  CompiledExpression comparison(Binary binary, Scope scope, Frame frame) {
    CompiledExpression left = expressions.compile(binary.left(), scope, frame);
    CompiledExpression right = expressions.compile(binary.right(), scope, frame);
    String operator = binary.operator();
    return switch (operator) {
      case "matches" ->
          calls.apply(
              new Call(binary.left(), "matches", List.of(binary.right()), binary.line()),
              "matches",
              Functions.named("text.matches"),
              List.of(requireString(left, binary.left(), operator), right));
      case "contains" -> contains(binary, left, right, scope);
      case "in", "memberOf" ->
          contains(
              new Binary(operator, binary.right(), binary.left(), binary.line()),
              right,
              left,
              scope);
      default -> compareValues(binary, left, right);
    };
  }

  private static CompiledExpression requireString(
      CompiledExpression code, Expression expression, String operator) {
    if (!code.type().fits(Type.TEXT)) {
      throw new Diagnostic(
          expression.line(),
          "operator '%s' requires strings, but '%s' is %s; compare it with =="
              .formatted(operator, sourceOf(expression), code.type()));
    }
    return code;
  }

  private CompiledExpression contains(
      Binary binary, CompiledExpression container, CompiledExpression item, Scope scope) {
    if (binary.left() instanceof Values values) {
      // Type-check each list value as an operand of ==, so that the same errors are reported.
      for (Expression value : values.values()) {
        CompiledExpression constant = expressions.compile(value, scope, new Frame());
        commonOperandType(binary, item.type(), constant.type(), binary.right(), value);
      }
      boolean numbers =
          item.type().is(Type.TEXT)
              && values.values().stream().allMatch(ComparisonCompiler::isNumberLiteral);
      return new CompiledExpression(
          Type.BOOLEAN,
          facts -> {
            Object wanted = item.value(facts);
            if (wanted == null) {
              // Treat a missing value the same way as the == operator does.
              return item.type().is(Type.NUMBER) || numbers ? null : false;
            }
            return Functions.contains(
                container.value(facts), numbers ? Numbers.of(wanted) : wanted);
          });
    }
    if (!container.type().is(Type.LIST) && !container.type().is(Type.MAP)) {
      requireString(container, binary.left(), binary.operator());
    }
    return new CompiledExpression(
        Type.BOOLEAN,
        facts -> {
          Object of = container.value(facts);
          return of == null ? null : Functions.contains(of, item.value(facts));
        });
  }

  private static boolean isNumberLiteral(Expression expression) {
    return expression instanceof Literal literal && literal.value() instanceof Number;
  }

  private CompiledExpression compareValues(
      Binary binary, CompiledExpression left, CompiledExpression right) {
    String operator = binary.operator();
    if (left.type().is(Type.NULL) || right.type().is(Type.NULL)) {
      if (RELATIONAL_OPERATORS.contains(operator)) {
        throw new Diagnostic(binary.line(), "'null' cannot be compared with < or >; use == or !=");
      }
      boolean equal = operator.equals("==");
      return new CompiledExpression(
          Type.BOOLEAN, facts -> (left.value(facts) == right.value(facts)) == equal);
    }
    Type common =
        commonOperandType(binary, left.type(), right.type(), binary.left(), binary.right());
    CompiledExpression a = convert(left, common);
    CompiledExpression b = convert(right, common);
    return new CompiledExpression(
        Type.BOOLEAN,
        facts -> {
          Object x = a.value(facts);
          Object y = b.value(facts);
          if (x == null || y == null) {
            boolean known = !common.is(Type.NUMBER) && !RELATIONAL_OPERATORS.contains(operator);
            return known ? (Object) ((x == y) == operator.equals("==")) : null;
          }
          return switch (operator) {
            case "==" -> Functions.same(x, y);
            case "!=" -> !Functions.same(x, y);
            case "<" -> Functions.compare(x, y) < 0;
            case ">" -> Functions.compare(x, y) > 0;
            case "<=" -> Functions.compare(x, y) <= 0;
            default -> Functions.compare(x, y) >= 0;
          };
        });
  }

  /** Returns the common type in which two operands are compared. */
  private Type commonOperandType(
      Binary binary, Type a, Type b, Expression first, Expression second) {
    if (a.is(b)) {
      warnOnSuspiciousComparison(binary, a, b, first, second);
      return a;
    }
    if (a.is(Type.ANY) || b.is(Type.ANY)) {
      return Type.ANY;
    }
    if (a.is(Type.TEXT) && b.is(Type.NUMBER) || b.is(Type.TEXT) && a.is(Type.NUMBER)) {
      Expression text = a.is(Type.TEXT) ? first : second;
      if (text instanceof Literal literal) {
        throw new Diagnostic(
            binary.line(),
            "'%s' is a number, but %s is a string; %s"
                .formatted(
                    sourceOf(text == first ? second : first),
                    sourceOf(literal),
                    ForeignSyntax.number(literal.value())));
      }
      return Type.NUMBER;
    }
    if (a.is(Type.TEXT) && b.is(Type.BOOLEAN)) {
      return Type.TEXT;
    }
    if (a.is(Type.BOOLEAN)) {
      throw new Diagnostic(
          binary.line(),
          "'%1$s' is a boolean, but '%2$s' is %3$s; write '%1$s' or '!%1$s'"
              .formatted(sourceOf(first), sourceOf(second), b));
    }
    if (a.raw().isEnum() && second instanceof Literal literal && b.is(Type.TEXT)) {
      ExpressionCompiler.constant(a.raw(), (String) literal.value(), binary.line());
      return Type.TEXT;
    }
    throw new Diagnostic(
        binary.line(),
        "cannot compare '%s' (%s) with '%s' (%s); compare values of the same type"
            .formatted(sourceOf(first), a, sourceOf(second), b));
  }

  private void warnOnSuspiciousComparison(
      Binary binary, Type a, Type b, Expression first, Expression second) {
    if (a.meaning() != null && b.meaning() != null && !a.meaning().equals(b.meaning())) {
      warnings.accept(
          binary.line(),
          "compares the %s name '%s' with the %s name '%s'; compare names of the same kind"
              .formatted(a.meaning(), sourceOf(first), b.meaning(), sourceOf(second)));
    }
    if (a.is(Type.TEXT)
        && RELATIONAL_OPERATORS.contains(binary.operator())
        && second instanceof Literal literal
        && String.valueOf(literal.value()).matches("[+-]?[\\d.]*\\d\\s*[A-Za-z%]*")) {
      warnings.accept(
          binary.line(),
          "compares strings alphabetically, so \"9\" is greater than \"10\"; write "
              + (Numbers.of(literal.value()) == null
                  ? "a number without a unit or quotes"
                  : literal.value() + " without quotes to compare numbers"));
    }
  }

  private static CompiledExpression convert(CompiledExpression code, Type common) {
    if (common.is(Type.NUMBER) && code.type().is(Type.TEXT)) {
      return new CompiledExpression(Type.NUMBER, facts -> Numbers.of(code.value(facts)));
    }
    if (common.is(Type.TEXT) && !code.type().is(Type.TEXT)) {
      return new CompiledExpression(
          Type.TEXT, facts -> code.value(facts) == null ? null : String.valueOf(code.value(facts)));
    }
    return code;
  }
}

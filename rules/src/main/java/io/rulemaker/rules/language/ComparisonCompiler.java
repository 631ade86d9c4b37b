package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Call;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.Values;
import java.util.List;
import java.util.function.BiConsumer;

/** Type-checks and compiles comparisons, whose operands must have compatible types. */
final class ComparisonCompiler {
  private static final List<String> RELATIONAL_OPERATORS = List.of("<", ">", "<=", ">=");

  private final ExpressionCompiler expressions;
  private final CallCompiler calls;
  private final BiConsumer<Integer, String> warnings;

  /** Creates a compiler for the comparisons of one rule. */
  ComparisonCompiler(
      ExpressionCompiler expressions, CallCompiler calls, BiConsumer<Integer, String> warnings) {
    this.expressions = expressions;
    this.calls = calls;
    this.warnings = warnings;
  }

  CompiledExpression comparison(Binary binary, Scope scope, Frame frame) {
    CompiledExpression left = expressions.compile(binary.left(), scope, frame);
    CompiledExpression right = expressions.compile(binary.right(), scope, frame);
    String operator = binary.operator();
    switch (operator) {
      case "matches":
        return calls.apply(
            new Call(binary.left(), "matches", List.of(binary.right()), binary.line()),
            "matches",
            Functions.named("text.matches"),
            List.of(texts(left, binary.left(), operator), right));
      case "contains":
        return contains(binary, left, right, scope);
      case "in", "memberOf":
        return contains(
            new Binary(operator, binary.right(), binary.left(), binary.line()), right, left, scope);
      default:
        return ordered(binary, left, right);
    }
  }

  private static CompiledExpression texts(
      CompiledExpression code, Expression expression, String operator) {
    if (!code.type().fits(Type.TEXT)) {
      throw new Refusal(
          expression.line(),
          "operator '"
              + operator
              + "' requires strings, but '"
              + ExpressionFormatter.shown(expression)
              + "' is "
              + code.type()
              + "; compare it with ==");
    }
    return code;
  }

  private CompiledExpression contains(
      Binary binary, CompiledExpression all, CompiledExpression one, Scope scope) {
    if (binary.left() instanceof Values values) {
      // Check each value as for ==, so that the same type errors are reported.
      for (Expression value : values.values()) {
        CompiledExpression constant = expressions.compile(value, scope, new Frame());
        commonOperandType(binary, one, constant, binary.right(), value);
      }
      boolean numbers =
          one.type().is(Type.TEXT)
              && values.values().stream()
                  .allMatch(
                      value ->
                          value instanceof Literal literal && literal.value() instanceof Number);
      return new CompiledExpression(
          Type.BOOLEAN,
          facts -> {
            Object wanted = one.value(facts);
            if (wanted == null) {
              return one.type().is(Type.NUMBER) || numbers
                  ? null
                  : false; // same null handling as ==
            }
            return Functions.contains(all.value(facts), numbers ? Numbers.of(wanted) : wanted);
          });
    }
    if (!all.type().is(Type.LIST) && !all.type().is(Type.MAP)) {
      texts(all, binary.left(), binary.operator());
    }
    return new CompiledExpression(
        Type.BOOLEAN,
        facts -> {
          Object of = all.value(facts);
          return of == null ? null : Functions.contains(of, one.value(facts));
        });
  }

  private CompiledExpression ordered(
      Binary binary, CompiledExpression left, CompiledExpression right) {
    String operator = binary.operator();
    if (left.type().is(Type.NULL) || right.type().is(Type.NULL)) {
      if (RELATIONAL_OPERATORS.contains(operator)) {
        throw new Refusal(binary.line(), "'null' cannot be compared with < or >; use == or !=");
      }
      boolean equal = operator.equals("==");
      return new CompiledExpression(
          Type.BOOLEAN, facts -> (left.value(facts) == right.value(facts)) == equal);
    }
    Type common = commonOperandType(binary, left, right, binary.left(), binary.right());
    CompiledExpression a = convert(left, common, binary.left());
    CompiledExpression b = convert(right, common, binary.right());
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
      Binary binary,
      CompiledExpression left,
      CompiledExpression right,
      Expression first,
      Expression second) {
    Type a = left.type();
    Type b = right.type();
    if (a.is(b)) {
      compareNames(binary, a, b, first, second);
      return a;
    }
    if (a.is(Type.ANY) || b.is(Type.ANY)) {
      return Type.ANY;
    }
    if (a.is(Type.TEXT) && b.is(Type.NUMBER) || b.is(Type.TEXT) && a.is(Type.NUMBER)) {
      Expression text = a.is(Type.TEXT) ? first : second;
      if (text instanceof Literal literal) {
        throw new Refusal(
            binary.line(),
            "'"
                + ExpressionFormatter.shown(text == first ? second : first)
                + "' is a number, but "
                + ExpressionFormatter.shown(literal)
                + " is a string; "
                + ForeignSyntax.number(literal.value()));
      }
      return Type.NUMBER;
    }
    if (a.is(Type.TEXT) && b.is(Type.BOOLEAN)) {
      return Type.TEXT;
    }
    if (a.is(Type.BOOLEAN)) {
      throw new Refusal(
          binary.line(),
          "'"
              + ExpressionFormatter.shown(first)
              + "' is a boolean, but '"
              + ExpressionFormatter.shown(second)
              + "' is "
              + b
              + "; write '"
              + ExpressionFormatter.shown(first)
              + "' or '!"
              + ExpressionFormatter.shown(first)
              + "'");
    }
    if (a.raw().isEnum() && second instanceof Literal literal && b.is(Type.TEXT)) {
      ExpressionCompiler.constant(a.raw(), (String) literal.value(), binary.line());
      return Type.TEXT;
    }
    throw new Refusal(
        binary.line(),
        "cannot compare '"
            + ExpressionFormatter.shown(first)
            + "' ("
            + a
            + ") with '"
            + ExpressionFormatter.shown(second)
            + "' ("
            + b
            + "); compare values of the same type");
  }

  private void compareNames(Binary binary, Type a, Type b, Expression first, Expression second) {
    if (a.meaning() != null && b.meaning() != null && !a.meaning().equals(b.meaning())) {
      warnings.accept(
          binary.line(),
          "compares the "
              + a.meaning()
              + " name '"
              + ExpressionFormatter.shown(first)
              + "' with the "
              + b.meaning()
              + " name '"
              + ExpressionFormatter.shown(second)
              + "'; compare names of the same kind");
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

  private static CompiledExpression convert(
      CompiledExpression code, Type common, Expression expression) {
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

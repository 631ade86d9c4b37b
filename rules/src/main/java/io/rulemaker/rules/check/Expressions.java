package io.rulemaker.rules.check;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.BooleanLiteralExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.LiteralStringValueExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.drools.mvel.parser.printer.PrintUtil;

/** Reads values and structure from expression trees. */
public final class Expressions {
  private static final List<String> DAYS =
      List.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday");

  private Expressions() {}

  /** Returns the source text of a node in a canonical layout. */
  static String source(Node node) {
    return PrintUtil.printNode(node);
  }

  /** Returns an error at the line of a node. Nodes among the arguments appear as source text. */
  static Mistake mistake(Node node, String format, Object... arguments) {
    Object[] texts =
        Arrays.stream(arguments)
            .map(each -> each instanceof Node code ? source(code) : each)
            .toArray();
    return new Mistake(ParsedPolicy.line(node), format, texts);
  }

  /** Returns the type that {@link ExpressionChecker} has inferred for an expression. */
  static Type type(Expression expression) {
    return expression.findData(ParsedPolicy.TYPE).orElse(Type.UNKNOWN);
  }

  /** Removes enclosing parentheses and bindings. */
  static Expression unwrap(Expression expression) {
    if (expression instanceof EnclosedExpr enclosed) {
      return unwrap(enclosed.getInner());
    }
    return expression instanceof DrlxExpression binding ? unwrap(binding.getExpr()) : expression;
  }

  /** Returns the identifier that an expression consists of, or null. */
  static String name(Expression expression) {
    return unwrap(expression) instanceof NameExpr name ? name.getNameAsString() : null;
  }

  /** Returns the {@code String}, {@code BigDecimal} or {@code Boolean} of a literal, or null. */
  static Object literal(Expression expression) {
    Expression plain = unwrap(expression);
    if (plain instanceof StringLiteralExpr text) {
      return text.asString();
    } else if (plain instanceof BooleanLiteralExpr truth) {
      return truth.getValue();
    } else if (plain instanceof UnaryExpr signed
        && signed.getOperator() == UnaryExpr.Operator.MINUS) {
      return literal(signed.getExpression()) instanceof BigDecimal number ? number.negate() : null;
    } else if (plain instanceof LiteralStringValueExpr number && !plain.isCharLiteralExpr()) {
      return number(number.getValue().replaceAll("_|[lLdDfF]$", ""));
    }
    return null;
  }

  /** Returns the number that a text denotes in decimal notation, or null. */
  static BigDecimal number(String text) {
    return text.matches("[+-]?\\d{1,30}(\\.\\d{1,30})?") ? new BigDecimal(text) : null;
  }

  /** Returns the text of a literal or the name of an enum constant; null for other expressions. */
  static String constant(Expression expression) {
    if (unwrap(expression) instanceof FieldAccessExpr field
        && type(field).constants().contains(field.getNameAsString())) {
      return field.getNameAsString();
    }
    Object value = literal(expression);
    return value == null ? null : value.toString();
  }

  /** Returns the branches of a conditional expression. Any other expression is returned as is. */
  static List<Expression> alternatives(Expression expression) {
    return unwrap(expression) instanceof ConditionalExpr choice
        ? Stream.of(choice.getThenExpr(), choice.getElseExpr())
            .flatMap(branch -> alternatives(branch).stream())
            .toList()
        : List.of(unwrap(expression));
  }

  /** Returns the operands of a conjunction. Any other expression is returned as is. */
  static List<Expression> conjuncts(Expression expression) {
    return unwrap(expression) instanceof BinaryExpr both
            && both.getOperator() == BinaryExpr.Operator.AND
        ? Stream.of(both.getLeft(), both.getRight())
            .flatMap(each -> conjuncts(each).stream())
            .toList()
        : List.of(unwrap(expression));
  }

  /** Returns whether an expression joins two conditions with {@code &&} or {@code ||}. */
  public static boolean isLogical(Node node) {
    return node instanceof BinaryExpr binary
        && (binary.getOperator() == BinaryExpr.Operator.AND
            || binary.getOperator() == BinaryExpr.Operator.OR);
  }

  /**
   * Returns the part of a constraint that is bound to its variable. For {@code $n : name != "a"},
   * that is {@code name}.
   */
  public static Expression boundPart(Expression expression) {
    if (isLogical(expression)) {
      return boundPart(expression.asBinaryExpr().getLeft());
    }
    Comparison comparison = Comparison.of(expression);
    return comparison == null ? expression : comparison.left();
  }

  /** Returns the suggested fix for a string literal where a number is required. */
  static String asNumber(String text) {
    BigDecimal number = number(text.replaceFirst("(?i)^([+-]?)INFINITY$", "$11000000"));
    if (number != null) {
      return "write " + number + " without quotes";
    }
    int day = DAYS.indexOf(text.toLowerCase(Locale.ROOT));
    return day >= 0 ? "write " + (day + 1) + " for " + text : "write a number, such as 10";
  }
}

package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.Expression;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.drools.mvel.parser.ast.expr.HalfBinaryExpr;
import org.drools.mvel.parser.ast.expr.HalfPointFreeExpr;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;

/**
 * A comparison in any of the forms that DRL has, including abbreviated ones such as the second half
 * of {@code hour > 8 && < 18}.
 *
 * @param operator a symbol such as {@code ==}, or a word such as {@code in}
 * @param negated whether a word operator is preceded by {@code not}
 * @param right the values; only {@code in} has several
 */
record Comparison(Expression left, String operator, boolean negated, List<Expression> right) {
  private static final Set<String> RELATIONAL = Set.of("<", ">", "<=", ">=");

  static final List<String> TEMPORAL =
      List.of(
          ("after before coincides during finishes finishedby includes meets metby overlaps"
                  + " overlappedby starts startedby")
              .split(" "));

  /** Converts an expression to a comparison, or returns null if it is not a comparison. */
  static Comparison of(Expression expression) {
    if (expression instanceof BinaryExpr binary) {
      String operator = binary.getOperator().asString();
      return RELATIONAL.contains(operator) || operator.equals("==") || operator.equals("!=")
          ? new Comparison(binary.getLeft(), operator, false, List.of(binary.getRight()))
          : null;
    } else if (expression instanceof PointFreeExpr test) {
      return new Comparison(
          test.getLeft(), test.getOperator().asString(), test.isNegated(), test.getRight());
    } else if (expression instanceof HalfBinaryExpr half) {
      return new Comparison(
          impliedLeft(half), half.getOperator().asString(), false, List.of(half.getRight()));
    } else if (expression instanceof HalfPointFreeExpr half) {
      return new Comparison(
          impliedLeft(half), half.getOperator().asString(), half.isNegated(), half.getRight());
    }
    return null;
  }

  /** Returns the left operand of the last complete comparison before an abbreviated one. */
  private static Expression impliedLeft(Expression half) {
    for (Node node = half; node.hasParentNode(); node = node.getParentNode().get()) {
      if (node.getParentNode().get() instanceof BinaryExpr parent && parent.getRight() == node) {
        Expression previous = Expressions.unwrap(parent.getLeft());
        while (Expressions.isLogical(previous)) {
          previous = Expressions.unwrap(previous.asBinaryExpr().getRight());
        }
        Comparison comparison = of(previous);
        return comparison == null ? previous : comparison.left();
      }
    }
    throw Expressions.mistake(
        half,
        "incomplete comparison; write field == value, or field in ( \"a\", \"b\" ) for a list");
  }

  boolean isTemporal() {
    return TEMPORAL.contains(operator);
  }

  boolean isRelational() {
    return RELATIONAL.contains(operator);
  }

  /** Returns whether the comparison is true only if the left operand equals one of the values. */
  boolean selects() {
    return operator.equals("==") || operator.equals("in") && !negated;
  }

  /** Returns whether the comparison is true only if the left operand equals none of the values. */
  boolean excludes() {
    return operator.equals("!=") || operator.equals("in") && negated;
  }

  /** Returns the right operands as constants, or null if one of them is not constant. */
  Set<String> constants() {
    List<String> constants = right.stream().map(Expressions::constant).toList();
    return constants.contains(null) ? null : new TreeSet<>(constants);
  }

  @Override
  public String toString() {
    String values = right.stream().map(Expressions::source).collect(Collectors.joining(", "));
    return "%s %s%s %s"
        .formatted(
            source(left),
            negated ? "not " : "",
            operator,
            operator.equals("in") ? "( " + values + " )" : values);
  }
}

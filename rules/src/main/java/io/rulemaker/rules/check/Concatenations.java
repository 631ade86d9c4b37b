package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.mistake;
import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.stmt.BlockStmt;
import io.rulemaker.rules.check.Type.Kind;
import java.math.BigDecimal;

/** Finds a {@code +} that joins strings where the author probably meant to add numbers. */
final class Concatenations {
  private Concatenations() {}

  /** Checks a {@code +} on a string: an error in a condition, a warning in a statement. */
  static void check(RuleAnalysis rule, BinaryExpr sum, Type left, Type right) {
    if (!(left.is(Kind.NUMBER) || right.is(Kind.NUMBER)) || hasQuotedPart(whole(sum))) {
      return;
    }
    Expression text = left.is(Kind.TEXT) ? sum.getLeft() : sum.getRight();
    if (!(sum.findRootNode() instanceof BlockStmt)) {
      throw mistake(
          sum, "'%s' joins strings; to add numbers, write number( %s )", sum, source(text));
    }
    if (Expressions.literal(sum.getRight()) instanceof BigDecimal number) {
      rule.warn(
          ParsedPolicy.line(sum),
          "appends %1$s to the string '%2$s'; to add numbers, write number( %2$s )",
          number,
          source(text));
    }
  }

  /** Rejects a concatenation of strings as an operand of a numeric comparison. */
  static void rejectAsNumber(Expression operand) {
    if (Expressions.unwrap(operand) instanceof BinaryExpr sum
        && ParsedPolicy.type(sum) == String.class
        && !hasQuotedPart(sum)) {
      throw mistake(sum, "'%s' joins strings; to add numbers, convert each with number( … )", sum);
    }
  }

  private static Expression whole(BinaryExpr sum) {
    return sum.getParentNode().orElse(null) instanceof BinaryExpr parent
            && parent.getOperator() == BinaryExpr.Operator.PLUS
        ? whole(parent)
        : sum;
  }

  /** Returns whether an operand is a string literal, which shows that concatenation is intended. */
  private static boolean hasQuotedPart(Expression expression) {
    return Expressions.unwrap(expression) instanceof BinaryExpr sum
        ? hasQuotedPart(sum.getLeft()) || hasQuotedPart(sum.getRight())
        : Expressions.literal(expression) instanceof String;
  }
}

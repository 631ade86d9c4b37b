package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.mistake;
import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.stmt.BlockStmt;
import io.rulemaker.rules.check.Scope.Variable;
import io.rulemaker.rules.check.Type.Kind;
import java.util.List;
import java.util.Optional;

/** Finds a {@code +} that joins strings where the author probably meant to add numbers. */
final class Concatenations {
  private Concatenations() {}

  /**
   * Checks a {@code +} that has a string operand. Statements only get a warning, because they can
   * build a name or a reason; {@link #rejectAsNumber} applies if they use the result as a number.
   */
  static void check(ExpressionChecker expressions, BinaryExpr sum) {
    if (!hasNumericPart(sum) || hasQuotedPart(whole(sum))) {
      return;
    }
    boolean textFirst = Expressions.type(sum.getLeft()).is(Kind.TEXT);
    Expression text = textFirst ? sum.getLeft() : sum.getRight();
    Expression number = textFirst ? sum.getRight() : sum.getLeft();
    if (!(sum.findRootNode() instanceof BlockStmt)) {
      throw mistake(
          sum, "'%s' joins strings; to add numbers, write number( %s )", sum, source(text));
    }
    if (Expressions.literal(number) != null || isValue(text, expressions.scope())) {
      expressions
          .rule()
          .warn(
              ParsedPolicy.line(sum),
              "%1$s %2$s to the string '%3$s'; to add numbers, write number( %3$s )",
              textFirst ? "appends" : "prepends",
              source(number),
              source(text));
    }
  }

  /** Rejects a concatenation of strings that is compared as a number or converted to one. */
  static void rejectAsNumber(Expression operand) {
    for (Expression value : Expressions.alternatives(operand)) {
      // A variable can hold a key made of two strings, which is meant to be compared as a string.
      Expression origin = constantValue(value).filter(Concatenations::hasNumericPart).orElse(value);
      if (origin instanceof BinaryExpr sum
          && ParsedPolicy.type(sum) == String.class
          && !hasQuotedPart(sum)) {
        throw mistake(
            sum, "'%s' joins strings; to add numbers, convert each with number( … )", sum);
      }
    }
  }

  /** Returns the initial value of a local variable that is declared once and never assigned. */
  private static Optional<Expression> constantValue(Expression variable) {
    String name = Expressions.name(variable);
    if (name == null) {
      return Optional.empty();
    }
    Node code = variable.findRootNode();
    List<VariableDeclarator> declarations =
        code.findAll(VariableDeclarator.class, each -> each.getNameAsString().equals(name));
    boolean assigned =
        code.findFirst(AssignExpr.class, each -> name.equals(Expressions.name(each.getTarget())))
            .isPresent();
    return declarations.size() == 1 && !assigned
        ? declarations.get(0).getInitializer().map(Expressions::unwrap)
        : Optional.empty();
  }

  /** Returns whether a string is the value of an attribute, option or parameter. */
  private static boolean isValue(Expression text, Scope scope) {
    Variable variable = scope.get(source(text));
    return variable != null
        ? "value".equals(variable.field())
        : source(text).matches(".*\\.value(\\(\\))?");
  }

  private static boolean hasNumericPart(Expression expression) {
    return expression instanceof BinaryExpr sum
        && (Expressions.type(sum.getLeft()).is(Kind.NUMBER)
            || Expressions.type(sum.getRight()).is(Kind.NUMBER));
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
        : Expressions.alternatives(expression).stream()
            .anyMatch(each -> Expressions.literal(each) instanceof String);
  }
}

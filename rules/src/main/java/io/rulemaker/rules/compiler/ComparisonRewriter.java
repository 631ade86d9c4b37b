package io.rulemaker.rules.compiler;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.BinaryExpr.Operator;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.printer.configuration.DefaultPrinterConfiguration;
import io.rulemaker.rules.check.Expressions;
import io.rulemaker.rules.check.ParsedPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.drools.mvel.parser.ast.expr.DrlNameExpr;
import org.drools.mvel.parser.ast.expr.HalfBinaryExpr;
import org.drools.mvel.parser.ast.expr.HalfPointFreeExpr;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.drools.mvel.parser.printer.ConstraintPrintVisitor;

/**
 * Rewrites the comparisons in a condition that involve numeric strings. Drools would compare them
 * as strings, so that "9" would exceed 10. This class also replaces {@code matches}, to limit the
 * work of regular expressions. All other comparisons are left to Drools, which can index them.
 */
final class ComparisonRewriter extends ConstraintPrintVisitor {
  private static final Map<Operator, Operator> OPPOSITES =
      Map.of(
          Operator.EQUALS, Operator.NOT_EQUALS,
          Operator.NOT_EQUALS, Operator.EQUALS,
          Operator.LESS, Operator.GREATER_EQUALS,
          Operator.GREATER_EQUALS, Operator.LESS,
          Operator.GREATER, Operator.LESS_EQUALS,
          Operator.LESS_EQUALS, Operator.GREATER);

  private final Set<String> parsedVariables;

  /**
   * The most recent left operand. Abbreviated comparisons, as in {@code x > 1 && < 5}, reuse it.
   */
  private Expression subject;

  private boolean changed;

  private ComparisonRewriter(Set<String> parsedVariables) {
    super(new DefaultPrinterConfiguration());
    this.parsedVariables = parsedVariables;
  }

  /**
   * Returns the new text of an expression, or empty if it needs no change.
   *
   * @param parsedVariables the variables whose value is computed with {@code number}
   */
  static Optional<String> rewrite(Expression expression, Set<String> parsedVariables) {
    ComparisonRewriter visitor = new ComparisonRewriter(parsedVariables);
    expression.accept(visitor, null);
    return visitor.changed ? Optional.of(visitor.toString()) : Optional.empty();
  }

  @Override
  public void visit(BinaryExpr expression, Void unused) {
    if (OPPOSITES.containsKey(expression.getOperator())) {
      comparison(expression.getLeft(), expression.getOperator(), expression.getRight(), expression);
    } else if (Expressions.isLogical(expression)) {
      logicalOperand(expression.getLeft());
      printer.print(" " + expression.getOperator().asString() + " ");
      logicalOperand(expression.getRight());
    } else {
      super.visit(expression, unused);
    }
  }

  /** Prints an operand of {@code &&} or {@code ||}. Drools cannot compile a bare variable there. */
  private void logicalOperand(Expression operand) {
    operand.accept(this, null);
    if (operand instanceof DrlNameExpr name && name.getNameAsString().startsWith("$")) {
      printer.print(" == true");
      changed = true;
    }
  }

  @Override
  public void visit(HalfBinaryExpr expression, Void unused) {
    Operator operator = expression.getOperator().toBinaryExprOperator();
    comparison(subject, operator, expression.getRight(), expression);
  }

  @Override
  public void visit(PointFreeExpr test, Void unused) {
    String operator = test.getOperator().asString();
    if (!replace(test.getLeft(), operator, test.isNegated(), test.getRight(), test)) {
      super.visit(test, unused);
    }
    subject = test.getLeft();
  }

  @Override
  public void visit(HalfPointFreeExpr test, Void unused) {
    if (!replace(subject, test.getOperator().asString(), test.isNegated(), test.getRight(), test)) {
      print(subject, " ");
      super.visit(test, unused);
    }
  }

  /** Lets the result of {@code split} be used as a list. */
  @Override
  public void visit(MethodCallExpr call, Void unused) {
    if (call.getScope().orElse(null) instanceof MethodCallExpr array
        && array.getNameAsString().equals("split")) {
      changed = true;
      print("partsAsList(", array, ").", call.getNameAsString());
      printArguments(call.getArguments(), unused);
    } else {
      super.visit(call, unused);
    }
  }

  /**
   * Prints the replacement for a {@code matches} or {@code in} comparison. Returns false if the
   * comparison needs no replacement.
   */
  private boolean replace(
      Expression left, String operator, boolean negated, List<Expression> values, Node origin) {
    if (operator.equals("matches")) {
      changed = true;
      print(negated ? "differsFromPattern(" : "matchesPattern(", left, ", ", values.get(0), ")");
      return true;
    }
    if (!operator.equals("in")
        || !values.stream()
            .allMatch(
                each -> namesConstant(left, each) || needsRewrite(left, Operator.EQUALS, each))) {
      return false;
    }
    String separator = "(";
    for (Expression value : values) {
      print(separator);
      comparison(left, negated ? Operator.NOT_EQUALS : Operator.EQUALS, value, origin);
      separator = negated ? " && " : " || ";
    }
    print(")");
    return true;
  }

  private void comparison(Expression left, Operator operator, Expression right, Node origin) {
    if (right.isNullLiteralExpr() && canBeMissing(left)) {
      changed = true;
      print(operator == Operator.EQUALS ? "" : "!", "isMissingNumber(", left, ")");
    } else if (namesConstant(left, right)) {
      changed = true;
      String constant = right.asStringLiteralExpr().getValue();
      print(left, operator.asString(), ParsedPolicy.type(left).getCanonicalName(), ".", constant);
    } else if (needsRewrite(left, operator, right)) {
      changed = true;
      // A missing number satisfies neither a comparison nor its negation.
      boolean negated = isNegated(origin);
      String symbol = (negated ? OPPOSITES.get(operator) : operator).asString();
      print(negated ? "!" : "", "compareNumerically(", left, ", \"" + symbol + "\", ", right, ")");
    } else {
      print(left, " " + operator.asString() + " ", right);
    }
    subject = left;
  }

  private void print(Object... parts) {
    for (Object part : parts) {
      if (part instanceof Expression expression) {
        expression.accept(this, null);
      } else {
        printer.print(part.toString());
      }
    }
  }

  private boolean needsRewrite(Expression left, Operator operator, Expression right) {
    if (left.isNullLiteralExpr() || right.isNullLiteralExpr()) {
      return false;
    } else if (canBeMissing(left) || canBeMissing(right)) {
      return true;
    } else if (operator == Operator.EQUALS || operator == Operator.NOT_EQUALS) {
      return (canBeText(left) && isNumber(right)) || (isNumber(left) && canBeText(right));
    }
    return canBeText(left) || canBeText(right);
  }

  /** Returns whether a string stands for an enum constant, as in {@code role == "PROMOTED"}. */
  private static boolean namesConstant(Expression left, Expression right) {
    return ParsedPolicy.type(left).isEnum()
        && right instanceof StringLiteralExpr name
        && name.getValue().matches("\\w+");
  }

  private static boolean canBeText(Expression operand) {
    return !isNumber(operand) && ParsedPolicy.type(operand).isAssignableFrom(String.class);
  }

  private static boolean isNumber(Expression operand) {
    return ParsedPolicy.type(operand) == Number.class;
  }

  private boolean canBeMissing(Expression operand) {
    return parsesNumber(operand)
        || (isNumber(operand)
            && operand.findAll(DrlNameExpr.class).stream()
                .anyMatch(name -> parsedVariables.contains(name.getNameAsString())));
  }

  /** Returns whether an expression is computed with a function whose result can be missing. */
  static boolean parsesNumber(Expression expression) {
    return isNumber(expression)
        && expression.findAll(MethodCallExpr.class).stream()
            .anyMatch(call -> call.getNameAsString().matches("number|compareVersions"));
  }

  private static boolean isNegated(Node node) {
    Node parent = node.getParentNode().orElse(null);
    if (parent instanceof UnaryExpr) {
      return !isNegated(parent);
    }
    return (parent instanceof EnclosedExpr || Expressions.isLogical(parent)) && isNegated(parent);
  }
}

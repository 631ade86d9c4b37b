package io.rulemaker.rules.compiler;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import io.rulemaker.rules.check.ParsedPolicy;
import io.rulemaker.rules.check.ParsedPolicy.Code;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.GroupByDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.mvel.parser.ast.expr.DrlxExpression;

/** Rewrites the arguments of accumulate functions into a form that Drools evaluates correctly. */
final class AccumulateArguments {
  private static final Pattern FIELD_BINDING =
      Pattern.compile("([\\w$]+)\\s*:\\s*(\\w+)\\s*(?:[<>=!].*)?", Pattern.DOTALL);
  private static final Pattern STRING_OR_NAME =
      Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|\\.?[\\w$]+");

  private AccumulateArguments() {}

  /** Replaces an argument with {@code text}, adapted where necessary so that Drools accepts it. */
  static void adapt(AccumulateDescr accumulate, Code argument, String text) throws Rejection {
    Expression value = ((DrlxExpression) argument.tree()).getExpr();
    boolean parses =
        value instanceof MethodCallExpr call && call.getNameAsString().equals("number");
    boolean computed = parses || value.isBinaryExpr() || value.isUnaryExpr();
    boolean several = accumulate.getFunctions().size() > 1 || accumulate instanceof GroupByDescr;
    for (var function : accumulate.getFunctions()) {
      List<String> arguments = Arrays.asList(function.getParams());
      if (arguments.contains(argument.text())) {
        // Drools accepts a function call only within an arithmetic expression.
        String expression = parses ? text + " + 0" : text;
        // With several functions, Drools needs a variable here instead of an expression.
        Collections.replaceAll(
            arguments,
            argument.text(),
            computed && several ? bind(accumulate, text, value) : expression);
      }
    }
  }

  /** Returns whether a variable that a constraint binds is the argument of a function. */
  static boolean isArgument(BaseDescr policy, BaseDescr constraint, String variable) {
    return Conditions.enclosing(policy, constraint).stream()
        .filter(AccumulateDescr.class::isInstance)
        .flatMap(accumulate -> ((AccumulateDescr) accumulate).getFunctions().stream())
        .anyMatch(function -> List.of(function.getParams()).contains(variable));
  }

  /**
   * Returns a form of an expression that can be bound even if it uses variables. Drools passes only
   * the variables of the left operand to a binding, so the expression becomes a left operand.
   */
  static String withVariables(String expression, Expression tree) {
    Class<?> type = ParsedPolicy.type(tree);
    String neutral = type == Number.class ? " + 0" : type == String.class ? " + \"\"" : null;
    return neutral == null ? "(" + expression + ")" : "((" + expression + ")" + neutral + ")";
  }

  /**
   * Binds an expression to a new variable in the last pattern whose variables it uses. Returns the
   * name of the new variable.
   */
  private static String bind(AccumulateDescr accumulate, String expression, Expression tree)
      throws Rejection {
    List<PatternDescr> patterns = new ArrayList<>(Conditions.find(accumulate, PatternDescr.class));
    String variable = "$$argument" + Conditions.find(accumulate, BaseDescr.class).size();
    Collections.reverse(patterns);
    for (PatternDescr pattern : patterns) {
      Map<String, String> fields = fieldsByVariable(pattern);
      String inlined =
          STRING_OR_NAME
              .matcher(expression)
              .replaceAll(
                  name ->
                      Matcher.quoteReplacement(fields.getOrDefault(name.group(), name.group())));
      if (!inlined.equals(expression)) {
        pattern.addConstraint(
            new ExprConstraintDescr(variable + " : " + withVariables(inlined, tree)));
        return variable;
      }
    }
    throw new Rejection(
        ParsedPolicy.line(tree),
        "an accumulate with several functions cannot compute this argument; bind the value in"
            + " the pattern, as in $x : ( count * 2 )");
  }

  private static Map<String, String> fieldsByVariable(PatternDescr pattern) {
    Map<String, String> fields = new HashMap<>();
    fields.put(pattern.getIdentifier(), "this");
    for (BaseDescr constraint : pattern.getDescrs()) {
      Matcher binding = FIELD_BINDING.matcher(constraint.getText());
      if (binding.matches()) {
        fields.put(binding.group(1), binding.group(2));
      }
    }
    return fields;
  }
}

package io.rulemaker.rules.compiler;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.type.UnknownType;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Works around defects of Drools 10.2 that make the generated code of a valid rule fail. */
final class ModelRepairs {
  private ModelRepairs() {}

  /** Edits the method that defines a rule or query. */
  static void apply(MethodDeclaration rule) {
    QueryArguments.repair(rule);
    Set<Expression> alternatives = variablesOfAlternatives(rule);
    for (MethodCallExpr call : rule.findAll(MethodCallExpr.class)) {
      switch (call.getNameAsString()) {
        case "expr" -> {
          removeIndexes(call, alternatives);
          inferPatternType(call);
        }
        case "bind" -> addMissingVariables(call);
        case "declarationOf" -> removeUndefinedMetadata(call);
        default -> {}
      }
    }
  }

  /** Returns the variables that are bound within the branches of an {@code or}. */
  private static Set<Expression> variablesOfAlternatives(MethodDeclaration rule) {
    return rule.findAll(MethodCallExpr.class, call -> isCall(call, "or")).stream()
        .flatMap(or -> or.findAll(MethodCallExpr.class, call -> isCall(call, "bind")).stream())
        .flatMap(bind -> bind.getArguments().getFirst().stream())
        .collect(Collectors.toSet());
  }

  /**
   * Removes two kinds of index that give wrong results. The index of a comparison with a constant
   * assumes that rules share equal constraints. The index of a join with a variable bound in an
   * {@code or} reads the facts of every branch as the type of the first branch.
   */
  private static void removeIndexes(MethodCallExpr constraint, Set<Expression> alternatives) {
    boolean joinsAlternative = constraint.getArguments().stream().anyMatch(alternatives::contains);
    constraint
        .getArguments()
        .removeIf(
            argument ->
                isCall(argument, "alphaIndexedBy")
                    || (joinsAlternative && isCall(argument, "betaIndexedBy")));
  }

  /** Removes lambda parameter types, which Drools gets wrong for some accumulate results. */
  private static void inferPatternType(MethodCallExpr constraint) {
    for (Expression argument : constraint.getArguments()) {
      if (argument instanceof LambdaExpr lambda
          && lambda.getParameters().isNonEmpty()
          && lambda
              .getParameter(0)
              .toString()
              .matches("((java\\.lang\\.)?Object|int|long|double) _this")) {
        // Java infers the types of either all parameters or none.
        lambda.getParameters().forEach(parameter -> parameter.setType(new UnknownType()));
      }
    }
  }

  /** Adds the variables that a parenthesized binding uses, which Drools omits from the call. */
  private static void addMissingVariables(MethodCallExpr binding) {
    if (binding.getArguments().size() > 1 && binding.getArgument(1) instanceof LambdaExpr lambda) {
      List<Parameter> parameters = lambda.getParameters();
      boolean readsFact = parameters.size() > 1 && lambda.getParameterByName("_this").isPresent();
      for (int i = 1; readsFact && i < parameters.size(); i++) {
        binding.getArguments().add(i, new NameExpr("var_" + parameters.get(i).getName()));
      }
    }
  }

  /** Removes references to the metadata of boxed numbers, which Drools does not always generate. */
  private static void removeUndefinedMetadata(MethodCallExpr declaration) {
    declaration
        .getArguments()
        .removeIf(
            argument ->
                argument.isFieldAccessExpr()
                    && argument.toString().matches(".*\\.java_lang_\\w+_Metadata_INSTANCE"));
  }

  private static boolean isCall(Expression expression, String method) {
    return expression instanceof MethodCallExpr call && call.getNameAsString().equals(method);
  }
}

package io.rulemaker.rules.compiler;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Works around a defect of Drools 10.2 in query calls within {@code not}, {@code exists} or {@code
 * accumulate}. Drools declares each argument as a new variable of the nested scope, even if an
 * enclosing condition has bound it. The query would treat the argument as an output, and match any
 * value.
 */
final class QueryArguments {
  private static final Set<String> SCOPES =
      Set.of("not", "exists", "forall", "accumulate", "groupBy");

  /** The suffix with which Drools distinguishes the variables of a nested scope. */
  private static final String SCOPE_SUFFIX = "_\\d+_sCoPe$";

  private QueryArguments() {}

  /** Replaces each redeclared argument in the method of a rule or query by the bound variable. */
  static void repair(MethodDeclaration rule) {
    List<NameExpr> uses =
        rule.findAll(NameExpr.class, use -> use.getNameAsString().startsWith("var_")).stream()
            .filter(use -> use.getBegin().isPresent())
            .sorted(Comparator.comparing(use -> use.getBegin().orElseThrow()))
            .toList();
    Map<String, NameExpr> bindings = new LinkedHashMap<>();
    Map<String, String> replacements = new HashMap<>();
    for (NameExpr use : uses) {
      String name = use.getNameAsString();
      if (!bindings.containsKey(name) && !replacements.containsKey(name)) {
        bindings.values().stream()
            .filter(binding -> isQueryArgument(use) && isVisibleAs(binding, use))
            .findFirst()
            .ifPresentOrElse(
                binding -> replacements.put(name, binding.getNameAsString()),
                () -> bindings.put(name, use));
      }
      use.setName(replacements.getOrDefault(name, name));
    }
  }

  private static boolean isQueryArgument(NameExpr use) {
    return isArgumentOf(use, "call");
  }

  /** Returns whether an earlier binding has the same name in DRL, and is in scope at a use. */
  private static boolean isVisibleAs(NameExpr binding, NameExpr use) {
    // The result of an accumulate belongs to the scope around it.
    Optional<Node> scope =
        isArgumentOf(binding, "as")
            ? enclosingScope(binding).flatMap(QueryArguments::enclosingScope)
            : enclosingScope(binding);
    return drlName(binding).equals(drlName(use))
        && scope.map(node -> node.isAncestorOf(use)).orElse(true);
  }

  private static String drlName(NameExpr variable) {
    return variable.getNameAsString().replaceFirst(SCOPE_SUFFIX, "");
  }

  private static Optional<Node> enclosingScope(Node node) {
    return node.stream(Node.TreeTraversal.PARENTS)
        .filter(
            each -> each instanceof MethodCallExpr call && SCOPES.contains(call.getNameAsString()))
        .findFirst();
  }

  private static boolean isArgumentOf(NameExpr variable, String method) {
    return variable.getParentNode().orElse(null) instanceof MethodCallExpr call
        && call.getNameAsString().equals(method);
  }
}

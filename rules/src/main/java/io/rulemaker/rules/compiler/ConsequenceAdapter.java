package io.rulemaker.rules.compiler;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.NodeList;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.CastExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.LongLiteralExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.CatchClause;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.TryStmt;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.runtime.Comparisons;
import io.rulemaker.rules.runtime.Numbers;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Edits the Java code of a consequence or function so that expressions mean the same as in a
 * constraint: {@code ==} compares values, {@code $fact.field} reads a field, and any number can be
 * a score.
 *
 * @param declaredTypes the names of the types that the policy declares
 */
record ConsequenceAdapter(Set<String> declaredTypes) {

  /** Edits a block in place. */
  void adapt(BlockStmt block, List<Parameter> parameters) {
    innermostFirst(block, FieldAccessExpr.class).forEach(field -> readField(field, parameters));
    innermostFirst(block, BinaryExpr.class).forEach(ConsequenceAdapter::compareByValue);
    innermostFirst(block, CastExpr.class).forEach(cast -> unbox(cast, parameters));
    for (ObjectCreationExpr creation : innermostFirst(block, ObjectCreationExpr.class)) {
      vocabulary(creation.getType().toString())
          .ifPresent(type -> convertIntegers(creation.getArguments(), type.getConstructors()));
    }
    for (MethodCallExpr call : innermostFirst(block, MethodCallExpr.class)) {
      call.getScope()
          .flatMap(scope -> vocabulary(scope.toString()))
          .ifPresent(type -> convertIntegers(call.getArguments(), factories(type, call)));
    }
    innermostFirst(block, ExpressionStmt.class).stream()
        .filter(ConsequenceAdapter::isInsertion)
        .forEach(insertion -> wrap(insertion, ConsequenceAdapter::skipIfNumberIsMissing));
  }

  private Optional<Class<? extends Record>> vocabulary(String name) {
    return declaredTypes.contains(name)
        ? Optional.empty()
        : Vocabulary.ofBuiltInRules(Vocabulary.simpleName(name));
  }

  private static Executable[] factories(Class<?> type, MethodCallExpr call) {
    return Arrays.stream(type.getMethods())
        .filter(method -> method.getName().equals(call.getNameAsString()))
        .toArray(Executable[]::new);
  }

  private void readField(FieldAccessExpr field, List<Parameter> parameters) {
    boolean ofFact =
        parameters.stream()
            .filter(parameter -> parameter.getNameAsString().equals(field.getScope().toString()))
            .anyMatch(parameter -> vocabulary(parameter.getTypeAsString()).isPresent());
    if (ofFact) {
      field.replace(new MethodCallExpr(field.getScope(), field.getNameAsString()));
    }
  }

  /** Lets {@code (int) $average} convert a boxed number, as the result of an accumulate is. */
  private static void unbox(CastExpr cast, List<Parameter> parameters) {
    String operand = cast.getExpression().toString().replaceAll("[()]", "");
    if (cast.getTypeAsString().matches("int|long|float|double")
        && parameters.stream()
            .filter(parameter -> parameter.getNameAsString().equals(operand))
            .map(parameter -> Vocabulary.simpleName(parameter.getTypeAsString()))
            .anyMatch(type -> type.matches("Number|Double|Long|Integer"))) {
      cast.replace(new MethodCallExpr(new NameExpr(operand), cast.getTypeAsString() + "Value"));
    }
  }

  private static void compareByValue(BinaryExpr test) {
    boolean equal = test.getOperator() == BinaryExpr.Operator.EQUALS;
    if ((!equal && test.getOperator() != BinaryExpr.Operator.NOT_EQUALS)
        || Stream.of(test.getLeft(), test.getRight()).anyMatch(Expression::isCharLiteralExpr)) {
      return;
    }
    Expression same =
        test.getRight().isNullLiteralExpr()
            ? call(Comparisons.class, "isMissingNumber", test.getLeft())
            : call(Comparisons.class, "same", test.getLeft(), test.getRight());
    test.replace(equal ? same : new UnaryExpr(same, UnaryExpr.Operator.LOGICAL_COMPLEMENT));
  }

  private static void convertIntegers(NodeList<Expression> arguments, Executable[] candidates) {
    List<Class<?>[]> signatures =
        Arrays.stream(candidates)
            .map(Executable::getParameterTypes)
            .filter(types -> types.length == arguments.size())
            .toList();
    for (int i = 0; i < arguments.size() && !signatures.isEmpty(); i++) {
      int index = i;
      if (signatures.stream().allMatch(types -> types[index] == int.class)
          && !arguments.get(i).isLiteralExpr()) {
        innermostFirst(arguments.get(i), BinaryExpr.class).forEach(ConsequenceAdapter::widen);
        wrap(arguments.get(i), (Expression value) -> call(Numbers.class, "toInt", value));
      }
    }
  }

  /**
   * Makes a multiplication use {@code long}, so that multiplying an infinite score cannot overflow.
   */
  private static void widen(BinaryExpr product) {
    boolean isArgument =
        product.getParentNode().orElseThrow() instanceof MethodCallExpr call
            && !call.getScope().map(Object::toString).orElse("").equals("Math");
    if (product.getOperator() == BinaryExpr.Operator.MULTIPLY && !isArgument) {
      BinaryExpr.Operator times = product.getOperator();
      product.setLeft(new BinaryExpr(product.getLeft().clone(), new LongLiteralExpr("1L"), times));
    }
  }

  private static boolean isInsertion(ExpressionStmt statement) {
    return statement.getExpression() instanceof MethodCallExpr call
        && call.getNameAsString().startsWith("insert")
        && !(statement.getParentNode().orElseThrow() instanceof Expression);
  }

  private static Node skipIfNumberIsMissing(ExpressionStmt insertion) {
    ClassOrInterfaceType missing =
        new ClassOrInterfaceType(null, Numbers.Missing.class.getCanonicalName());
    CatchClause skip = new CatchClause(new Parameter(missing, "$$missing"), new BlockStmt());
    return new TryStmt(new BlockStmt(new NodeList<>(insertion)), new NodeList<>(skip), null);
  }

  @SuppressWarnings("unchecked")
  private static <T extends Node> void wrap(T node, Function<T, Node> wrapper) {
    node.replace(wrapper.apply((T) node.clone()));
  }

  private static Expression call(Class<?> owner, String method, Expression... arguments) {
    return new MethodCallExpr(new NameExpr(owner.getName()), method, new NodeList<>(arguments));
  }

  private static <T extends Node> List<T> innermostFirst(Node root, Class<T> type) {
    List<T> nodes = new ArrayList<>(root.findAll(type));
    Collections.reverse(nodes);
    return nodes;
  }
}

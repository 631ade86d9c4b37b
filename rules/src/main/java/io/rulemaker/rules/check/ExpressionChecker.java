package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.mistake;
import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.CastExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.InstanceOfExpr;
import com.github.javaparser.ast.expr.LiteralExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.ThisExpr;
import com.github.javaparser.ast.expr.TypePatternExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.stmt.SwitchEntry;
import io.rulemaker.rules.check.Scope.Variable;
import io.rulemaker.rules.check.Type.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.drools.mvel.parser.ast.expr.FullyQualifiedInlineCastExpr;
import org.drools.mvel.parser.ast.expr.ModifyStatement;
import org.drools.mvel.parser.ast.expr.NullSafeFieldAccessExpr;
import org.drools.mvel.parser.ast.expr.NullSafeMethodCallExpr;
import org.drools.mvel.parser.ast.expr.OOPathChunk;
import org.drools.mvel.parser.ast.expr.WithStatement;

/** Infers the types of expressions, and throws a {@link Mistake} if one is certainly invalid. */
record ExpressionChecker(RuleAnalysis rule, Scope scope) {
  /** Words that users may write instead of "node". */
  private static final List<String> NODES = List.of("host", "hostname", "server", "machine");

  /** Checks an expression and returns its type, which is also recorded on the node. */
  Type type(Expression expression) {
    Type type = infer(expression);
    expression.setData(ParsedPolicy.TYPE, type);
    return type;
  }

  /** Like {@link #type}, but records an error, so that the other operands are still checked. */
  Type operand(Expression expression) {
    rule.attempt(() -> source(expression), () -> type(expression));
    return Expressions.type(expression);
  }

  /** Checks an expression that must be true or false. */
  Type condition(Expression expression) {
    Type type = type(expression);
    if (type.fits(Type.BOOLEAN)) {
      return Type.BOOLEAN;
    }
    String name = source(Expressions.unwrap(expression));
    String remedy = "add a comparison" + (type.is(Kind.NUMBER) ? ", such as " + name + " > 0" : "");
    if (scope.get(name) != null && type.meaning() != null && scope.subject() != null) {
      remedy = "write " + type.meaning() + " == " + name;
    }
    throw mistake(
        expression, "expected a boolean condition, but '%s' is %s; %s", name, type, remedy);
  }

  private Type infer(Expression expression) {
    Comparison comparison = Comparison.of(expression);
    if (comparison != null) {
      new ComparisonChecker(this, comparison).check();
      LiteralLint.check(rule, scope, expression, comparison);
      return Type.BOOLEAN;
    } else if (expression instanceof DrlxExpression binding) {
      return type(binding.getExpr());
    } else if (expression instanceof EnclosedExpr enclosed) {
      return type(enclosed.getInner());
    } else if (expression instanceof NameExpr name) {
      return name(name);
    } else if (expression instanceof FieldAccessExpr access) {
      return field(access, access.getScope(), access.getNameAsString());
    } else if (expression instanceof NullSafeFieldAccessExpr access) {
      return field(access, access.getScope(), access.getNameAsString());
    } else if (expression instanceof MethodCallExpr call) {
      return new CallChecker(this, call, call.getNameAsString(), call.getArguments())
          .check(call.getScope());
    } else if (expression instanceof NullSafeMethodCallExpr call) {
      return new CallChecker(this, call, call.getNameAsString(), call.getArguments())
          .check(call.getScope());
    } else if (expression instanceof ObjectCreationExpr creation) {
      return ConclusionChecker.check(this, creation);
    } else if (expression instanceof BinaryExpr binary) {
      return binary(binary);
    } else if (expression instanceof UnaryExpr unary) {
      return unary.getOperator() == UnaryExpr.Operator.LOGICAL_COMPLEMENT
          ? condition(unary.getExpression())
          : number(unary.getExpression(), unary.getOperator().asString());
    } else if (expression instanceof ConditionalExpr choice) {
      rule.attempt(() -> source(choice.getCondition()), () -> condition(choice.getCondition()));
      Type first = operand(choice.getThenExpr());
      Type second = operand(choice.getElseExpr());
      return first.equals(second)
          ? first
          : first.is(Kind.TEXT) && second.is(Kind.TEXT) ? Type.TEXT : Type.UNKNOWN;
    } else if (expression instanceof CastExpr cast) {
      type(cast.getExpression());
      return rule.names.type(cast.getTypeAsString());
    } else if (expression instanceof ThisExpr) {
      return Objects.requireNonNullElse(scope.subject(), Type.UNKNOWN);
    } else if (expression instanceof LiteralExpr literal) {
      return literal(literal);
    }
    parts(expression);
    return expression instanceof InstanceOfExpr ? Type.BOOLEAN : Type.UNKNOWN;
  }

  private static Type literal(LiteralExpr literal) {
    if (literal.isStringLiteralExpr() || literal.isTextBlockLiteralExpr()) {
      return Type.TEXT;
    } else if (literal.isBooleanLiteralExpr()) {
      return Type.BOOLEAN;
    } else if (literal.isNullLiteralExpr()) {
      return Type.NULL;
    }
    return Expressions.literal(literal) == null ? Type.UNKNOWN : Type.NUMBER;
  }

  /** Checks the expressions inside a syntax node, and defines the variables that it declares. */
  void parts(Node node) {
    if (node instanceof VariableDeclarator variable) {
      Type initial = variable.getInitializer().map(this::operand).orElse(Type.UNKNOWN);
      String type = variable.getTypeAsString();
      scope.put(
          variable.getNameAsString(),
          Variable.local(type.equals("var") ? initial : rule.names.type(type)));
    } else if (node instanceof com.github.javaparser.ast.body.Parameter parameter) {
      scope.put(
          parameter.getNameAsString(),
          Variable.local(rule.names.type(parameter.getTypeAsString())));
    } else if (node instanceof TypePatternExpr pattern) {
      scope.put(
          pattern.getNameAsString(), Variable.local(rule.names.type(pattern.getTypeAsString())));
    } else if (node instanceof AssignExpr assignment && isUndefined(assignment.getTarget())) {
      // The MVEL dialect declares a variable by assigning to it.
      scope.put(
          Expressions.name(assignment.getTarget()), Variable.local(type(assignment.getValue())));
    } else if (node instanceof SwitchEntry entry) {
      entry.getStatements().forEach(this::parts);
    } else if (node instanceof ModifyStatement || node instanceof WithStatement) {
      Expression target =
          node instanceof ModifyStatement modify
              ? modify.getModifyObject()
              : ((WithStatement) node).getWithObject();
      new ExpressionChecker(rule, scope.within(type(target))).children(node);
    } else if (node instanceof OOPathChunk || node instanceof FullyQualifiedInlineCastExpr) {
      new ExpressionChecker(rule, scope.within(Type.UNKNOWN)).children(node);
    } else {
      children(node);
    }
  }

  private void children(Node node) {
    List<Node> children = new ArrayList<>(node.getChildNodes());
    children.sort(Comparator.comparingInt(child -> ParsedPolicy.span(child).start()));
    for (Node child : children) {
      if (child instanceof Expression expression) {
        operand(expression);
      } else {
        parts(child);
      }
    }
  }

  private boolean isUndefined(Expression expression) {
    return expression instanceof NameExpr name && lookUp(name.getNameAsString()) == null;
  }

  /** Returns the type of a variable, a visible field or an imported constant, or null. */
  private Type lookUp(String name) {
    Type field = scope.subject() == null ? null : scope.subject().field(name);
    if (field != null) {
      return field;
    }
    if (scope.get(name) != null) {
      return scope.get(name).type();
    }
    Class<?> owner = rule.names.ownerOfStatic(name);
    if (owner != null && owner.isEnum()) {
      // Drools does not resolve imported enum constants in constraints.
      return scope.subject() == null ? Type.of(owner) : null;
    }
    return owner == null ? null : Type.UNKNOWN;
  }

  private Type name(NameExpr expression) {
    String name = expression.getNameAsString();
    Type type = lookUp(name);
    Type subject = name.startsWith("$") ? null : scope.subject();
    if (type != null) {
      return type;
    } else if (rule.unresolved.contains(name)) {
      return Type.UNKNOWN;
    } else if (name.equals("INFINITY")) {
      throw mistake(expression, "'INFINITY' is not defined in policies; write 1000000 or -1000000");
    } else if (scope.whyHidden(name) != null) {
      throw mistake(expression, "variable '%s' %s", name, scope.whyHidden(name));
    } else if (name.equals("drools")
        || subject != null && !subject.isClosed()
        || rule.names.find(name) != null) {
      return Type.UNKNOWN;
    } else if (subject != null) {
      throw mistake(
          expression,
          "'%s' has no field '%s'; %s",
          subject.name(),
          name,
          suggestField(subject, name));
    }
    String fallback =
        name.startsWith("$")
            ? "bind it in a condition, such as ConfiguredResource( " + name + " : id )"
            : "strings must be quoted";
    throw mistake(
        expression,
        "undefined variable '%s'; %s",
        name,
        WordSuggester.proposal(name, scope.names(), fallback));
  }

  private String suggestField(Type subject, String word) {
    for (String field : subject.fields()) {
      if (subject.field(field).constants().contains(word)) {
        return "did you mean '" + subject.field(field).name() + "." + word + "'";
      }
    }
    List<String> known = new ArrayList<>(scope.names());
    known.addAll(subject.fields());
    String fallback = availableFields(subject) + "; strings must be quoted";
    return WordSuggester.proposal(NODES.contains(word) ? "node" : word, known, fallback);
  }

  static String availableFields(Type type) {
    return type.fields().isEmpty()
        ? "see docs/reference/policies.md"
        : "available fields: " + String.join(", ", type.fields());
  }

  /**
   * Returns the expression as a simple or qualified type name, or null if it cannot be one, for
   * example because it starts with a variable or field.
   */
  String typeName(Expression expression) {
    if (expression instanceof FieldAccessExpr access) {
      String prefix = typeName(access.getScope());
      String name = prefix + "." + access.getNameAsString();
      // A name that follows a type name is part of the type name only if it names a nested type.
      return prefix == null || rule.names.find(prefix) != null && rule.names.find(name) == null
          ? null
          : name;
    }
    String name = isUndefined(expression) ? Expressions.name(expression) : "";
    return name.matches("[A-Z].*|java|javax|io|org|com") ? name : null;
  }

  private Type field(Expression access, Expression owner, String name) {
    String typeName = typeName(owner);
    if (typeName != null) {
      return constant(access, typeName, name);
    }
    Type type = type(owner);
    Type field = type.field(name);
    if (field == null && type.isClosed()) {
      String remedy = WordSuggester.proposal(name, type.fields(), availableFields(type));
      throw mistake(access, "'%s' has no field '%s'; %s", owner, name, remedy);
    }
    return Objects.requireNonNullElse(field, Type.UNKNOWN);
  }

  private Type constant(Expression access, String typeName, String name) {
    Type owner = rule.names.find(typeName);
    if (owner == null && Character.isUpperCase(typeName.charAt(0))) {
      throw mistake(access, "unknown type or constant '%s'; %s", access, suggestType(typeName));
    }
    if (owner != null && owner.raw() == System.class) {
      throw mistake(
          access,
          "'%s' is not available in policies; to see what a rule concludes, run 'rulemaker policy"
              + " trace'",
          access);
    }
    return owner != null && owner.is(Kind.ENUM)
        ? requireConstant(owner, name, access)
        : Type.UNKNOWN;
  }

  String suggestType(String name) {
    List<String> known = new ArrayList<>(Vocabulary.simpleNames());
    known.addAll(rule.names.declared().keySet());
    return Objects.requireNonNullElse(
        rule.names.missingImport(name),
        WordSuggester.proposal(name, known, "see docs/reference/vocabulary.md"));
  }

  /** Returns the enum type, or throws a {@link Mistake} if it has no constant of the given name. */
  static Type requireConstant(Type type, String name, Node place) {
    if (type.constants().contains(name)) {
      return type;
    }
    String current =
        Map.of("MASTER", "PROMOTED", "SLAVE", "UNPROMOTED")
            .getOrDefault(name.toUpperCase(Locale.ROOT), name);
    String fallback = "available constants: " + String.join(", ", type.constants());
    throw mistake(
        place,
        "'%s' has no constant '%s'; %s",
        type.name(),
        name,
        WordSuggester.proposal(current, type.constants(), fallback));
  }

  private Type binary(BinaryExpr binary) {
    String operator = binary.getOperator().asString();
    if (Expressions.isLogical(binary)) {
      for (Expression operand : List.of(binary.getLeft(), binary.getRight())) {
        rule.attempt(() -> source(operand), () -> condition(operand));
      }
      return Type.BOOLEAN;
    }
    Type left = operand(binary.getLeft());
    Type right = operand(binary.getRight());
    if (operator.equals("+") && (left.is(Kind.TEXT) || right.is(Kind.TEXT))) {
      Concatenations.check(this, binary);
      return Type.TEXT;
    }
    if (operator.equals("+") && (left.is(Kind.UNKNOWN) || right.is(Kind.UNKNOWN))) {
      return Type.UNKNOWN;
    }
    if (List.of("&", "|", "^").contains(operator)) {
      if (left.is(Kind.BOOLEAN) && scope.subject() != null && !operator.equals("^")) {
        throw mistake(binary, "'%1$s' cannot combine constraints; use %1$s%1$s", operator);
      }
      return left.kind() == right.kind() ? left : Type.UNKNOWN;
    }
    requireNumber(binary.getLeft(), left, operator);
    requireNumber(binary.getRight(), right, operator);
    return Type.NUMBER;
  }

  private Type number(Expression operand, String operator) {
    requireNumber(operand, type(operand), operator);
    return Type.NUMBER;
  }

  private static void requireNumber(Expression operand, Type type, String operator) {
    if (!type.fits(Type.NUMBER)) {
      Concatenations.rejectAsNumber(operand);
      String remedy =
          type.is(Kind.TEXT)
              ? "convert it with number( " + source(operand) + ", 0 )"
              : "use a numeric value";
      throw mistake(
          operand,
          "operator '%s' requires numbers, but '%s' is %s; %s",
          operator,
          operand,
          type,
          remedy);
    }
  }
}

package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.mistake;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.DoStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ForStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.stmt.WhileStmt;
import io.rulemaker.rules.check.PolicySummary.Conclusion;
import io.rulemaker.rules.check.RuleAnalysis.Insertion;
import io.rulemaker.rules.check.Scope.Variable;
import io.rulemaker.rules.check.Type.Kind;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.drools.drl.ast.descr.FunctionDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.mvel.parser.ast.expr.ModifyStatement;

/** Checks a consequence or a function body, and records the facts that it can insert or change. */
record ConsequenceChecker(RuleAnalysis rule, ExpressionChecker expressions) {
  /** The calls with which a consequence changes the facts in the session. */
  static final Set<String> ACTIONS =
      Set.of("insertLogical", "insert", "update", "delete", "retract");

  /** The other methods of {@code drools} that a consequence can call. */
  private static final Set<String> READ_ONLY_METHODS = Set.of("getRule");

  /** Checks a rule's consequence and its named consequences. */
  static void checkRule(RuleAnalysis analysis, RuleDescr rule) {
    analysis.names.code(rule).forEach(code -> check(analysis, code.tree()));
  }

  static void checkFunction(RuleAnalysis analysis, FunctionDescr function) {
    for (int i = 0; i < function.getParameterNames().size(); i++) {
      String name = function.getParameterNames().get(i);
      Type type =
          name.contains("[")
              ? Type.UNKNOWN
              : analysis.names.type(function.getParameterTypes().get(i));
      analysis.scope.put(name.replace("[]", ""), Variable.local(type));
    }
    check(analysis, analysis.names.tree(function));
    if (!analysis.insertions.isEmpty() || !analysis.changedTypes.isEmpty()) {
      throw analysis.mistake(
          function.getLine(),
          "cannot insert or change facts; return the fact, and write insertLogical( %s( … ) ); in"
              + " a rule",
          function.getName());
    }
  }

  private static void check(RuleAnalysis rule, Node block) {
    ConsequenceChecker checker =
        new ConsequenceChecker(rule, new ExpressionChecker(rule, rule.scope.inner()));
    List<? extends Node> statements =
        block instanceof BlockStmt list ? list.getStatements() : List.of(block);
    for (Node statement : statements) {
      Supplier<String> code = () -> Expressions.source(statement);
      Runnable types =
          () -> {
            statement.walk(ConsequenceChecker::checkStructure);
            checker.expressions.parts(statement);
          };
      // The type of an inserted variable is unknown if an earlier error has left it unresolved.
      if (rule.attempt(code, types) && rule.errors.isEmpty()) {
        rule.attempt(code, () -> statement.walk(checker::recordAction));
      }
    }
  }

  private static void checkStructure(Node node) {
    if (node instanceof SimpleName name
        && name.asString().matches("drools|kcontext")
        && !isKnownUse(name)) {
      throw mistake(
          node,
          "'%s' cannot be used to control the rule engine; insert a conclusion with insertLogical,"
              + " or a fact of a declared type for other rules to match",
          name.asString());
    }
    if (node instanceof TypeDeclaration
        || node instanceof ObjectCreationExpr creation
            && creation.getAnonymousClassBody().isPresent()) {
      throw mistake(
          node,
          "a class cannot be defined here; define a type with 'declare' or code with 'function'");
    }
    if (node instanceof ExpressionStmt statement
        && statement.getExpression() instanceof ObjectCreationExpr creation
        && statement.getParentNode().get() instanceof BlockStmt) {
      throw mistake(
          node,
          "the new '%1$s' is not inserted; write insertLogical( new %1$s( … ) );",
          creation.getType());
    }
    if (node instanceof WhileStmt loop && cannotEnd(loop.getCondition(), loop.getBody())
        || node instanceof DoStmt repeat && cannotEnd(repeat.getCondition(), repeat.getBody())
        || node instanceof ForStmt count
            && count.getCompare().isEmpty()
            && !hasExit(count.getBody())) {
      throw mistake(
          node,
          "this '%s' loop never ends once it has started; remove it, and insert conclusions such"
              + " as insertLogical( new LocationScore( … ) );",
          node instanceof ForStmt ? "for" : "while");
    }
  }

  private static boolean isKnownUse(SimpleName name) {
    return name.asString().equals("drools")
        && name.getParentNode().get() instanceof NameExpr receiver
        && receiver.getParentNode().get() instanceof MethodCallExpr call
        && call.getScope().orElse(null) == receiver
        && (ACTIONS.contains(call.getNameAsString())
            || READ_ONLY_METHODS.contains(call.getNameAsString()));
  }

  private static boolean cannotEnd(Expression condition, Statement body) {
    boolean changesNothing =
        body.findFirst(Expression.class).isEmpty()
            && condition.findFirst(AssignExpr.class).isEmpty()
            && condition.findFirst(UnaryExpr.class).isEmpty();
    return !hasExit(body)
        && (changesNothing || Boolean.TRUE.equals(Expressions.literal(condition)));
  }

  private static boolean hasExit(Statement body) {
    return body.findFirst(
            Statement.class,
            each -> each.isBreakStmt() || each.isReturnStmt() || each.isThrowStmt())
        .isPresent();
  }

  private void recordAction(Node node) {
    if (node instanceof ModifyStatement modify) {
      recordChange(modify.getModifyObject(), "modify");
    } else if (node instanceof MethodCallExpr call
        && ACTIONS.contains(call.getNameAsString())
        && call.getScope().map(Expressions::source).orElse("drools").equals("drools")) {
      String action = call.getNameAsString();
      if (call.getArguments().size() != 1) {
        throw mistake(call, "'%1$s' takes one fact; write a separate %1$s( … ); for each", action);
      }
      for (Expression fact : Expressions.alternatives(call.getArgument(0))) {
        if (action.startsWith("insert")) {
          recordInsertion(fact, ParsedPolicy.line(call), action.equals("insertLogical"));
        } else {
          recordChange(fact, action);
        }
      }
    }
  }

  private void recordInsertion(Expression fact, int line, boolean logical) {
    Type type = Expressions.type(fact);
    if (!type.is(Kind.FACT)) {
      throw mistake(
          fact,
          "'%s' is not known to be a conclusion or a declared fact; write insertLogical( new"
              + " LocationScore( … ) );, or give the variable or function that type",
          fact);
    }
    if (Vocabulary.FACTS.contains(type.raw())) {
      throw ConclusionChecker.factInserted(fact, type);
    }
    Map<String, Expression> arguments = fact.findData(ConclusionChecker.ARGUMENTS).orElse(Map.of());
    Map<String, String> constants = new TreeMap<>();
    arguments.forEach(
        (name, value) -> constants.compute(name, (key, old) -> Expressions.constant(value)));
    Collection<Expression> values =
        fact instanceof ObjectCreationExpr creation
            ? creation.getArguments()
            : arguments.isEmpty() ? List.of(fact) : arguments.values();
    boolean computed = values.stream().anyMatch(this::isComputed) && !isBounded(type);
    // Unless the argument is a 'new' expression, the fact can be of any subtype.
    List<Type> types =
        type.declared() == null || fact instanceof ObjectCreationExpr
            ? List.of(type)
            : rule.names.subtypes(type);
    for (Type each : types) {
      rule.insertions.add(
          new Insertion(
              each, new Conclusion(each.name(), line, constants, computed, logical), arguments));
    }
  }

  /**
   * Returns whether the rule appears to limit its recursion over declared types with a comparison
   * such as {@code depth < 5}.
   */
  private boolean isBounded(Type inserted) {
    return inserted.declared() != null
        && rule.matches.stream()
            .filter(match -> match.type().declared() != null)
            .flatMap(match -> match.comparisons().stream())
            .anyMatch(Comparison::isRelational);
  }

  private void recordChange(Expression fact, String action) {
    Type type = Expressions.type(fact);
    if (type.declared() == null) {
      throw mistake(
          fact,
          "'%s' applies only to facts of a declared type, and '%s' is %s; declare a type for your"
              + " own data, or override the built-in rule that draws the conclusion",
          action,
          fact,
          type);
    }
    rule.names.subtypes(type).forEach(each -> rule.changedTypes.add(each.name()));
  }

  /** Returns whether an expression may produce a value that does not already occur in a fact. */
  private boolean isComputed(Expression expression) {
    for (Expression value : Expressions.alternatives(expression)) {
      boolean computed;
      if (value instanceof NameExpr name) {
        Variable variable = expressions.scope().get(name.getNameAsString());
        computed = variable != null && variable.computed();
      } else if (value instanceof FieldAccessExpr access) {
        computed = isComputed(access.getScope());
      } else if (value instanceof MethodCallExpr call
          && call.getArguments().isEmpty()
          && call.hasScope()) {
        Expression owner = call.getScope().get();
        computed = !Expressions.type(owner).is(Kind.FACT) || isComputed(owner);
      } else {
        computed = Expressions.literal(value) == null;
      }
      if (computed) {
        return true;
      }
    }
    return false;
  }
}

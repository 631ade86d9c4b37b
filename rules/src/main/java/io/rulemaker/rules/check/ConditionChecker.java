package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.mistake;
import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import io.rulemaker.rules.check.RuleAnalysis.Match;
import io.rulemaker.rules.check.Scope.Variable;
import io.rulemaker.rules.check.Type.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AccumulateDescr.AccumulateFunctionCallDescr;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.BehaviorDescr;
import org.drools.drl.ast.descr.CollectDescr;
import org.drools.drl.ast.descr.ConditionalBranchDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.EntryPointDescr;
import org.drools.drl.ast.descr.EvalDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.FromDescr;
import org.drools.drl.ast.descr.GroupByDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.PatternSourceDescr;
import org.drools.drl.ast.descr.QueryDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.drools.mvel.parser.ast.expr.OOPathChunk;

/**
 * Checks the conditions of a rule, binds their variables and records their patterns.
 *
 * @param required whether the rule can fire only if facts match these conditions
 * @param negated whether a new fact that satisfies the conditions can deactivate the rule
 * @param queries the query calls recorded so far, each as the query name followed by the value of
 *     {@code negated}
 */
record ConditionChecker(
    RuleAnalysis rule, Scope scope, boolean required, boolean negated, Set<String> queries) {
  static final List<String> ACCUMULATE_FUNCTIONS =
      List.of(
          "average",
          "collectList",
          "collectSet",
          "count",
          "max",
          "min",
          "standardDeviation",
          "sum",
          "variance");

  private static final String NESTED =
      "is only visible inside the 'not', 'exists' or 'accumulate' that binds it; bind it outside";

  /** Checks the conditions of a rule or query, and those that it inherits. */
  static void check(RuleAnalysis rule, RuleDescr descriptor) {
    ConditionChecker checker =
        new ConditionChecker(
            rule, rule.scope, /* required= */ true, /* negated= */ false, new HashSet<>());
    lineage(rule.names, descriptor).forEach(checker::checkBody);
  }

  /** Returns a rule's ancestors and itself, most general first. */
  private static List<RuleDescr> lineage(Names names, RuleDescr rule) {
    List<RuleDescr> lineage = new ArrayList<>(List.of(rule));
    for (RuleDescr child = rule; child.hasParent(); child = lineage.get(0)) {
      RuleDescr parent = names.rules().get(child.getParentName());
      if (parent == null || lineage.stream().anyMatch(each -> each == parent)) {
        String remedy =
            parent != null
                ? "a rule cannot inherit from itself"
                : WordSuggester.proposal(
                    child.getParentName(), names.rules().keySet(), "define it in the same file");
        throw new Mistake(
            child.getLine(),
            "rule '%s' cannot extend rule '%s'; %s",
            child.getName(),
            child.getParentName(),
            remedy);
      }
      lineage.add(0, parent);
    }
    return lineage;
  }

  private void checkBody(RuleDescr descriptor) {
    if (descriptor instanceof QueryDescr query) {
      for (int i = 0; i < query.getParameters().length; i++) {
        scope.put(
            query.getParameters()[i],
            new Variable(rule.names.type(query.getParameterTypes()[i]), null, null, false));
      }
    }
    check(descriptor.getLhs());
  }

  private void check(BaseDescr condition) {
    if (condition != null) {
      rule.attempt(() -> rule.names.textOf(condition), () -> checkCondition(condition));
    }
  }

  private void checkCondition(BaseDescr condition) {
    if (condition instanceof PatternDescr pattern) {
      checkPattern(pattern);
    } else if (condition instanceof EvalDescr eval) {
      new ExpressionChecker(rule, scope).condition((Expression) rule.names.tree(eval));
    } else if (condition instanceof AndDescr all) {
      all.getDescrs().forEach(this::check);
    } else if (condition instanceof OrDescr any) {
      checkAlternatives(any.getDescrs());
    } else if (condition instanceof ConditionalElementDescr group) {
      nested(group.getDescrs(), !(group instanceof ExistsDescr));
    } else if (condition instanceof ConditionalBranchDescr branch) {
      // The condition of an 'if' branch can use the fields of the preceding pattern.
      if (branch.getCondition() != null) {
        new ConditionChecker(rule, scope.within(Type.UNKNOWN), required, negated, queries)
            .check(branch.getCondition());
      }
      check(branch.getElseBranch());
    }
  }

  /** Checks conditions whose variables are not visible afterwards, and returns their scope. */
  private Scope nested(List<? extends BaseDescr> conditions, boolean negates) {
    Scope inner = scope.inner();
    conditions.forEach(
        new ConditionChecker(rule, inner, false, negated || negates, queries)::check);
    scope.hide(inner, NESTED);
    return inner;
  }

  private void checkAlternatives(List<BaseDescr> alternatives) {
    if (alternatives.size() == 1) {
      check(alternatives.get(0));
      return;
    }
    List<Scope> branches = alternatives.stream().map(each -> nested(List.of(each), false)).toList();
    branches.forEach(
        branch ->
            scope.hide(
                branch,
                "is not bound in every branch of the 'or'; bind it in each branch or before it"));
    for (String name : branches.get(0).names()) {
      List<Variable> bound = branches.stream().map(branch -> branch.get(name)).toList();
      if (scope.get(name) == null && !bound.contains(null)) {
        List<Type> types = bound.stream().map(Variable::type).distinct().toList();
        Type type =
            types.size() == 1
                ? types.get(0)
                : types.stream().allMatch(each -> each.is(Kind.TEXT)) ? Type.TEXT : Type.UNKNOWN;
        scope.put(
            name, new Variable(type, null, null, bound.stream().anyMatch(Variable::computed)));
      }
    }
  }

  private void checkPattern(PatternDescr pattern) {
    String name = pattern.getObjectType();
    if (name == null) {
      throw new Mistake(
          pattern.getLine(),
          "a path needs a fact to start from; write a pattern, such as ClusterNode( online )");
    }
    if (rule.names.rules().get(name) instanceof QueryDescr query) {
      checkQueryCall(pattern, query);
      return;
    }
    if (ACCUMULATE_FUNCTIONS.contains(name)) {
      throw new Mistake(
          pattern.getLine(),
          "'%1$s' is only valid inside accumulate; write accumulate( Running( … ); $x : %1$s( … );"
              + " $x > 1 )",
          name);
    }
    Type type = rule.names.require(name, "fact", pattern.getLine());
    Match match = new Match(pattern, type, new ArrayList<>(), new HashMap<>(), required, negated);
    if (checkSource(pattern)) {
      rule.matches.add(match);
    }
    for (BehaviorDescr window :
        pattern.getBehaviors() == null ? List.<BehaviorDescr>of() : pattern.getBehaviors()) {
      ComparisonChecker.requireEvent(
          type, pattern.getLine(), "'over window:" + window.getSubType() + "'");
    }
    if (pattern.getIdentifier() != null
        && (!pattern.isUnification() || scope.get(pattern.getIdentifier()) == null)) {
      scope.bind(
          pattern.getIdentifier(), new Variable(type, match, null, false), pattern.getLine());
    }
    boolean valid = true;
    for (BaseDescr constraint : pattern.getDescrs()) {
      valid &=
          rule.attempt(
              constraint::getText, () -> checkConstraint(match, (ExprConstraintDescr) constraint));
    }
    if (valid) {
      PatternLint.check(rule, match);
    }
  }

  /** Checks what follows {@code from}. Returns whether the pattern matches facts in the session. */
  private boolean checkSource(PatternDescr pattern) {
    PatternSourceDescr source = pattern.getSource();
    if (source instanceof FromDescr from) {
      new ExpressionChecker(rule, scope).type((Expression) rule.names.tree(from));
    } else if (source instanceof AccumulateDescr accumulate) {
      checkAccumulate(accumulate);
    } else if (source instanceof CollectDescr collect) {
      nested(List.of(collect.getInputPattern()), true);
    } else if (source instanceof EntryPointDescr entry) {
      throw new Mistake(
          pattern.getLine(),
          "entry points are not supported, because all facts and events arrive in the default one;"
              + " remove 'from entry-point \"%s\"'",
          entry.getEntryId());
    } else {
      return true;
    }
    return false;
  }

  private void checkAccumulate(AccumulateDescr accumulate) {
    if (accumulate.getActionCode() != null) {
      throw new Mistake(
          accumulate.getLine(),
          "accumulate with init, action and result is not supported; use a function such as sum,"
              + " or collectList and a 'function' that reduces the list");
    }
    ExpressionChecker inner =
        new ExpressionChecker(rule, nested(List.of(accumulate.getInput()), true));
    Map<String, Type> arguments = new HashMap<>();
    rule.names
        .code(accumulate)
        .forEach(code -> arguments.put(code.text(), inner.type((Expression) code.tree())));
    if (accumulate instanceof GroupByDescr group) {
      bindResult(group.getGroupingKey(), arguments.get(group.getGroupingFunction()), group);
    }
    for (AccumulateFunctionCallDescr call : accumulate.getFunctions()) {
      String function = call.getFunction();
      if (!ACCUMULATE_FUNCTIONS.contains(function)) {
        String remedy =
            WordSuggester.proposal(
                function,
                ACCUMULATE_FUNCTIONS,
                "use one of " + String.join(" ", ACCUMULATE_FUNCTIONS));
        throw new Mistake(
            accumulate.getLine(), "unknown accumulate function '%s'; %s", function, remedy);
      }
      Type argument =
          call.getParams().length == 0 ? Type.UNKNOWN : arguments.get(call.getParams()[0]);
      // Allow min and max of node and resource names, for which alphabetical order is intended.
      if (function.matches("min|max") && argument.is(Kind.TEXT) && argument.meaning() == null) {
        throw new Mistake(
            accumulate.getLine(),
            "'%1$s' requires numbers, but '%2$s' is a string; write %1$s( number( %2$s ) )",
            function,
            call.getParams()[0].strip());
      }
      Type result =
          function.startsWith("collect")
              ? Type.of(Collection.class)
              : function.matches("min|max") ? argument : Type.NUMBER;
      if (!call.isUnification() || scope.get(call.getBind()) == null) {
        bindResult(call.getBind(), result, accumulate);
      }
    }
  }

  private void bindResult(String name, Type type, BaseDescr accumulate) {
    if (name != null) {
      scope.bind(name, new Variable(type, null, null, false), accumulate.getLine());
    }
  }

  /** Checks a query call, binds its unbound arguments, and records the query's patterns. */
  private void checkQueryCall(PatternDescr call, QueryDescr query) {
    List<? extends BaseDescr> arguments = call.getDescrs();
    Set<String> bound = Set.copyOf(scope.names());
    for (int i = 0; i < arguments.size(); i++) {
      DrlxExpression argument = (DrlxExpression) rule.names.tree(arguments.get(i));
      argument.setData(ParsedPolicy.BOUND_VARIABLES, bound);
      boolean positional = argument.getBind() == null;
      if (positional && arguments.size() != query.getParameters().length) {
        throw mistake(
            argument,
            "wrong number of arguments (%1$s) for query '%2$s'; write %2$s( %3$s; )",
            arguments.size(),
            query.getName(),
            String.join(", ", query.getParameters()));
      }
      String name = positional ? Expressions.name(argument) : argument.getBind().asString();
      if (name != null && scope.get(name) == null) {
        Type type = positional ? rule.names.type(query.getParameterTypes()[i]) : Type.UNKNOWN;
        scope.put(name, new Variable(type, null, null, false));
      } else if (positional) {
        new ExpressionChecker(rule, scope).type(argument);
      }
    }
    if (queries.add(query.getName() + " " + negated)) {
      RuleAnalysis body = new RuleAnalysis(rule.names, "query '" + query.getName() + "'");
      new ConditionChecker(body, body.scope, false, negated, queries).checkBody(query);
      rule.matchesOfQueries.addAll(body.allMatches());
      rule.errors.addAll(body.errors);
    }
  }

  private void checkConstraint(Match match, ExprConstraintDescr constraint) {
    DrlxExpression tree = (DrlxExpression) rule.names.tree(constraint);
    ExpressionChecker expressions = new ExpressionChecker(rule, scope.within(match.type()));
    if (constraint.getType() == ExprConstraintDescr.Type.POSITIONAL) {
      List<String> fields = match.type().fields();
      String field =
          constraint.getPosition() < fields.size() ? fields.get(constraint.getPosition()) : null;
      String name = Expressions.name(tree);
      if (name != null && scope.get(name) == null) {
        scope.put(
            name,
            new Variable(
                field == null ? Type.UNKNOWN : match.type().field(field), match, field, false));
      } else {
        expressions.type(tree);
        match.tests().add(tree);
      }
      return;
    }
    boolean unifies =
        CodeParser.UNIFICATION.matcher(constraint.getText()).find()
            && scope.get(tree.getBind().asString()) != null;
    if (!unifies) {
      tree.findAll(DrlxExpression.class, each -> each.getBind() != null)
          .forEach(binding -> bind(match, binding, expressions));
    }
    if (unifies) {
      expressions.type(tree);
      match.tests().add(tree);
    } else if (tree.getBind() == null || Expressions.boundPart(tree.getExpr()) != tree.getExpr()) {
      expressions.condition(tree);
      match.tests().addAll(Expressions.conjuncts(tree));
    }
  }

  private void bind(Match match, DrlxExpression binding, ExpressionChecker expressions) {
    String name = binding.getBind().asString();
    Expression bound = Expressions.boundPart(binding.getExpr());
    String field = Expressions.name(bound);
    if (field != null
        && field.startsWith("$")
        && scope.get(field) == null
        && match.type().field(name) != null) {
      throw mistake(
          binding, "the binding '%1$s : %2$s' is reversed; write %2$s : %1$s", name, field);
    }
    boolean inPath =
        binding.hasParentNode() && binding.getParentNode().get() instanceof OOPathChunk;
    Type type = inPath ? Type.UNKNOWN : expressions.type(bound);
    boolean computed =
        field == null
            ? !(bound instanceof FieldAccessExpr)
            : scope.get(field) != null && scope.get(field).computed();
    scope.bind(name, new Variable(type, match, field, computed), ParsedPolicy.line(binding));
    match.bindings().put(name, source(bound));
  }
}

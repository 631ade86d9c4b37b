package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;
import static org.drools.model.Condition.Type.AND;
import static org.drools.model.Condition.Type.EXISTS;
import static org.drools.model.Condition.Type.NOT;

import io.rulemaker.rules.check.ImpliedFacts;
import io.rulemaker.rules.check.WordSuggester;
import io.rulemaker.rules.language.Syntax.Accumulate;
import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Conclusion;
import io.rulemaker.rules.language.Syntax.Condition;
import io.rulemaker.rules.language.Syntax.Constraint;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Group;
import io.rulemaker.rules.language.Syntax.Pattern;
import io.rulemaker.rules.language.Syntax.Reduction;
import io.rulemaker.rules.language.Syntax.RuleText;
import io.rulemaker.rules.language.Syntax.Test;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.drools.model.DSL;
import org.drools.model.Index.ConstraintType;
import org.drools.model.Rule;
import org.drools.model.Variable;
import org.drools.model.consequences.ConsequenceImpl;
import org.drools.model.functions.accumulate.AccumulateFunction;
import org.drools.model.impl.DeclarationImpl;
import org.drools.model.impl.RuleImpl;
import org.drools.model.index.BetaIndexImpl;
import org.drools.model.patterns.AccumulatePatternImpl;
import org.drools.model.patterns.CompositePatterns;
import org.drools.model.patterns.EvalImpl;
import org.drools.model.patterns.ExistentialPatternImpl;
import org.drools.model.patterns.PatternImpl;
import org.drools.modelcompiler.consequence.DroolsImpl;

/** Compiles one branch of a parsed rule into an engine rule. */
final class RuleCompiler {
  /** Generates index IDs, which the engine requires to be unique. */
  private static final AtomicInteger NEXT_INDEX_ID = new AtomicInteger(1_000_000);

  private final RuleGuard guard;
  private final RuleText rule;
  private final String id;

  private final ExpressionCompiler expressions;
  private final ConclusionCompiler conclusions;
  private int names;

  /** Creates a compiler for the branch with the given ID, which is unique within the file. */
  RuleCompiler(
      String file,
      RuleText rule,
      String id,
      ExpressionCompiler expressions,
      ConclusionCompiler conclusions) {
    this.guard = new RuleGuard(file, rule.name());
    this.rule = rule;
    this.id = id;

    this.expressions = expressions;
    this.conclusions = conclusions;
  }

  /** The engine conditions compiled so far, in order, and the facts that they bind. */
  private record Matches(List<org.drools.model.Condition> conditions, List<Variable<?>> facts) {
    Matches() {
      this(new ArrayList<>(), new ArrayList<>());
    }

    /** Creates an empty list of nested conditions that inherits the facts bound so far. */
    Matches inner() {
      return new Matches(new ArrayList<>(), new ArrayList<>(facts));
    }

    org.drools.model.Condition joined() {
      return conditions.size() == 1 ? conditions.get(0) : new CompositePatterns(AND, conditions);
    }
  }

  /** Compiles the branch; throws a {@link Diagnostic} if it is invalid. */
  Rule compile(String packageName, List<Condition> branch) {
    Scope scope = new Scope();
    Matches matches = new Matches();
    branch.forEach(condition -> add(condition, scope, matches));
    Frame frame = new Frame();
    List<Step> steps = new ArrayList<>();
    for (Conclusion conclusion : rule.conclusions()) {
      steps.add(new Step(conclusion, conclusions.compile(conclusion, scope, frame)));
    }
    ConsequenceImpl consequence =
        new ConsequenceImpl(
            arguments -> conclude(steps, arguments), frame.variables(), true, false, "java");
    CompositePatterns all =
        new CompositePatterns(
            AND, matches.conditions(), Map.of(RuleImpl.DEFAULT_CONSEQUENCE_NAME, consequence));
    return new RuleImpl(packageName, id, null, all, consequence, Map.of(), Map.of());
  }

  private record Step(Conclusion conclusion, CompiledExpression code) {
    Object evaluate(Object[] facts) {
      EvaluationBudget.conclusion();
      return code.value(facts);
    }
  }

  private void conclude(List<Step> steps, Object[] arguments) {
    DroolsImpl engine = (DroolsImpl) arguments[0];
    Object[] facts = Arrays.copyOfRange(arguments, 1, arguments.length);
    for (Step step : steps) {
      Object fact = guard.run(step.conclusion().line(), facts, () -> step.evaluate(facts));
      if (fact != null && step.conclusion().logical()) {
        engine.insertLogical(fact);
      } else if (fact != null) {
        engine.insert(fact);
      }
    }
  }

  private void add(Condition condition, Scope scope, Matches matches) {
    if (condition instanceof Pattern pattern) {
      addPattern(pattern, scope, matches);
    } else if (condition instanceof Group group) {
      Matches inner = matches.inner();
      Scope own = scope.inner();
      group.conditions().forEach(each -> add(each, own, inner));
      boolean negated = group.word() == Group.Word.NOT;
      matches.conditions().add(new ExistentialPatternImpl(inner.joined(), negated ? NOT : EXISTS));
    } else if (condition instanceof Test test) {
      addTest(test.expression(), scope, matches);
    } else {
      addAccumulate((Accumulate) condition, scope, matches);
    }
  }

  private void addTest(Expression test, Scope scope, Matches matches) {
    Frame frame = new Frame();
    CompiledExpression code = expressions.condition(test, scope, frame);
    if (frame.variables().length == 0) {
      throw new Diagnostic(
          test.line(),
          "condition '"
              + sourceOf(test)
              + "' does not depend on any fact; reference a fact or remove it");
    }
    matches.conditions().add(new EvalImpl(test(code, test.line(), frame)));
  }

  private void addPattern(Pattern pattern, Scope scope, Matches matches) {
    Class<?> type = typeOf(pattern);
    DeclarationImpl<?> fact = new DeclarationImpl<>(type, name("fact"));
    if (pattern.source() != null) {
      setSource(fact, pattern, scope);
    }
    Scope.Definition subject =
        frame -> {
          int place = frame.place(fact);
          return new CompiledExpression(Type.of(type, null), facts -> facts[place]);
        };
    if (pattern.binding() != null) {
      scope.define(pattern.binding(), subject, pattern.line());
    }
    Scope within = scope.within(subject);
    PatternImpl<?> matched = new PatternImpl<>(fact);
    for (Constraint constraint : pattern.constraints()) {
      if (constraint.binding() != null) {
        expressions.compile(constraint.bound(), within, new Frame());
        scope.define(
            constraint.binding(),
            frame -> expressions.compile(constraint.bound(), within, frame),
            constraint.line());
      }
      if (constraint.test() != null) {
        addConstraint(matched, fact, constraint.test(), within);
      }
    }
    List<String> written =
        pattern.constraints().stream()
            .filter(each -> each.test() != null)
            .map(each -> sourceOf(each.test()))
            .toList();
    for (String added : ImpliedFacts.restrictions(type.getSimpleName(), written)) {
      Expression test = new ExpressionParser(new TokenCursor(PolicyLexer.of(added))).expression();
      addConstraint(matched, fact, test, within);
    }
    if (!matches.facts().isEmpty()) {
      // This constraint is always true. It exists to charge each join to the evaluation budget.
      Variable<?>[] joined = {fact, matches.facts().get(matches.facts().size() - 1)};
      matched.addConstraint(
          new FactConstraint(name("count"), joined, facts -> counted(pattern.line(), facts)));
    }
    matches.conditions().add(matched);
    matches.facts().add(fact);
  }

  private boolean counted(int line, Object[] facts) {
    return guard.run(
        line,
        facts,
        () -> {
          EvaluationBudget.match();
          return true;
        });
  }

  private Class<?> typeOf(Pattern pattern) {
    if (pattern.source() == null) {
      return conclusions.vocabulary().record(pattern.type(), "fact", pattern.line());
    }
    return switch (pattern.type()) {
      case "String" -> String.class;
      case "Number", "Integer", "Long", "Double" -> Number.class;
      case "Object" -> Object.class;
      default ->
          throw new Diagnostic(
              pattern.line(),
              "'from' yields strings or numbers, not '"
                  + pattern.type()
                  + "'; use String() or Number()");
    };
  }

  /** Makes a pattern match the elements of a list instead of facts. */
  private void setSource(DeclarationImpl<?> fact, Pattern pattern, Scope scope) {
    Frame frame = new Frame();
    CompiledExpression list = expressions.compile(pattern.source(), scope, frame);
    if (!list.type().fits(Type.LIST)) {
      throw new Diagnostic(
          pattern.line(),
          "'from' requires a list, but '%s' is %s; use a list such as List.of( \"a\", \"b\" )"
              .formatted(sourceOf(pattern.source()), list.type()));
    }
    Variable<?>[] facts = frame.variables();
    if (facts.length > 1) {
      throw new Diagnostic(
          pattern.line(), "'from' references more than one fact; use the fields of a single fact");
    }
    fact.setSource(
        facts.length == 0
            ? DSL.from(() -> list(list, pattern.line()))
            : DSL.from(facts[0], each -> list(list, pattern.line(), each)));
  }

  private Object list(CompiledExpression list, int line, Object... facts) {
    Object values = value(list, line, facts);
    return values == null ? List.of() : values;
  }

  /** Adds each operand of a conjunction separately, so that the engine can use indexes. */
  private void addConstraint(
      PatternImpl<?> matched, Variable<?> fact, Expression test, Scope within) {
    if (test instanceof Binary both && both.operator().equals("&&")) {
      addConstraint(matched, fact, both.left(), within);
      addConstraint(matched, fact, both.right(), within);
      return;
    }
    Frame frame = new Frame();
    frame.place(fact);
    CompiledExpression code = expressions.condition(test, within, frame);
    FactConstraint constraint = test(code, test.line(), frame);
    if (frame.variables().length == 2
        && test instanceof Binary equal
        && equal.operator().equals("==")) {
      setIndex(constraint, fact, equal, within);
    }
    matched.addConstraint(constraint);
  }

  /** Adds an index, so that the engine joins on equal strings without comparing every pair. */
  private void setIndex(FactConstraint constraint, Variable<?> fact, Binary equal, Scope within) {
    for (boolean swapped : new boolean[] {false, true}) {
      Frame own = new Frame();
      own.place(fact);
      CompiledExpression key =
          expressions.compile(swapped ? equal.right() : equal.left(), within, own);
      Frame others = new Frame();
      CompiledExpression wanted =
          expressions.compile(swapped ? equal.left() : equal.right(), within, others);
      if (own.variables().length == 1
          && others.variables().length == 1
          && others.variables()[0] != fact
          && key.type().is(Type.TEXT)
          && wanted.type().is(Type.TEXT)) {
        int line = equal.line();
        constraint.setIndex(
            new BetaIndexImpl<Object, Object, String>(
                String.class,
                ConstraintType.EQUAL,
                NEXT_INDEX_ID.incrementAndGet(),
                mine -> (String) value(key, line, mine),
                other -> value(wanted, line, other),
                String.class));
        return;
      }
    }
  }

  private Object value(CompiledExpression code, int line, Object... facts) {
    return guard.run(line, facts, () -> code.value(facts));
  }

  private void addAccumulate(Accumulate accumulate, Scope scope, Matches matches) {
    List<List<Condition>> branches = BranchExpander.of(List.of(accumulate.source()));
    if (branches.size() > 1 || branches.get(0).stream().anyMatch(Accumulate.class::isInstance)) {
      throw new Diagnostic(
          accumulate.line(),
          "'accumulate' supports only patterns joined by 'and'; move the rest to a"
              + " separate condition");
    }
    Scope own = scope.inner();
    Matches inner = matches.inner();
    branches.get(0).forEach(condition -> add(condition, own, inner));
    List<Variable<?>> facts = inner.facts().subList(matches.facts().size(), inner.facts().size());
    if (facts.isEmpty()) {
      throw new Diagnostic(accumulate.line(), "'accumulate' has no source pattern; add one");
    }
    Variable<Object[]> row = new DeclarationImpl<>(Object[].class, name("row"));
    Variable<?>[] matched = facts.toArray(new Variable<?>[0]);
    inner.conditions().stream()
        .filter(PatternImpl.class::isInstance)
        .map(PatternImpl.class::cast)
        .filter(pattern -> pattern.getPatternVariable() == matched[matched.length - 1])
        .forEach(pattern -> pattern.addBinding(RowBinding.of(row, matched)));
    DeclarationImpl<?> rows = new DeclarationImpl<>(List.class, name("rows"));
    AccumulateFunction collector = new AccumulateFunction(row, RowAccumulator::new).as(rows);
    matches.conditions().add(new AccumulatePatternImpl<>(inner.joined(), null, collector));
    Scope.Definition result = null;
    for (Reduction function : accumulate.functions()) {
      Scope.Definition reduced = frame -> reduced(function, own, matched, rows, frame);
      reduced.in(new Frame());
      if (function.binding() != null) {
        scope.define(function.binding(), reduced, function.line());
      }
      result = result == null ? reduced : result;
    }
    Scope within = scope.within(result);
    for (Constraint test : accumulate.tests()) {
      if (test.binding() != null) {
        scope.define(
            test.binding(), frame -> expressions.compile(test.bound(), within, frame), test.line());
      }
      if (test.test() != null) {
        addTest(test.test(), within, matches);
      }
    }
  }

  /**
   * Compiles an aggregate function over all matches. Its argument may also use facts bound outside
   * the {@code accumulate}.
   */
  private CompiledExpression reduced(
      Reduction function, Scope scope, Variable<?>[] matched, Variable<?> rows, Frame frame) {
    if (!Functions.AGGREGATE_FUNCTIONS.contains(function.function())) {
      List<String> known = Functions.AGGREGATE_FUNCTIONS.stream().sorted().toList();
      String remedy =
          WordSuggester.proposal(
              function.function(), known, "use one of " + String.join(" ", known));
      throw new Diagnostic(
          function.line(), "unknown accumulate function '" + function.function() + "'; " + remedy);
    }
    Frame inner = new Frame();
    CompiledExpression argument =
        function.argument() == null
            ? new CompiledExpression(Type.ANY, facts -> true)
            : expressions.compile(function.argument(), scope, inner);
    boolean collects = function.function().startsWith("collect");
    if (function.argument() == null && collects) {
      int place = inner.place(matched[matched.length - 1]);
      argument = new CompiledExpression(Type.ANY, facts -> facts[place]);
    }
    int rowsPlace = frame.place(rows);
    int[] inRow = new int[inner.variables().length];
    int[] outside = new int[inRow.length];
    for (int i = 0; i < inRow.length; i++) {
      inRow[i] = Arrays.asList(matched).indexOf(inner.variables()[i]);
      outside[i] = inRow[i] < 0 ? frame.place(inner.variables()[i]) : -1;
    }
    CompiledExpression each = argument;
    Type type =
        collects ? Type.LIST : function.function().matches("min|max") ? each.type() : Type.NUMBER;
    return new CompiledExpression(
        type,
        facts -> {
          List<Object> values = new ArrayList<>();
          for (Object match : (List<?>) facts[rowsPlace]) {
            EvaluationBudget.step();
            Object[] seen = new Object[inRow.length];
            for (int i = 0; i < seen.length; i++) {
              seen[i] = inRow[i] < 0 ? facts[outside[i]] : ((Object[]) match)[inRow[i]];
            }
            values.add(each.value(seen));
          }
          return Functions.reduce(function.function(), values);
        });
  }

  private FactConstraint test(CompiledExpression code, int line, Frame frame) {
    return new FactConstraint(
        name("test"), frame.variables(), facts -> guard.run(line, facts, () -> holds(code, facts)));
  }

  private static boolean holds(CompiledExpression condition, Object[] facts) {
    EvaluationBudget.step();
    return Boolean.TRUE.equals(condition.value(facts));
  }

  private String name(String prefix) {
    return prefix + " " + names++ + " of " + id;
  }
}

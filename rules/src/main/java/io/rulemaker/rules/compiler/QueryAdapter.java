package io.rulemaker.rules.compiler;

import static org.drools.model.impl.VariableImpl.GENERATED_VARIABLE_PREFIX;

import io.rulemaker.rules.check.ImpliedFacts;
import io.rulemaker.rules.check.ParsedPolicy;
import io.rulemaker.rules.check.Vocabulary;
import io.rulemaker.rules.runtime.QueryArgument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.ExprConstraintDescr;
import org.drools.drl.ast.descr.ForallDescr;
import org.drools.drl.ast.descr.NotDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.QueryDescr;
import org.drools.drl.ast.descr.RuleDescr;

/**
 * Rewrites the forms of queries and query calls that Drools 10.2 evaluates wrongly.
 *
 * <p>Within {@code not}, {@code exists} and {@code accumulate}, Drools declares each argument as a
 * new variable, even if an earlier condition has bound it, so that the query would match any value.
 * It does not redeclare variables with generated names, so each bound argument is first copied to
 * such a variable.
 */
final class QueryAdapter {
  private static final String COPY_PREFIX = GENERATED_VARIABLE_PREFIX + "argument";

  private final ParsedPolicy parsed;
  private final Map<String, QueryDescr> queries = new TreeMap<>();
  private int copies;

  private QueryAdapter(ParsedPolicy parsed) {
    this.parsed = parsed;
    for (QueryDescr query : Conditions.find(parsed.descriptor(), QueryDescr.class)) {
      queries.put(query.getName(), query);
    }
  }

  /**
   * Edits the descriptor of a policy in place.
   *
   * @throws Rejection if a query is called where Drools cannot evaluate it
   */
  static void adapt(ParsedPolicy parsed) throws Rejection {
    QueryAdapter adapter = new QueryAdapter(parsed);
    for (QueryDescr query : adapter.queries.values()) {
      for (String parameter : query.getParameters()) {
        adapter.hideImpliedFacts(query, parameter);
      }
    }
    for (RuleDescr rule : parsed.descriptor().getRules()) {
      for (PatternDescr pattern : Conditions.find(rule, PatternDescr.class)) {
        if (adapter.queries.containsKey(pattern.getObjectType())) {
          adapter.adapt(rule, pattern);
        }
      }
    }
    adapter.queries.values().forEach(adapter::ensureParameter);
    for (QueryDescr query : adapter.queries.values()) {
      separateBranches(query);
    }
  }

  /**
   * Hides the {@linkplain ImpliedFacts implied facts} from the patterns that bind a parameter which
   * the callers leave unbound. Such a pattern lists resources instead of selecting one by name.
   */
  private void hideImpliedFacts(QueryDescr query, String parameter) throws Rejection {
    List<PatternDescr> listing =
        branches(query.getLhs()).stream()
            .flatMap(branch -> firstUnifying(branch, parameter).stream())
            .distinct()
            .filter(pattern -> selectsOnlyBy(pattern, parameter))
            .toList();
    List<PatternDescr> calls =
        Conditions.find(parsed.descriptor(), PatternDescr.class).stream()
            .filter(call -> query.getName().equals(call.getObjectType()))
            .toList();
    List<PatternDescr> unbound =
        calls.stream().filter(call -> leavesUnbound(call, parameter)).toList();
    if (listing.isEmpty() || unbound.isEmpty()) {
      return;
    }
    if (unbound.size() < calls.size()) {
      throw rejection(
          unbound.get(0),
          "query '%s' both lists resources and selects one by name, which match different facts"
              + " for groups and clones; write two queries");
    }
    listing.forEach(pattern -> pattern.addConstraint(DrlAdapter.constraint("!implied", pattern)));
  }

  private static Optional<PatternDescr> firstUnifying(List<BaseDescr> branch, String parameter) {
    return branch.stream()
        .filter(PatternDescr.class::isInstance)
        .map(PatternDescr.class::cast)
        .filter(pattern -> pattern.getDescrs().stream().anyMatch(each -> unifies(each, parameter)))
        .findFirst();
  }

  private static boolean unifies(BaseDescr constraint, String parameter) {
    return constraint.getText().strip().matches(Pattern.quote(parameter) + "\\s*:=.*");
  }

  /** Returns whether a pattern would skip the implied facts if it did not unify a parameter. */
  private static boolean selectsOnlyBy(PatternDescr pattern, String parameter) {
    List<String> others =
        pattern.getDescrs().stream()
            .filter(each -> !unifies(each, parameter))
            .map(BaseDescr::getText)
            .toList();
    return pattern.getSource() == null
        && ImpliedFacts.restrictions(Vocabulary.simpleName(pattern.getObjectType()), others)
            .contains("!implied");
  }

  private boolean leavesUnbound(PatternDescr call, String parameter) {
    List<String> parameters = List.of(queries.get(call.getObjectType()).getParameters());
    for (int i = 0; i < call.getDescrs().size(); i++) {
      BaseDescr argument = call.getDescrs().get(i);
      Argument parts = Argument.of(argument, i, parameters);
      if (parts.index() == parameters.indexOf(parameter)) {
        return parts.variable().matches("(?!true$|false$|null$)[\\p{Alpha}_$][\\w$]*")
            && !boundAt(argument).contains(parts.variable());
      }
    }
    return true;
  }

  /**
   * An argument of a call.
   *
   * @param names the variable or value, with the name of the parameter if the argument is named
   * @param side the position of the variable or value in {@code names}
   * @param index the position of the parameter; negative if there is no such parameter
   */
  private record Argument(List<String> names, int side, int index) {
    /** Parses a positional argument, 'variable : parameter' or 'parameter : variable'. */
    static Argument of(BaseDescr argument, int position, List<String> parameters) {
      List<String> names = List.of(argument.getText().strip().split("\\s*:\\s*"));
      int side = names.size() == 2 && !parameters.contains(names.get(1)) ? 1 : 0;
      return new Argument(
          names, side, names.size() == 2 ? parameters.indexOf(names.get(1 - side)) : position);
    }

    String variable() {
      return names.get(side);
    }

    String textWith(String variable) {
      List<String> changed = new ArrayList<>(names);
      changed.set(side, variable);
      return String.join(" : ", changed);
    }
  }

  /**
   * Repeats the conditions before an {@code or} in each of its branches. Drools loses results of a
   * query whose branches begin with a common condition.
   */
  private static void separateBranches(QueryDescr query) throws Rejection {
    List<List<BaseDescr>> branches = branches(query.getLhs());
    if (branches.size() < 2
        || branches.stream().map(branch -> branch.get(0)).distinct().count() == branches.size()) {
      return;
    }
    List<BaseDescr> all = branches.stream().flatMap(List::stream).toList();
    if (all.stream()
        .filter(each -> Collections.frequency(all, each) > 1)
        .flatMap(each -> Conditions.find(each, PatternDescr.class).stream())
        .anyMatch(QueryAdapter::cannotBeRepeated)) {
      throw new Rejection(
          query.getLine(),
          "Drools cannot combine this 'or' with an accumulate or a nested query call in one"
              + " query; move the 'or' to a query of its own");
    }
    OrDescr any = new OrDescr();
    branches.forEach(branch -> any.addDescr(Conditions.allOf(branch)));
    query.setLhs(Conditions.allOf(List.of(any)));
  }

  /** Returns whether Drools would confuse the variable of a pattern between two branches. */
  private static boolean cannotBeRepeated(PatternDescr pattern) {
    return pattern.getSource() instanceof AccumulateDescr
        || String.valueOf(pattern.getIdentifier()).startsWith(COPY_PREFIX);
  }

  /** Returns the disjunctive normal form of a condition. */
  private static List<List<BaseDescr>> branches(BaseDescr condition) {
    if (condition instanceof OrDescr any) {
      return any.getDescrs().stream().flatMap(each -> branches(each).stream()).toList();
    } else if (!(condition instanceof AndDescr)) {
      return List.of(List.of(condition));
    }
    List<List<BaseDescr>> branches = List.of(List.of());
    for (BaseDescr each : ((AndDescr) condition).getDescrs()) {
      List<List<BaseDescr>> longer = new ArrayList<>();
      for (List<BaseDescr> tail : branches(each)) {
        branches.forEach(head -> longer.add(Stream.concat(head.stream(), tail.stream()).toList()));
      }
      branches = longer;
    }
    return branches;
  }

  /** Ensures that a query has a parameter that is no pattern, as {@link JoinConstraints} needs. */
  private void ensureParameter(QueryDescr query) {
    List<String> patterns =
        Conditions.find(query, PatternDescr.class).stream()
            .map(PatternDescr::getIdentifier)
            .toList();
    if (!patterns.containsAll(List.of(query.getParameters()))) {
      return;
    }
    query.addParameter("String", "$$unused");
    for (PatternDescr call : Conditions.find(parsed.descriptor(), PatternDescr.class)) {
      if (query.getName().equals(call.getObjectType())) {
        ExprConstraintDescr argument = new ExprConstraintDescr("\"\"");
        argument.setType(ExprConstraintDescr.Type.POSITIONAL);
        call.addConstraint(argument);
      }
    }
  }

  private void adapt(RuleDescr rule, PatternDescr call) throws Rejection {
    List<BaseDescr> enclosing = Conditions.enclosing(rule, call);
    if (enclosing.stream().anyMatch(ForallDescr.class::isInstance)) {
      throw rejection(
          call,
          "Drools cannot compile a query call in 'forall'; write not ( PATTERN and not %s( … ) )"
              + " instead");
    }
    PatternDescr position = call;
    for (BaseDescr each : enclosing) {
      if (each instanceof PatternDescr result
          && result.getSource() instanceof AccumulateDescr accumulate) {
        // Drools silently omits a call that is only a part of the source.
        if (!isWholeSource(accumulate, call) || position != call) {
          throw rejection(
              call,
              "Drools cannot combine a query call with other conditions, or pass it an expression,"
                  + " in 'accumulate'; write the conditions of '%s' in place of the call");
        }
        position = result;
      }
    }
    if (position != call
        || enclosing.stream()
            .anyMatch(each -> each instanceof NotDescr || each instanceof ExistsDescr)) {
      List<BaseDescr> conditions = copyArguments(rule, call);
      conditions.add(position);
      Conditions.replace(rule, position, conditions);
    }
  }

  private static boolean isWholeSource(AccumulateDescr accumulate, PatternDescr call) {
    return accumulate.getInputPattern() == call
        && call.getDescrs().stream()
            .allMatch(argument -> argument.getText().matches("\".*\"|-?\\d[\\w.]*|[\\w$:\\s]+"));
  }

  /** Replaces the bound variables among the arguments, and returns the patterns that copy them. */
  private List<BaseDescr> copyArguments(RuleDescr rule, PatternDescr call) {
    QueryDescr query = queries.get(call.getObjectType());
    List<String> parameters = List.of(query.getParameters());
    // Drools does not redeclare the parameters of the calling query.
    List<String> ownParameters =
        rule instanceof QueryDescr caller ? List.of(caller.getParameters()) : List.of();
    List<BaseDescr> patterns = new ArrayList<>();
    for (int i = 0; i < call.getDescrs().size(); i++) {
      ExprConstraintDescr argument = (ExprConstraintDescr) call.getDescrs().get(i);
      Argument parts = Argument.of(argument, i, parameters);
      int index = parts.index();
      String variable = parts.variable();
      if (index >= 0 && boundAt(argument).contains(variable) && !ownParameters.contains(variable)) {
        String type = className(query.getParameterTypes()[index]);
        String source =
            "new %s(%s, %s.class)".formatted(QueryArgument.class.getName(), variable, type);
        PatternDescr copy = Conditions.patternFrom(type, source, call);
        copy.setIdentifier(COPY_PREFIX + copies++);
        patterns.add(copy);
        argument.setExpression(parts.textWith(copy.getIdentifier()));
      }
    }
    return patterns;
  }

  private Set<String> boundAt(BaseDescr argument) {
    return parsed.code().stream()
        .filter(code -> code.owner() == argument)
        .findFirst()
        .map(code -> ParsedPolicy.boundVariables(code.tree()))
        .orElseThrow();
  }

  private static String className(String type) {
    return switch (type) {
      case "int" -> "Integer";
      case "char" -> "Character";
      case "boolean", "byte", "short", "long", "float", "double" ->
          Character.toUpperCase(type.charAt(0)) + type.substring(1);
      default -> type.replaceFirst("<.*>", "");
    };
  }

  private static Rejection rejection(PatternDescr call, String format) {
    return new Rejection(call.getLine(), format.formatted(call.getObjectType()));
  }
}

package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Condition;
import io.rulemaker.rules.language.Syntax.Constraint;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Group;
import io.rulemaker.rules.language.Syntax.Group.Word;
import io.rulemaker.rules.language.Syntax.Pattern;
import io.rulemaker.rules.language.Syntax.Unary;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Expands conditions into alternative branches that contain no {@code or}; the rule fires for each
 * matching branch. Also rewrites {@code forall} in terms of {@code not}.
 */
final class BranchExpander {
  private static final int MAX_BRANCHES = 64;

  private BranchExpander() {}

  /** Returns the branches of a conjunction of conditions. */
  static List<List<Condition>> of(List<Condition> conditions) {
    List<List<Condition>> branches = List.of(List.of());
    for (Condition condition : conditions) {
      List<List<Condition>> longer = new ArrayList<>();
      for (List<Condition> suffix : of(condition)) {
        for (List<Condition> prefix : branches) {
          List<Condition> both = new ArrayList<>(prefix);
          both.addAll(suffix);
          longer.add(both);
        }
      }
      if (longer.size() > MAX_BRANCHES) {
        throw new Diagnostic(
            condition.line(),
            "'or' expands to more than " + MAX_BRANCHES + " branches; split the rule");
      }
      branches = longer;
    }
    return branches;
  }

  private static List<List<Condition>> of(Condition condition) {
    if (!(condition instanceof Group group)) {
      return List.of(List.of(condition));
    }
    if (group.conditions().isEmpty()) {
      throw new Diagnostic(group.line(), "empty parentheses; add a condition or remove them");
    }
    return switch (group.word()) {
      case AND -> of(group.conditions());
      case OR -> group.conditions().stream().flatMap(each -> of(each).stream()).toList();
      case EXISTS -> quantifyBranches(group).map(List::of).toList();
      // not (A or B) becomes (not A) and (not B).
      case NOT -> List.of(quantifyBranches(group).toList());
      case FORALL -> of(counterexample(group));
    };
  }

  /** Applies a group's quantifier to each branch of its conditions. */
  private static Stream<Condition> quantifyBranches(Group group) {
    return of(group.conditions()).stream()
        .map(branch -> new Group(group.word(), branch, group.line()));
  }

  /** Rewrites "for all A there are B and C" as "there is no A without B and C". */
  private static Condition counterexample(Group all) {
    Condition first = all.conditions().get(0);
    List<Condition> rest = all.conditions().subList(1, all.conditions().size());
    if (!rest.isEmpty()) {
      Condition without = new Group(Word.NOT, rest, all.line());
      return new Group(Word.NOT, List.of(first, without), all.line());
    }
    if (!(first instanceof Pattern pattern) || pattern.constraints().isEmpty()) {
      throw new Diagnostic(
          all.line(), "'forall' requires a pattern with constraints; add at least one");
    }
    List<Constraint> negated = new ArrayList<>();
    Expression holds = null;
    for (Constraint constraint : pattern.constraints()) {
      if (constraint.binding() != null) {
        negated.add(
            new Constraint(constraint.binding(), constraint.bound(), null, constraint.line()));
      }
      if (constraint.test() != null) {
        Expression test = constraint.test();
        holds = holds == null ? test : new Binary("&&", holds, test, constraint.line());
      }
    }
    negated.add(new Constraint(null, null, new Unary("untrue", holds, all.line()), all.line()));
    Pattern violation =
        new Pattern(pattern.binding(), pattern.type(), negated, pattern.source(), pattern.line());
    return new Group(Word.NOT, List.of(violation), all.line());
  }
}

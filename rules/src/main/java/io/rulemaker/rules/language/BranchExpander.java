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

/**
 * Expands conditions into alternative branches that contain no {@code or}; the rule fires for each
 * matching branch. Also rewrites {@code forall} in terms of {@code not}.
 */
final class BranchExpander {
  private static final int MAX = 64;

  private BranchExpander() {}

  /** Returns the branches of a conjunction of conditions. */
  static List<List<Condition>> of(List<Condition> conditions) {
    List<List<Condition>> branches = List.of(List.of());
    for (Condition condition : conditions) {
      List<List<Condition>> longer = new ArrayList<>();
      for (List<Condition> way : of(condition)) {
        for (List<Condition> begin : branches) {
          List<Condition> both = new ArrayList<>(begin);
          both.addAll(way);
          longer.add(both);
        }
      }
      if (longer.size() > MAX) {
        throw new Refusal(
            condition.line(), "'or' expands to more than " + MAX + " branches; split the rule");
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
      throw new Refusal(group.line(), "empty parentheses; add a condition or remove them");
    }
    switch (group.word()) {
      case AND:
        return of(group.conditions());
      case OR:
        return group.conditions().stream().flatMap(each -> of(each).stream()).toList();
      case EXISTS:
        return of(group.conditions()).stream()
            .map(way -> List.<Condition>of(new Group(Word.EXISTS, way, group.line())))
            .toList();
      case NOT:
        // not (A or B) becomes (not A) and (not B).
        return List.of(
            of(group.conditions()).stream()
                .map(way -> (Condition) new Group(Word.NOT, way, group.line()))
                .toList());
      default:
        return of(counterexample(group));
    }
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
      throw new Refusal(
          all.line(), "'forall' requires a pattern with constraints; add at least one");
    }
    List<Constraint> changed = new ArrayList<>();
    Expression holds = null;
    for (Constraint constraint : pattern.constraints()) {
      if (constraint.binding() != null) {
        changed.add(
            new Constraint(constraint.binding(), constraint.bound(), null, constraint.line()));
      }
      if (constraint.test() != null) {
        holds =
            holds == null
                ? constraint.test()
                : new Binary("&&", holds, constraint.test(), constraint.line());
      }
    }
    changed.add(new Constraint(null, null, new Unary("untrue", holds, all.line()), all.line()));
    return new Group(
        Word.NOT,
        List.of(
            new Pattern(
                pattern.binding(), pattern.type(), changed, pattern.source(), pattern.line())),
        all.line());
  }
}

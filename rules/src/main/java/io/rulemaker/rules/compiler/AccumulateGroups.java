package io.rulemaker.rules.compiler;

import java.util.List;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.AndDescr;
import org.drools.drl.ast.descr.BaseDescr;
import org.drools.drl.ast.descr.ConditionalElementDescr;
import org.drools.drl.ast.descr.ExistsDescr;
import org.drools.drl.ast.descr.NotDescr;
import org.drools.drl.ast.descr.OrDescr;
import org.drools.drl.ast.descr.PatternDescr;
import org.drools.drl.ast.descr.RuleDescr;

/**
 * Adapts the groups of conditions inside an {@code accumulate}. Drools removes their parentheses,
 * so it fails on {@code not( A and B )}, and reads {@code A and ( B or C )} as a conjunction.
 */
final class AccumulateGroups {
  private AccumulateGroups() {}

  /** Replaces each group after {@code not} or {@code exists} by a count of its matches. */
  static void adapt(RuleDescr rule) throws Rejection {
    for (AccumulateDescr accumulate : Conditions.find(rule, AccumulateDescr.class)) {
      for (OrDescr any : Conditions.find(accumulate, OrDescr.class)) {
        if (any.getDescrs().size() > 1) {
          throw new Rejection(
              firstPattern(any).getLine(),
              "Drools cannot evaluate 'or' inside accumulate; declare a type, insert it with"
                  + " insertLogical in a rule that has the 'or', and match that type here");
        }
      }
    }
    for (BaseDescr each : Conditions.find(rule, BaseDescr.class)) {
      if ((each instanceof NotDescr || each instanceof ExistsDescr)
          && unwrap(((ConditionalElementDescr) each).getDescrs().get(0)) instanceof AndDescr group
          && Conditions.enclosing(rule, each).stream()
              .anyMatch(AccumulateDescr.class::isInstance)) {
        Conditions.replace(
            rule, each, List.of(count(group, each instanceof NotDescr ? "==" : ">")));
      }
    }
  }

  private static BaseDescr unwrap(BaseDescr condition) {
    return condition instanceof AndDescr all && all.getDescrs().size() == 1
        ? unwrap(all.getDescrs().get(0))
        : condition;
  }

  private static PatternDescr firstPattern(BaseDescr group) {
    return Conditions.find(group, PatternDescr.class).stream()
        .findFirst()
        .orElseGet(PatternDescr::new);
  }

  /** Returns {@code Number( intValue OPERATOR 0 ) from accumulate( GROUP; count() )}. */
  private static PatternDescr count(AndDescr group, String operator) {
    AccumulateDescr matches = new AccumulateDescr();
    matches.setInput(group);
    matches.addFunction("count", null, false, new String[0]);
    PatternDescr result = new PatternDescr("Number");
    result.copyLocation(firstPattern(group));
    result.setSource(matches);
    result.addConstraint(DrlAdapter.constraint("intValue " + operator + " 0", result));
    return result;
  }
}

package io.rulemaker.rules.language;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Evaluates the parts of a rule and converts any error into a failure of that rule. */
record RuleGuard(String file, String rule) {

  /**
   * Evaluates a part of the rule. An error becomes a rule failure that lists the facts involved.
   */
  <T> T run(int line, Object[] facts, Supplier<T> part) {
    RuleProfiler.at(this);
    try {
      return part.get();
    } catch (RuleFailure failure) {
      throw failure;
    } catch (RuntimeException | StackOverflowError e) {
      Object[] causes = e instanceof EvaluationException fault ? fault.causes(facts) : facts;
      String seen = Arrays.stream(causes).map(RuleGuard::shown).collect(Collectors.joining(", "));
      String what =
          e instanceof EvaluationException
              ? e.getMessage()
              : "evaluation failed with " + e + "; correct the rule";
      String detail = (causes.length == 0 ? "" : ", fact '" + seen + "'") + ": " + what;
      throw EvaluationBudget.recordFailure(
          new RuleFailure(file, line, rule, detail, e instanceof EvaluationException ? null : e));
    }
  }

  /** Formats a fact on one line: {@code NodeAttribute node2 free-memory=7.5G}. */
  private static String shown(Object fact) {
    if (fact instanceof List<?> rows) {
      return rows.size() + " matches";
    }
    if (!(fact instanceof Record)) {
      return PolicyStrings.abbreviate(String.valueOf(fact));
    }
    StringBuilder text = new StringBuilder(fact.getClass().getSimpleName());
    for (RecordComponent component : fact.getClass().getRecordComponents()) {
      text.append(component.getName().equals("value") ? "=" : " ")
          .append(MemberAccessCompiler.read(component.getAccessor(), fact));
    }
    return PolicyStrings.abbreviate(text.toString());
  }
}

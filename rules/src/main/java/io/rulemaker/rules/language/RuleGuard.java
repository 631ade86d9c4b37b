package io.rulemaker.rules.language;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Evaluates the parts of a rule and converts any error into a failure of that rule. */
final class RuleGuard {
  private final String file;
  private final String rule;

  /** Creates a guard for the given rule. */
  RuleGuard(String file, String rule) {
    this.file = file;
    this.rule = rule;
  }

  /** Returns the file of the rule. */
  String file() {
    return file;
  }

  /** Returns the name of the rule. */
  String rule() {
    return rule;
  }

  /**
   * Evaluates a part of the rule. An error is rethrown as a rule failure that lists the facts
   * involved.
   */
  <T> T run(int line, Object[] facts, java.util.function.Supplier<T> part) {
    RuleProfiler.at(this);
    try {
      return part.get();
    } catch (RuleFailure failure) {
      throw failure;
    } catch (RuntimeException | StackOverflowError e) {
      Object[] causes = e instanceof Fault fault ? fault.causes(facts) : facts;
      String seen = Arrays.stream(causes).map(RuleGuard::shown).collect(Collectors.joining(", "));
      String what =
          e instanceof Fault
              ? e.getMessage()
              : "evaluation failed with " + e + "; correct the rule";
      throw Work.failed(
          new RuleFailure(
              file,
              line,
              rule,
              (causes.length == 0 ? "" : ", fact '" + seen + "'") + ": " + what,
              e instanceof Fault ? null : e));
    }
  }

  /** Formats a fact on one line: {@code NodeAttribute node2 free-memory=7.5G}. */
  private static String shown(Object fact) {
    if (fact instanceof List<?> rows) {
      return rows.size() + " matches";
    }
    if (!(fact instanceof Record)) {
      return PolicyStrings.shortened(String.valueOf(fact));
    }
    StringBuilder text = new StringBuilder(fact.getClass().getSimpleName());
    for (RecordComponent component : fact.getClass().getRecordComponents()) {
      text.append(component.getName().equals("value") ? "=" : " ")
          .append(MemberAccessCompiler.read(component.getAccessor(), fact));
    }
    return PolicyStrings.shortened(text.toString());
  }
}

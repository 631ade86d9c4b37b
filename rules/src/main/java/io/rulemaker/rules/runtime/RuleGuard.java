package io.rulemaker.rules.runtime;

import static io.rulemaker.rules.check.Messages.abbreviate;

import io.rulemaker.rules.sandbox.EvaluationBudget;
import io.rulemaker.rules.sandbox.EvaluationException;
import io.rulemaker.rules.sandbox.RuleFailure;
import io.rulemaker.rules.sandbox.RuleSite;
import io.rulemaker.rules.sandbox.SandboxClassLoader;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.kie.api.runtime.rule.RuleContext;

/**
 * Identifies the rule that is running, so that work and failures can be attributed to it. The
 * compiler surrounds each constraint and consequence with calls of these methods.
 */
public final class RuleGuard {
  private static final int MAX_FACTS = 4;

  private final RuleSite site;

  /**
   * Creates the guard of a rule.
   *
   * @param compiled a class of the policy, whose loader knows the file
   * @param line the line at which the rule begins
   */
  public RuleGuard(Class<?> compiled, String rule, int line) {
    this.site = new RuleSite(((SandboxClassLoader) compiled.getClassLoader()).file(), line, rule);
  }

  /** Records that a part of the rule is about to be evaluated. */
  public void enter() {
    RuleProfiler.at(site);
    EvaluationBudget.enter(site);
  }

  /**
   * Converts an error into a failure of the rule, for the caller to throw.
   *
   * @param values the facts and variables of a constraint, or the context of a consequence
   */
  public RuntimeException failure(Throwable error, int line, Object[] values) {
    // Drools wraps the exceptions that functions throw.
    Throwable cause = error;
    while (cause.getClass() == RuntimeException.class && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof RuleFailure failure) {
      return failure;
    }
    String detail = facts(values) + ": " + problem(cause);
    Throwable reported = cause instanceof EvaluationException ? null : cause;
    return EvaluationBudget.recordFailure(
        new RuleFailure(new RuleSite(site.file(), line, site.rule()), detail, reported));
  }

  private static String problem(Throwable error) {
    String message = abbreviate(String.valueOf(error.getMessage()));
    if (error instanceof EvaluationException) {
      return error.getMessage();
    } else if (error instanceof NumberFormatException) {
      return "'%s' is not a valid number of this type; use number( … ), which never fails"
          .formatted(message.replaceFirst("^For input string: \"(.*)\"$", "$1"));
    } else if (error instanceof ArithmeticException && message.endsWith("by zero")) {
      return "division by zero; check the divisor in an earlier condition";
    } else if (error instanceof IndexOutOfBoundsException) {
      return "index out of bounds (" + message + "); check the length in an earlier condition";
    } else if (error instanceof NullPointerException) {
      return "a value is null; test for null in an earlier condition, or use the !. operator";
    } else if (error instanceof StackOverflowError) {
      return "calls are nested too deeply; limit the recursion";
    } else if (error instanceof OutOfMemoryError) {
      return "ran out of memory; add constraints that join its patterns";
    }
    return "evaluation failed with " + abbreviate(error.toString()) + "; correct the rule";
  }

  private static String facts(Object[] values) {
    List<Object> involved =
        values.length == 1 && values[0] instanceof RuleContext consequence
            ? consequence.getMatch().getObjects()
            : Arrays.asList(values);
    String facts =
        involved.stream()
            .filter(Record.class::isInstance)
            .limit(MAX_FACTS)
            .map(RuleGuard::describe)
            .collect(Collectors.joining(", "));
    return facts.isEmpty() ? "" : ", fact '" + facts + "'";
  }

  /** Formats a fact on one line: {@code NodeAttribute node2 free-memory=7.5G}. */
  private static String describe(Object fact) {
    StringBuilder text = new StringBuilder(fact.getClass().getSimpleName());
    for (RecordComponent component : fact.getClass().getRecordComponents()) {
      try {
        text.append(component.getName().equals("value") ? "=" : " ")
            .append(component.getAccessor().invoke(fact));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("Cannot read fact field " + component, e);
      }
    }
    return abbreviate(text.toString());
  }
}

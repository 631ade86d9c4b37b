package io.rulemaker.rules.sandbox;

import io.rulemaker.rules.check.Messages;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Limits the work that custom rules may do in one decision. The limits count steps, matches and
 * conclusions, so they do not depend on the speed of the machine. All rules share the budget; when
 * it runs out, the failure names the file and rule that used most of it.
 */
public final class EvaluationBudget {
  /**
   * The maximum number of steps. A step is a combination of facts, a method call or an iteration of
   * a loop. Reaching this limit takes a few seconds.
   */
  static final long MAX_STEPS = 100_000_000;

  /** The memory that the engine uses per matching combination, in bytes. */
  private static final int BYTES_PER_MATCH = 700;

  /**
   * The maximum number of matching combinations. Each is kept in memory, so the limit is lower on a
   * small heap.
   */
  static final long MAX_MATCHES =
      Math.min(1_000_000, Runtime.getRuntime().maxMemory() / BYTES_PER_MATCH);

  /** The maximum number of insertions, modifications and deletions. */
  static final long MAX_CONCLUSIONS = 250_000;

  private static final String ADD_CONSTRAINTS = "; add constraints that join its patterns";
  private static final int STEPS_BETWEEN_CHECKS = 1 << 12;

  /** The work done by one rule, or by all. */
  private static final class Usage {
    long steps;
    long matches;
    long conclusions;
  }

  private final BooleanSupplier cancelled;
  private final Usage total = new Usage();
  private final Map<RuleSite, Usage> bySite = new LinkedHashMap<>();
  private RuleSite site;
  private Usage current = new Usage();
  private RuleFailure failure;

  /** Creates a budget that periodically polls whether the decision has been cancelled. */
  public EvaluationBudget(BooleanSupplier cancelled) {
    this.cancelled = cancelled;
  }

  /**
   * Runs custom rules and charges their work to this budget.
   *
   * @throws RuleFailure if a rule fails or exceeds its limits, or the result is no longer needed
   */
  public void run(Runnable rules) {
    // Reset the match count, because matches of new facts replace those of removed facts.
    total.matches = 0;
    bySite.values().forEach(usage -> usage.matches = 0);
    EvaluationBudget outer = Meter.chargeTo(this);
    try {
      rules.run();
    } catch (RuntimeException | StackOverflowError e) {
      // Blame the rule that ran last. The exception may not identify it, because Drools wraps
      // exceptions, and calls declared types and accumulate functions outside of any rule.
      if (failure == null) {
        if (site == null) {
          throw e;
        }
        fail(site, problem(e));
      }
    } finally {
      Meter.chargeTo(outer);
    }
    // Rethrow the recorded failure, in case the code of the policy has caught it.
    if (failure != null) {
      throw failure;
    }
  }

  private static String problem(Throwable thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof EvaluationException) {
        return cause.getMessage();
      }
    }
    return "evaluation failed with "
        + Messages.abbreviate(thrown.toString())
        + "; correct the rule";
  }

  /** Charges the following work of this thread to a rule. */
  public static void enter(RuleSite site) {
    EvaluationBudget budget = Meter.budget();
    if (budget != null) {
      budget.switchTo(site);
    }
  }

  /**
   * Charges a combination of facts to a rule. Returns true, so that it can serve as a constraint.
   *
   * @param kept whether the engine keeps the combination in memory
   */
  public static boolean countCombination(RuleSite site, boolean kept) {
    EvaluationBudget budget = Meter.budget();
    if (budget != null) {
      budget.switchTo(site);
      budget.countSteps(1);
      if (kept) {
        budget.countMatch();
      }
    }
    return true;
  }

  /**
   * Records a failure unless an earlier failure is already recorded. Returns the argument, for the
   * caller to throw.
   */
  public static RuleFailure recordFailure(RuleFailure failure) {
    EvaluationBudget budget = Meter.budget();
    if (budget != null && budget.failure == null) {
      budget.failure = failure;
    }
    return failure;
  }

  @SuppressWarnings("ReferenceEquality") // Comparing references only skips the lookup.
  private void switchTo(RuleSite next) {
    if (site != next) {
      site = next;
      current = bySite.computeIfAbsent(next, unused -> new Usage());
    }
  }

  void countSteps(long count) {
    long before = total.steps;
    total.steps += count;
    current.steps += count;
    if (total.steps > MAX_STEPS) {
      throw exceeded(
          usage -> usage.steps,
          "evaluates too many combinations of facts (more than %s steps)%s"
              .formatted(MAX_STEPS, ADD_CONSTRAINTS));
    }
    boolean checkDue = before / STEPS_BETWEEN_CHECKS < total.steps / STEPS_BETWEEN_CHECKS;
    if (checkDue && cancelled.getAsBoolean()) {
      throw exceeded(
          usage -> usage.steps, "exceeded the time limit for a decision" + ADD_CONSTRAINTS);
    }
  }

  private void countMatch() {
    current.matches++;
    if (++total.matches > MAX_MATCHES) {
      throw exceeded(
          usage -> usage.matches,
          "matches more than " + MAX_MATCHES + " combinations of facts" + ADD_CONSTRAINTS);
    }
  }

  void countConclusions(long count) {
    current.conclusions += count;
    total.conclusions += count;
    if (total.conclusions > MAX_CONCLUSIONS) {
      throw exceeded(
          usage -> usage.conclusions,
          "inserts or modifies more than %s conclusions%s, and make sure that it does not trigger itself"
              .formatted(MAX_CONCLUSIONS, ADD_CONSTRAINTS));
    }
  }

  /**
   * Returns the failure for an exceeded limit. It blames the most expensive rule of the most
   * expensive file, because a failure disables the whole file.
   */
  private RuntimeException exceeded(ToLongFunction<Usage> measure, String problem) {
    if (failure != null) {
      return failure;
    }
    ToLongFunction<RuleSite> used = each -> measure.applyAsLong(bySite.get(each));
    Map<String, Long> byFile =
        bySite.keySet().stream()
            .collect(Collectors.groupingBy(RuleSite::file, Collectors.summingLong(used)));
    return bySite.keySet().stream()
        .max(
            Comparator.<RuleSite>comparingLong(each -> byFile.get(each.file()))
                .thenComparingLong(used))
        .<RuntimeException>map(heaviest -> fail(heaviest, problem))
        .orElseGet(() -> new EvaluationException(problem));
  }

  private RuleFailure fail(RuleSite rule, String problem) {
    failure = new RuleFailure(rule, ": " + problem, null);
    return failure;
  }
}

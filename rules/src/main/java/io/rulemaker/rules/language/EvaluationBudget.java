package io.rulemaker.rules.language;

import java.util.function.BooleanSupplier;

/**
 * Limits the work that user rules may do in one decision, and aborts rules that exceed a limit. The
 * limits count facts and matches, so they do not depend on the speed of the machine.
 */
public final class EvaluationBudget {
  /**
   * The maximum number of fact combinations to evaluate. Reaching this limit takes a few seconds.
   */
  static final int MAX_EVALUATION_STEPS = 50_000_000;

  /** The memory that the engine uses per matching combination, in bytes. */
  private static final int BYTES_PER_MATCH = 700;

  /**
   * The maximum number of matching combinations. Each is kept in memory, so the limit is lower on a
   * small heap.
   */
  static final int MAX_MATCHES =
      (int) Math.min(1_000_000, Runtime.getRuntime().maxMemory() / BYTES_PER_MATCH);

  /** The maximum number of conclusions. */
  static final int MAX_CONCLUSIONS = 250_000;

  private static final String REMEDY = "; add constraints that join its patterns";
  private static final int STEPS_BETWEEN_CHECKS = 1 << 12;

  private static final ThreadLocal<EvaluationBudget> CURRENT = new ThreadLocal<>();

  private int steps;
  private int matches;
  private int conclusions;
  private RuleFailure failure;

  private final BooleanSupplier cancelled;

  /** Creates a budget that periodically polls whether the decision has been cancelled. */
  public EvaluationBudget(BooleanSupplier cancelled) {
    this.cancelled = cancelled;
  }

  /**
   * Runs user rules and charges their work to this budget.
   *
   * @throws RuleFailure if a rule fails or exceeds its limits, or the result is no longer needed
   */
  public void run(Runnable rules) {
    // Reset the match count, because matches of new facts replace those of removed facts.
    matches = 0;
    CURRENT.set(this);
    try {
      rules.run();
    } catch (RuntimeException | StackOverflowError e) {
      // The engine wraps exceptions thrown by rules; rethrow the original.
      if (failure != null) {
        throw failure;
      }
      throw e;
    } finally {
      RuleProfiler.at(null);
      CURRENT.remove();
    }
  }

  /**
   * Records a failure unless an earlier failure is already recorded. Returns the argument, for the
   * caller to throw.
   */
  static RuleFailure recordFailure(RuleFailure failure) {
    EvaluationBudget budget = CURRENT.get();
    if (budget != null && budget.failure == null) {
      budget.failure = failure;
    }
    return failure;
  }

  /** Counts one evaluated fact combination. */
  static void step() {
    step(1);
  }

  /** Counts work equivalent to evaluating the given number of fact combinations. */
  static void step(int count) {
    EvaluationBudget budget = CURRENT.get();
    if (budget == null) {
      return;
    }
    int before = budget.steps;
    budget.steps += count;
    if (budget.steps > MAX_EVALUATION_STEPS) {
      throw new EvaluationException(
          "evaluates more than " + MAX_EVALUATION_STEPS + " combinations of facts" + REMEDY);
    }
    boolean checkDue = before / STEPS_BETWEEN_CHECKS < budget.steps / STEPS_BETWEEN_CHECKS;
    if (checkDue && budget.cancelled.getAsBoolean()) {
      throw new EvaluationException("exceeded the time limit for a decision" + REMEDY);
    }
  }

  /** Counts one matching fact combination. */
  static void match() {
    step();
    EvaluationBudget budget = CURRENT.get();
    if (budget != null && ++budget.matches > MAX_MATCHES) {
      throw new EvaluationException(
          "matches more than " + MAX_MATCHES + " combinations of facts" + REMEDY);
    }
  }

  /** Counts one conclusion. */
  static void conclusion() {
    step();
    EvaluationBudget budget = CURRENT.get();
    if (budget != null && ++budget.conclusions > MAX_CONCLUSIONS) {
      throw new EvaluationException(
          "inserts more than " + MAX_CONCLUSIONS + " conclusions" + REMEDY);
    }
  }
}

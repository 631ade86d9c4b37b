package io.rulemaker.rules.language;

import java.util.function.BooleanSupplier;

/**
 * The evaluation budget of the user rules in one decision. Aborts rules that exceed what any
 * reasonable policy needs. The counts depend on the facts and rules, not on the speed of the
 * machine.
 */
public final class Work {
  /** The maximum number of fact combinations to evaluate, which takes a few seconds. */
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

  private static final int STEPS_BETWEEN_CHECKS = 1 << 12;

  private static final ThreadLocal<Work> CURRENT = new ThreadLocal<>();

  private int looks;
  private int matches;
  private int conclusions;
  private RuleFailure failure;

  private final BooleanSupplier over;

  /**
   * Creates a fresh budget.
   *
   * @param over polled periodically; returns true once the result is no longer needed
   */
  public Work(BooleanSupplier over) {
    this.over = over;
  }

  /**
   * Runs user rules and adds their work to that of earlier calls.
   *
   * @throws RuleFailure if a rule fails or exceeds its limits, or the result is no longer needed
   */
  public void run(Runnable rules) {
    // Matches of new facts replace those of removed facts, so the count starts again.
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

  /** Records a failure, unless one is already recorded, and returns it for the caller to throw. */
  static RuleFailure failed(RuleFailure failure) {
    Work work = CURRENT.get();
    if (work != null && work.failure == null) {
      work.failure = failure;
    }
    return failure;
  }

  /** Counts one evaluated fact combination. */
  static void look() {
    look(1);
  }

  /** Counts work equivalent to evaluating the given number of fact combinations. */
  static void look(int steps) {
    Work work = CURRENT.get();
    if (work == null) {
      return;
    }
    int before = work.looks;
    work.looks += steps;
    if (work.looks > MAX_EVALUATION_STEPS) {
      throw new Fault(
          "evaluates more than " + MAX_EVALUATION_STEPS + " combinations of facts" + REMEDY);
    }
    boolean ask = before / STEPS_BETWEEN_CHECKS < work.looks / STEPS_BETWEEN_CHECKS;
    if (ask && work.over.getAsBoolean()) {
      throw new Fault("exceeded the time limit for a decision" + REMEDY);
    }
  }

  private static final String REMEDY = "; add constraints that join its patterns";

  /** Counts one matching fact combination. */
  static void match() {
    look();
    Work work = CURRENT.get();
    if (work != null && ++work.matches > MAX_MATCHES) {
      throw new Fault("matches more than " + MAX_MATCHES + " combinations of facts" + REMEDY);
    }
  }

  /** Counts one conclusion. */
  static void conclusion() {
    look();
    Work work = CURRENT.get();
    if (work != null && ++work.conclusions > MAX_CONCLUSIONS) {
      throw new Fault("inserts more than " + MAX_CONCLUSIONS + " conclusions" + REMEDY);
    }
  }
}

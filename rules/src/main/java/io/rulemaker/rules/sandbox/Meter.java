package io.rulemaker.rules.sandbox;

/**
 * Counts the work of instrumented code on the current thread. Each call from the engine into a
 * policy, such as one constraint or consequence, has a limit of its own. That limit also applies
 * outside of an {@link EvaluationBudget}, for example while the classes are initialized.
 */
public final class Meter {
  /** The maximum number of steps in one call from the engine. It also bounds the memory used. */
  static final int MAX_STEPS_PER_CALL = 1_000_000;

  /** The maximum nesting of calls, far below the depth at which a thread's stack overflows. */
  static final int MAX_DEPTH = 100;

  private static final int ARRAY_ELEMENTS_PER_STEP = 4;

  /** The steps charged for a caught exception, to account for the cost of its stack trace. */
  private static final int STEPS_PER_EXCEPTION = 500;

  private static final ThreadLocal<Meter> CURRENT = ThreadLocal.withInitial(Meter::new);

  private EvaluationBudget budget;
  private int depth;
  private long steps;
  private long deferredSteps;

  private Meter() {}

  /** Counts the entry into a method. Unless this throws, {@link #exit} must follow. */
  public static void call() {
    Meter meter = CURRENT.get();
    if (meter.depth >= MAX_DEPTH) {
      throw new EvaluationException(
          "function calls are nested more than " + MAX_DEPTH + " deep; end the recursion earlier");
    }
    meter.count(1);
    meter.depth++;
  }

  /** Records that a method returns or throws. */
  public static void exit() {
    CURRENT.get().depth--;
  }

  /** Counts one iteration of a loop. */
  public static void step() {
    steps(1);
  }

  /** Counts a caught exception. It does not throw, so that the handler can report the exception. */
  public static void caught() {
    CURRENT.get().deferredSteps += STEPS_PER_EXCEPTION;
  }

  /** Counts the allocation of an array. */
  public static void array(int length) {
    steps(Math.max(0, length) / ARRAY_ELEMENTS_PER_STEP);
  }

  static void steps(long count) {
    CURRENT.get().count(count);
  }

  static void conclusions(long count) {
    EvaluationBudget budget = budget();
    if (budget != null) {
      budget.countConclusions(count);
    }
  }

  /** Returns the budget of the running rules, or null if none are running. */
  static EvaluationBudget budget() {
    return CURRENT.get().budget;
  }

  /** Selects the budget of this thread, and returns the previous one. Both may be null. */
  static EvaluationBudget chargeTo(EvaluationBudget next) {
    Meter meter = CURRENT.get();
    EvaluationBudget previous = meter.budget;
    meter.budget = next;
    // Reset the depth, because a stack overflow can prevent exit() from running.
    meter.depth = 0;
    meter.deferredSteps = 0;
    return previous;
  }

  private void count(long more) {
    long count = more + deferredSteps;
    deferredSteps = 0;
    steps = (depth == 0 ? 0 : steps) + count;
    if (steps > MAX_STEPS_PER_CALL) {
      throw new EvaluationException(
          "one evaluation takes more than %s steps; shorten its loops, or use smaller values"
              .formatted(MAX_STEPS_PER_CALL));
    }
    if (budget != null) {
      budget.countSteps(count);
    }
  }
}

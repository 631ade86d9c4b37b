package io.rulemaker.rules.runtime;

import io.rulemaker.rules.sandbox.RuleSite;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Measures the time spent in each custom rule. The time between two evaluations is charged to the
 * rule evaluated first, because the engine spends most of it finding that rule's next facts.
 */
public final class RuleProfiler {
  /** The active profiler, or null if profiling is off. */
  private static volatile RuleProfiler current;

  private final LongSupplier clock;
  private final Map<RuleSite, Time> times = new HashMap<>();
  private Time last;
  private long sinceNanos;

  private static final class Time {
    long nanos;
    int steps;

    RuleTiming of(RuleSite rule) {
      return new RuleTiming(rule.file(), rule.rule(), nanos, steps);
    }
  }

  /**
   * The time spent in one rule.
   *
   * @param steps the number of fact combinations that the rule evaluated
   */
  public record RuleTiming(String file, String rule, long nanos, int steps) {}

  private RuleProfiler(LongSupplier clock) {
    this.clock = clock;
  }

  /**
   * Profiles the rules that {@code work} runs on the calling thread. No other thread may run rules
   * in the meantime.
   *
   * @param clock returns nanoseconds from an arbitrary origin
   * @return the rules that evaluated facts, slowest first
   */
  public static List<RuleTiming> of(LongSupplier clock, Runnable work) {
    RuleProfiler measured = new RuleProfiler(clock);
    current = measured;
    try {
      work.run();
    } finally {
      current = null;
    }
    return measured.times.entrySet().stream()
        .map(each -> each.getValue().of(each.getKey()))
        .sorted(Comparator.comparingLong(RuleTiming::nanos).reversed())
        .toList();
  }

  /** Records that a rule starts evaluating facts; a null rule marks the end of evaluation. */
  public static void at(RuleSite rule) {
    RuleProfiler measured = current;
    if (measured != null) {
      measured.mark(rule);
    }
  }

  private void mark(RuleSite rule) {
    long now = clock.getAsLong();
    if (last != null) {
      last.nanos += now - sinceNanos;
    }
    last = rule == null ? null : times.computeIfAbsent(rule, each -> new Time());
    if (last != null) {
      last.steps++;
    }
    sinceNanos = now;
  }
}

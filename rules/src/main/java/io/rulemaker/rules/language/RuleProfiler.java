package io.rulemaker.rules.language;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Profiles user rules for a command. The time between two evaluations is attributed to the rule of
 * the first, because the engine spends most of it finding further facts for that rule.
 */
public final class RuleProfiler {
  /** The current measurement in this process; null if there is none. */
  private static volatile RuleProfiler current;

  private final LongSupplier clock;
  private final Map<RuleGuard, Time> times = new HashMap<>();
  private Time last;
  private long sinceNanos;

  private static final class Time {
    long nanos;
    int looks;
  }

  /**
   * The time spent in one rule.
   *
   * @param looks the number of fact combinations that the rule evaluated
   */
  public record RuleTiming(String file, String rule, long nanos, int looks) {}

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
    Map<String, RuleTiming> sums =
        new HashMap<>(); // merge the engine rules generated for the branches of an "or"
    measured.times.forEach(
        (rule, time) ->
            sums.merge(
                rule.file() + "\n" + rule.rule(),
                new RuleTiming(rule.file(), rule.rule(), time.nanos, time.looks),
                (a, b) -> new RuleTiming(a.file, a.rule, a.nanos + b.nanos, a.looks + b.looks)));
    List<RuleTiming> all = new ArrayList<>(sums.values());
    all.sort(Comparator.comparingLong(RuleTiming::nanos).reversed());
    return all;
  }

  /** Records that a rule starts evaluating facts. Null marks the end of evaluation. */
  static void at(RuleGuard rule) {
    RuleProfiler measured = current;
    if (measured != null) {
      measured.mark(rule);
    }
  }

  private void mark(RuleGuard rule) {
    long now = clock.getAsLong();
    if (last != null) {
      last.nanos += now - sinceNanos;
    }
    last = rule == null ? null : times.computeIfAbsent(rule, each -> new Time());
    if (last != null) {
      last.looks++;
    }
    sinceNanos = now;
  }
}

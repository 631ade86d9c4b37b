package io.rulemaker.agents;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the recurring operations that have no result although they were due more than their timeout
 * ago. It depends on none of their timers. It counts its own calls instead of reading a clock, so
 * that a pause of the host makes nothing overdue. Not thread-safe.
 */
public final class OverdueMonitors {
  /** The interval at which {@link #check} must be called. */
  public static final long CHECK_INTERVAL_MS = 1_000;

  /** Lets a timeout be reported as such. */
  private static final long GRACE_MS = 2_000;

  private final OperationRunner runner;
  private Map<NextRun, Long> awaitedMs = Map.of();

  public OverdueMonitors(OperationRunner runner) {
    this.runner = runner;
  }

  /** Returns the sorted keys of the overdue operations. */
  public List<String> check() {
    Map<NextRun, Long> current = new HashMap<>();
    List<String> overdue = new ArrayList<>();
    for (NextRun run : runner.nextRuns()) {
      long ms = awaitedMs.getOrDefault(run, -CHECK_INTERVAL_MS) + CHECK_INTERVAL_MS;
      current.put(run, ms);
      if (ms - run.delayMs() - GRACE_MS > run.timeoutMs()) {
        overdue.add(run.operation());
      }
    }
    awaitedMs = current;
    return overdue.stream().sorted().toList();
  }
}

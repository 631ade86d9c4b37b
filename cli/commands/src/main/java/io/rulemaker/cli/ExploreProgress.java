package io.rulemaker.cli;

import io.rulemaker.cli.console.Console;
import io.rulemaker.scenarios.explore.Explorer;
import io.rulemaker.scenarios.explore.Finding;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Enforces the limits of a fault search, and reports its progress on standard error. */
final class ExploreProgress implements Explorer.Progress {
  private static final long INTERVAL_MS = 5_000;

  private final Console console;
  private final Path directory;
  private final int maxRuns;
  private final long maxMs;
  private final long startNs = System.nanoTime();
  private long nextReportMs;

  /** Starts timing the search. Pass {@code MAX_VALUE} for a limit that does not apply. */
  ExploreProgress(Console console, Path directory, int maxRuns, long maxMs) {
    this.console = console;
    this.directory = directory;
    this.maxRuns = maxRuns;
    this.maxMs = maxMs;
  }

  @Override
  public boolean continues(int completedRuns, int findings) {
    long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    // Always allow one run, so that the search tests something even with a very short time limit.
    if (completedRuns >= maxRuns || (completedRuns > 0 && elapsedMs >= maxMs)) {
      return false;
    }
    if (elapsedMs >= nextReportMs) {
      nextReportMs = elapsedMs + INTERVAL_MS;
      String of = maxRuns == Integer.MAX_VALUE ? "" : " of " + maxRuns;
      console.error(
          "Run %s%s (%s s elapsed, failures: %s)"
              .formatted(completedRuns + 1, of, elapsedMs / 1000, findings));
    }
    return true;
  }

  /** Saves the finding at once, so that it is not lost if the search is interrupted. */
  @Override
  public void found(Finding finding) {
    console.error("Saved " + ExploreReport.save(finding, directory));
  }

  @Override
  public void shrinking(int run, String expected, int steps) {
    if (steps > 0) {
      console.error("Run %s violates '%s' in step %s; shrinking".formatted(run, expected, steps));
    }
  }
}

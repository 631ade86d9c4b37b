package io.rulemaker.cli;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cli.ExploreReport.Failure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.common.DurableFile;
import io.rulemaker.scenarios.explore.Explorer;
import io.rulemaker.scenarios.explore.Finding;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Enforces the limits of a fault search, saves its findings, and reports its progress on standard
 * error.
 */
final class ExploreProgress implements Explorer.Progress {
  private static final long INTERVAL_MS = 5_000;
  private static final int MAX_NAME_LENGTH = 60;

  private final Console console;
  private final Path directory;
  private final int maxRuns;
  private final long maxMs;
  private final long startNs = System.nanoTime();
  private final List<Failure> failures = new ArrayList<>();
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
  public int maxRuns() {
    return maxRuns;
  }

  @Override
  public void found(Finding finding) {
    String file = save(finding).toString();
    failures.add(
        new Failure(finding.expected(), finding.actual(), finding.run(), finding.steps(), file));
    console.error("Saved " + file);
  }

  @Override
  public void configurationError(String message) {
    console.warning(message);
  }

  List<Failure> failures() {
    return failures;
  }

  @Override
  public void shrinking(int run, String expected, int steps) {
    if (steps > 0) {
      console.error("Run %s violates '%s' in step %s; shrinking".formatted(run, expected, steps));
    }
  }

  /** Creates the output directory and checks that it is writable, before a long search begins. */
  static void requireWritable(Path directory) {
    try {
      if (Files.isRegularFile(directory)) {
        throw new IOException("not a directory");
      }
      if (!Files.isWritable(Files.createDirectories(directory.toAbsolutePath()))) {
        throw new AccessDeniedException(directory.toString());
      }
    } catch (IOException e) {
      throw AdminException.cannotWrite(directory.toAbsolutePath(), e);
    }
  }

  /**
   * Saves a finding's scenario in a file named after the violated invariant. Adds a number to the
   * name if a file with different content already exists.
   */
  private Path save(Finding finding) {
    String words = finding.expected().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    String name = "explore-" + words.substring(0, Math.min(words.length(), MAX_NAME_LENGTH));
    Path file = directory.resolve(name + ".yaml");
    try {
      for (int n = 2;
          Files.exists(file) && !Files.readString(file).equals(finding.scenario());
          n++) {
        file = directory.resolve(name + "-" + n + ".yaml");
      }
      // The scenario contains the configuration, with its passwords.
      DurableFile.write(
          file, finding.scenario().getBytes(StandardCharsets.UTF_8), DurableFile.Access.PRIVATE);
      return file;
    } catch (IOException e) {
      throw AdminException.cannotWrite(file, e);
    }
  }
}

package io.rulemaker.cli;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.analysis.simulate.UnsetAttribute;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.OutputFile;
import io.rulemaker.scenarios.explore.Explorer;
import io.rulemaker.scenarios.explore.Finding;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The result of a fault search, as {@code explore} prints it. See {@link Explorer.Result}. */
record ExploreReport(
    boolean passed,
    long seed,
    int runs,
    int failedRuns,
    int steps,
    int maxDown,
    Set<String> attributes,
    List<Failure> failures,
    Map<String, Integer> intendedOutages,
    Set<String> neverRan,
    List<String> unsetAttributes) {
  private static final int MAX_NAME_LENGTH = 60;

  /** A finding, and the file in which its scenario was saved. */
  record Failure(String expected, String actual, int run, List<String> steps, String file) {}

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

  /** Writes the scenario of each finding to a directory, and returns the report. */
  static ExploreReport save(Explorer.Result result, long seed, Path directory) {
    List<Failure> failures = new ArrayList<>();
    for (Finding each : result.findings()) {
      String file = save(each, directory).toString();
      failures.add(new Failure(each.expected(), each.actual(), each.run(), each.steps(), file));
    }
    return new ExploreReport(
        failures.isEmpty() && result.unsetAttributes().isEmpty(),
        seed,
        result.runs(),
        result.failedRuns(),
        result.steps(),
        result.maxDown(),
        result.attributes(),
        failures,
        result.intendedOutages(),
        result.neverRan(),
        result.unsetAttributes());
  }

  /**
   * Saves a finding's scenario in a file named after the violated invariant. Adds a number to the
   * name if a file with different content already exists.
   */
  static Path save(Finding finding, Path directory) {
    String words = finding.expected().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    String name = "explore-" + words.substring(0, Math.min(words.length(), MAX_NAME_LENGTH));
    Path file = directory.resolve(name + ".yaml");
    try {
      for (int n = 2;
          Files.exists(file) && !Files.readString(file).equals(finding.scenario());
          n++) {
        file = directory.resolve(name + "-" + n + ".yaml");
      }
      OutputFile.write(file, finding.scenario());
      return file;
    } catch (IOException e) {
      throw AdminException.cannotWrite(file, e);
    }
  }

  /** Returns the report as lines of text, ending with the verdict. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    failures.forEach(failure -> describe(failure, lines));
    intendedOutages.forEach(
        (service, count) ->
            lines.add(
                "Note: policies kept %s down in %s of the runs, apparently on purpose;"
                        .formatted(service, count)
                    + " list it under 'must-run' if that is a failure."));
    if (!neverRan.isEmpty()) {
      lines.add(
          "Note: these services never ran, so they were not tested: "
              + String.join(", ", neverRan));
    }
    if (!unsetAttributes.isEmpty()) {
      lines.add(
          "Note: %s; correct the name, or set it in the steps of a scenario."
              .formatted(UnsetAttribute.describe(unsetAttributes)));
    }
    lines.add(verdict());
    return lines;
  }

  private static void describe(Failure failure, List<String> lines) {
    lines.add("Violated: " + failure.expected());
    if (failure.steps().isEmpty()) {
      lines.add("  1. the cluster starts");
    }
    for (int i = 0; i < failure.steps().size(); i++) {
      lines.add("  " + (i + 1) + ". " + failure.steps().get(i).replace("\n", "\n     "));
    }
    lines.add("  Result: " + failure.actual());
    lines.add("  Reproduce: " + Program.NAME + " replay " + failure.file());
    lines.add("");
  }

  private String verdict() {
    if (runs == 0) {
      return "FAILED  before any random fault; fix this failure and search again";
    }
    String changed = attributes.isEmpty() ? "" : ", attributes: " + String.join(", ", attributes);
    String outcome =
        failures.isEmpty()
            ? (passed ? "PASSED  " : "UNKNOWN  ") + runs + " runs"
            : "FAILED  " + failedRuns + " of " + runs + " runs";
    return "%s (%s steps, seed %s, max-down %s%s)"
        .formatted(outcome, steps, seed, maxDown, changed);
  }
}

package io.rulemaker.cli;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.rulemaker.analysis.simulate.UnsetAttribute;
import io.rulemaker.cli.console.Program;
import io.rulemaker.scenarios.explore.Explorer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The result of a fault search, as {@code explore} prints it. */
record ExploreReport(long seed, @JsonUnwrapped Explorer.Result result, List<Failure> failures) {
  /** A finding, and the file in which its scenario was saved. */
  record Failure(String expected, String actual, int run, List<String> steps, String file) {}

  @JsonProperty
  boolean passed() {
    return failures.isEmpty() && result.unsetAttributes().isEmpty();
  }

  /** Returns the report as lines of text, ending with the verdict. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    failures.forEach(failure -> describe(failure, lines));
    result
        .intendedOutages()
        .forEach(
            (service, count) ->
                lines.add(
                    "Note: policies kept %s down in %s of the runs, apparently on purpose;"
                            .formatted(service, count)
                        + " list it under 'must-run' if that is a failure."));
    if (!result.neverRan().isEmpty()) {
      lines.add(
          "Note: these services never ran, so they were not tested: "
              + String.join(", ", result.neverRan()));
    }
    if (!result.unsetAttributes().isEmpty()) {
      lines.add(
          "Note: %s; correct the name, or set it in the steps of a scenario."
              .formatted(UnsetAttribute.describe(result.unsetAttributes())));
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
    if (result.runs() == 0) {
      return "FAILED  before any random fault; fix this failure and search again";
    }
    Set<String> attributes = result.attributes();
    String changed = attributes.isEmpty() ? "" : ", attributes: " + String.join(", ", attributes);
    String outcome =
        failures.isEmpty()
            ? (passed() ? "PASSED  " : "UNKNOWN  ") + result.runs() + " runs"
            : "FAILED  " + result.failedRuns() + " of " + result.runs() + " runs";
    return "%s (%s steps, seed %s, max-down %s%s)"
        .formatted(outcome, result.steps(), seed, result.maxDown(), changed);
  }
}

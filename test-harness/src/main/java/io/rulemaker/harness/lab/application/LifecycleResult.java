package io.rulemaker.harness.lab.application;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The results of an application's lifecycle test.
 *
 * @param application the application name
 * @param steps the result of each step
 */
public record LifecycleResult(String application, Map<LifecycleStep, Outcome> steps) {
  /**
   * The result of a step.
   *
   * @param milliseconds the time until the hosts and the reported status both showed the expected
   *     state
   * @param problem the problem that remained at the timeout; null if the step passed
   * @param location the host on which the application ran after the step
   */
  public record Outcome(long milliseconds, String problem, String location) {
    @Override
    public String toString() {
      return problem == null
          ? "%.1f s %s".formatted(milliseconds / 1000.0, location).strip()
          : "FAULT after %.1f s: %s".formatted(milliseconds / 1000.0, problem);
    }
  }

  LifecycleResult(String application) {
    this(application, new LinkedHashMap<>());
  }

  /** Returns whether every step passed. */
  public boolean hasPassedAllSteps() {
    return steps.values().stream().allMatch(outcome -> outcome.problem() == null);
  }

  /**
   * Returns a Markdown table of times in seconds, by application and step, followed by the
   * failures.
   *
   * @param peers the results under Pacemaker, shown after a slash in each cell; may be empty
   */
  public static String table(List<LifecycleResult> results, List<LifecycleResult> peers) {
    StringBuilder text = new StringBuilder("| application |");
    for (LifecycleStep step : LifecycleStep.values()) {
      text.append(' ').append(step.title()).append(" |");
    }
    text.append("\n|---|").append("---|".repeat(LifecycleStep.values().length)).append('\n');
    List<String> problems = new ArrayList<>();
    for (LifecycleResult result : results) {
      LifecycleResult peerResult =
          peers.stream()
              .filter(peer -> peer.application.equals(result.application))
              .findFirst()
              .orElseGet(() -> new LifecycleResult(result.application));
      text.append("| ").append(result.application).append(" |");
      for (LifecycleStep step : LifecycleStep.values()) {
        text.append(' ').append(result.cell(step, "", problems));
        if (!peers.isEmpty()) {
          text.append(" / ").append(peerResult.cell(step, "peer: ", problems));
        }
        text.append(" |");
      }
      text.append('\n');
    }
    problems.forEach(problem -> text.append('\n').append(problem));
    return text.toString().stripTrailing();
  }

  private String cell(LifecycleStep step, String prefix, List<String> problems) {
    Outcome outcome = steps.get(step);
    if (outcome == null) {
      return "–";
    }
    if (outcome.problem() == null) {
      return "%.1f".formatted(outcome.milliseconds() / 1000.0);
    }
    problems.add(
        "%d. %s%s, %s: %s"
            .formatted(problems.size() + 1, prefix, application, step.title(), outcome.problem()));
    return "fault " + problems.size();
  }
}

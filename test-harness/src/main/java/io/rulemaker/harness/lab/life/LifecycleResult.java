package io.rulemaker.harness.lab.life;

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
public record LifecycleResult(String application, Map<LifeStep, Outcome> steps) {
  /**
   * The result of a step.
   *
   * @param milliseconds the time until the hosts and the reported status both showed the expected
   *     state
   * @param fault the problem that remained at the timeout; null if the step passed
   * @param place the host on which the application ran after the step
   */
  public record Outcome(long milliseconds, String fault, String place) {
    @Override
    public String toString() {
      return fault == null
          ? "%.1f s %s".formatted(milliseconds / 1000.0, place).strip()
          : "FAULT after %.1f s: %s".formatted(milliseconds / 1000.0, fault);
    }
  }

  LifecycleResult(String application) {
    this(application, new LinkedHashMap<>());
  }

  /** Returns whether every step passed. */
  public boolean hasPassedAllSteps() {
    return steps.values().stream().allMatch(outcome -> outcome.fault() == null);
  }

  /**
   * Returns a Markdown table of times in seconds, by application and step, followed by the
   * failures.
   *
   * @param peers the results with another cluster manager, shown after a slash; may be empty
   */
  public static String table(List<LifecycleResult> results, List<LifecycleResult> peers) {
    StringBuilder text = new StringBuilder("| application |");
    for (LifeStep step : LifeStep.values()) {
      text.append(' ').append(step.title()).append(" |");
    }
    text.append("\n|---|").append("---|".repeat(LifeStep.values().length)).append('\n');
    List<String> faults = new ArrayList<>();
    for (LifecycleResult result : results) {
      LifecycleResult beside =
          peers.stream()
              .filter(peer -> peer.application.equals(result.application))
              .findFirst()
              .orElseGet(() -> new LifecycleResult(result.application));
      text.append("| ").append(result.application).append(" |");
      for (LifeStep step : LifeStep.values()) {
        text.append(' ').append(result.cell(step, "", faults));
        if (!peers.isEmpty()) {
          text.append(" / ").append(beside.cell(step, "peer: ", faults));
        }
        text.append(" |");
      }
      text.append('\n');
    }
    faults.forEach(fault -> text.append('\n').append(fault));
    return text.toString().stripTrailing();
  }

  private String cell(LifeStep step, String whose, List<String> faults) {
    Outcome outcome = steps.get(step);
    if (outcome == null) {
      return "–";
    }
    if (outcome.fault() == null) {
      return "%.1f".formatted(outcome.milliseconds() / 1000.0);
    }
    faults.add(
        "%d. %s%s, %s: %s"
            .formatted(faults.size() + 1, whose, application, step.title(), outcome.fault()));
    return "fault " + faults.size();
  }
}

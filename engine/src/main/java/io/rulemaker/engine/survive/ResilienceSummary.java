package io.rulemaker.engine.survive;

import io.rulemaker.engine.port.Require;
import java.util.List;

/**
 * A summary of the failures that a cluster survives.
 *
 * @param version the version of the analyzed configuration, as {@code A.E}
 * @param surroundings the runtime facts about the cluster
 * @param losses the number of simulated single failures
 * @param exceptions how many of them stop a service or may leave it multiple active
 * @param idle the services that were not running and were excluded
 * @param forecasts the consequences of the most severe failures, worst first
 */
public record ResilienceSummary(
    String version,
    RuntimeFacts surroundings,
    int losses,
    int exceptions,
    List<String> idle,
    List<FailureForecast> forecasts) {
  /** The maximum number of forecasts to keep, because they are sent to every member. */
  private static final int MAX_FORECASTS = 200;

  public ResilienceSummary {
    Require.present(version, "version");
    // null if sent by a leader running an older version
    surroundings = surroundings == null ? RuntimeFacts.UNKNOWN : surroundings;
    idle = Require.all(idle, "idle");
    forecasts = Require.all(forecasts, "forecasts");
  }

  /** Returns a short verdict, such as {@code no, 2 exceptions}. */
  public String answer() {
    return exceptions == 0
        ? "yes"
        : "no, " + exceptions + (exceptions == 1 ? " exception" : " exceptions");
  }

  /** Simulates all single failures and summarizes the results. */
  public static ResilienceSummary of(FailureReport report, String version) {
    List<FailureForecast> forecasts = report.singles();
    return new ResilienceSummary(
        version,
        report.surroundings(),
        forecasts.size(),
        (int) forecasts.stream().filter(each -> !each.survived()).count(),
        report.idle(),
        forecasts.subList(0, Math.min(MAX_FORECASTS, forecasts.size())));
  }
}

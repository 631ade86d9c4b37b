package io.rulemaker.engine.survive;

import io.rulemaker.engine.port.Require;
import java.util.List;

/**
 * A summary of the failures that a cluster survives.
 *
 * @param version the version of the analyzed configuration, as {@code A.E}
 * @param runtimeFacts the runtime facts about the cluster
 * @param simulatedFailures the number of simulated single failures
 * @param unsurvivedFailures how many of them stop a service or may leave it multiple active
 * @param idle the services that were not running and were excluded
 * @param forecasts the consequences of the most severe failures, worst first
 */
public record ResilienceSummary(
    String version,
    RuntimeFacts runtimeFacts,
    int simulatedFailures,
    int unsurvivedFailures,
    List<String> idle,
    List<FailureForecast> forecasts) {
  /** The maximum number of forecasts to keep, because they are sent to every member. */
  private static final int MAX_FORECASTS = 200;

  public ResilienceSummary {
    Require.present(version, "version");
    // null if sent by a leader running an older version
    runtimeFacts = runtimeFacts == null ? RuntimeFacts.UNKNOWN : runtimeFacts;
    idle = Require.all(idle, "idle");
    forecasts = Require.all(forecasts, "forecasts");
  }

  /** Returns a short verdict, such as {@code no, 2 exceptions}. */
  public String answer() {
    return unsurvivedFailures == 0
        ? "yes"
        : "no, " + unsurvivedFailures + (unsurvivedFailures == 1 ? " exception" : " exceptions");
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

package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.port.AnalysisResult;
import java.util.List;

/**
 * A summary of the failures that a cluster survives.
 *
 * @param version the version of the analyzed configuration, as {@code A.E}
 * @param runtimeFacts the network and timing properties that the analysis assumed
 * @param simulatedFailures the number of simulated single failures
 * @param unsurvivedFailures the number of those failures that stop a service or may leave it
 *     multiple active
 * @param idle the services that were excluded from the analysis because they were not running
 * @param forecasts the consequences of the most severe failures, worst first
 */
public record ResilienceSummary(
    String version,
    RuntimeFacts runtimeFacts,
    int simulatedFailures,
    int unsurvivedFailures,
    List<String> idle,
    List<FailureForecast> forecasts)
    implements AnalysisResult {

  public ResilienceSummary {
    Require.present(version, "version");
    // A leader that runs an older version does not send runtime facts.
    runtimeFacts = runtimeFacts == null ? RuntimeFacts.UNKNOWN : runtimeFacts;
    idle = Require.all(idle, "idle");
    forecasts = Require.all(forecasts, "forecasts");
  }

  /** Returns whether all failures are survived, as text such as {@code no, 2 exceptions}. */
  public String answer() {
    return unsurvivedFailures == 0
        ? "yes"
        : "no, " + unsurvivedFailures + (unsurvivedFailures == 1 ? " exception" : " exceptions");
  }
}

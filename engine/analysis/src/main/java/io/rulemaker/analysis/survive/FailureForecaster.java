package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.explain.Explainer;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.FailureForecast;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.WatchdogOptions;
import io.rulemaker.scheduler.model.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Simulates one failure at a time on a copy of a converged cluster. Thread-safe.
 *
 * @param now the time of all scheduler runs in epoch seconds
 */
record FailureForecaster(
    Cluster cluster,
    PolicySet policies,
    long now,
    EstimatedDurations durations,
    SurvivingVotes votes,
    Consequences consequences) {

  /** The maximum number of stopped services whose cause a forecast includes. */
  private static final int MAX_CAUSES = 5;

  /**
   * Simulates a failure. If the lost nodes might still be running in another partition, also
   * simulates that partition.
   */
  FailureForecast forecast(FailureCase failure, IndependentParts parts) {
    FailureForecast forecast = simulateAffectedParts(failure, parts);
    return votes
        .fromOtherPartition(failure)
        .map(
            other ->
                forecast.withMultipleActive(simulateAffectedParts(other, parts).multipleActive()))
        .orElse(forecast);
  }

  /**
   * Simulates a failure on a CIB that contains only the affected parts. If a node is fenced, the
   * quorum is lost or an agent sets an attribute, more parts are affected, so the simulation is
   * repeated with them.
   */
  private FailureForecast simulateAffectedParts(FailureCase failure, IndependentParts parts) {
    boolean quorate = votes.isQuorate(failure.nodes());
    Set<String> affected = new TreeSet<>(quorate ? parts.partsAffectedBy(failure) : parts.all());
    while (true) {
      Element document = parts.excerpt(affected);
      if (!quorate) {
        document.set("have-quorum", "0");
      }
      FailureSimulation simulation = new FailureSimulation(now, durations).countingVotes(votes);
      SchedulerSession session =
          new SchedulerSession(new Scheduler(policies), parts.omittedLoad(failure, affected));
      Map<String, Set<String>> after = simulation.run(session, document, cluster, failure);
      if (watchdogsResetMembers(document)) {
        after.values().forEach(nodes -> nodes.removeAll(votes.nodes()));
      }
      if (!affected.addAll(
          simulation.hasClusterWideEffect() ? parts.all() : parts.on(simulation.fenced()))) {
        FailureForecast forecast =
            consequences.of(failure, simulation, parts.services(affected), after);
        List<String> stopped = forecast.stopped().stream().limit(MAX_CAUSES).toList();
        return stopped.isEmpty()
            ? forecast
            : forecast.withCauses(Explainer.of(document, policies, now).outageCauses(stopped));
      }
    }
  }

  /** A member that keeps resources without quorum is reset, even under {@code freeze} (L-32). */
  private boolean watchdogsResetMembers(Element afterFailure) {
    return "0".equals(afterFailure.get("have-quorum"))
        && cluster.options().haveWatchdog
        && new WatchdogOptions(ClusterProperties.of(afterFailure, now)::value).isActive();
  }
}
